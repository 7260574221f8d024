/** What the audit refuses to read, so that no input can freeze the page or exhaust memory. */

export const LIMITS = {
  bytes: 300_000_000,
  /** Characters given to the YAML parser at once: one list item, or a whole document if it uses anchors. */
  yamlChunkCharacters: 3_000_000,
  depth: 64,
  aliases: 100,
  nodes: 1_000,
  pods: 30_000,
  sites: 12,
} as const

/** Unreadable input. The French message never quotes a value from the input, which may be a secret. */
export class InputError extends Error {}

export function checkSize(bytes: number): void {
  if (bytes > LIMITS.bytes) throw new InputError(`Le fichier dépasse ${LIMITS.bytes / 1e6} Mo.`)
}

export function checkCount(count: number, limit: number, noun: string): void {
  if (count > limit) throw new InputError(`Le cluster compte plus de ${limit} ${noun}.`)
}
