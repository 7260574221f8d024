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

export const TABLE_COMMAND = 'kubectl get nodes -L topology.kubernetes.io/zone'
/** The command itself is too long for an error message. */
export const REDO_ADVICE = 'Refaites l’export avec la commande de la page /chez-vous, ou de audit --help.'

export function checkSize(bytes: number): void {
  if (bytes > LIMITS.bytes)
    throw new InputError(
      `L’export dépasse ${LIMITS.bytes / 1e6} Mo une fois décompressé. Refaites-le sans indentation, en le passant à jq -c.`,
    )
}

export function checkCount(
  count: number,
  limit: number,
  noun: string,
  advice = 'Exportez-le par parties, en remplaçant -A par -n NAMESPACE : chaque rapport nommera les namespaces qui lui manquent.',
): void {
  if (count > limit) throw new InputError(`Le cluster compte plus de ${limit} ${noun}. ${advice}`)
}

/** Which files of a folder are read. `kubectl cluster-info dump --output-directory` also writes logs there. */
export const isDumpFileName = (name: string) => /\.(?:json|ya?ml)(?:\.gz)?$/i.test(name)
