/** What the actions on sites and links mean in every world. A world's table adds their `fields` and `apply`. */
import { BLOCK, BURN, DISCONNECT, RESTART, STOP } from '../kernel/search-words.ts'

export const LOSE_SITE = {
  subject: ['site'],
  kind: 'fault',
  asRepair: { endsSplit: true },
  description: 'Éteint un site.',
  searchWords: [...STOP, ...BURN, ...BLOCK],
} as const
export const RESTORE_SITE = {
  subject: ['site'],
  kind: 'repair',
  asRepair: { undoes: ['lose-site'] },
  description: 'Rallume un site.',
  searchWords: RESTART,
} as const
export const CUT = {
  subject: ['from', 'to'],
  kind: 'fault',
  description: 'Coupe un lien.',
  searchWords: DISCONNECT,
} as const
export const HEAL = {
  subject: ['from', 'to'],
  kind: 'repair',
  asRepair: { undoes: ['cut'] },
  description: 'Rétablit un lien.',
  searchWords: RESTART,
} as const
