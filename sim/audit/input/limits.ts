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

export const DUMP_COMMAND =
  'kubectl get nodes,ns,pods,svc,deploy,sts,ds,pv,pvc,csidrivers,ingresses,ingressclasses,validatingwebhookconfigurations,mutatingwebhookconfigurations -A -o json'
/** kubectl refuses the whole command if one of its kinds is not installed, so these are suggested apart. */
export const OPTIONAL_KINDS = {
  'CloudNativePG': 'clusters.postgresql.cnpg.io,poolers.postgresql.cnpg.io',
  'Strimzi': 'kafkas,kafkatopics',
  'Gateway API': 'gateways,httproutes',
  'OpenShift': 'routes',
  'Longhorn': 'replicas.longhorn.io,settings.longhorn.io',
} as const
export const TABLE_COMMAND = 'kubectl get nodes -L topology.kubernetes.io/zone'

const COMPACT_DUMP_COMMAND = `${DUMP_COMMAND} | jq -c .`

export function checkSize(bytes: number): void {
  if (bytes > LIMITS.bytes)
    throw new InputError(
      `L’export dépasse ${LIMITS.bytes / 1e6} Mo une fois décompressé. Refaites-le sans indentation : ${COMPACT_DUMP_COMMAND}`,
    )
}

export function checkCount(
  count: number,
  limit: number,
  noun: string,
  advice = 'Exportez un namespace à la fois, en remplaçant -A par -n NAMESPACE.',
): void {
  if (count > limit) throw new InputError(`Le cluster compte plus de ${limit} ${noun}. ${advice}`)
}

/** Which files of a folder are read. `kubectl cluster-info dump --output-directory` also writes logs there. */
export const isDumpFileName = (name: string) => /\.(?:json|ya?ml)(?:\.gz)?$/i.test(name)
