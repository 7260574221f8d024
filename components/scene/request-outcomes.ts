/** The symbol and French word for each outcome of a client's request. */
export const OUTCOMES = {
  ok: { mark: '✓', word: 'confirmée' },
  waiting: { mark: '…', word: 'en attente' },
  unknown: { mark: '?', word: 'résultat inconnu' },
  failed: { mark: '✕', word: 'refusée' },
} as const
