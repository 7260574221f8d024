/** The five pages of the published site, which all link to each other. */
export const SITE_PAGES = {
  'talk': { label: 'Conférence', title: 'La conférence' },
  'lire': { label: 'Texte', title: 'Le texte' },
  'fiche': { label: 'Fiche', title: 'La fiche pratique' },
  'labo': { label: 'Labo', title: 'Le labo' },
  'chez-vous': { label: 'Chez vous', title: 'Et chez vous ?' },
} as const

export type SitePage = keyof typeof SITE_PAGES
