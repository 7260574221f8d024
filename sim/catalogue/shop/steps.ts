/**
 * Building blocks of the etcd scenarios on the slides, whose writes change the shop's Deployment. A `kubectl` client
 * stands for kubectl and its API server, and a key for one field of the object that Kubernetes stores whole.
 */
import type { Scenario, Step, Wait } from '../../run/scenario.ts'
import type { ClientDescription, EtcdDescription } from '../../worlds/etcd/description.ts'
import { twoSites } from '../sites.ts'

export const kubectlOnA = { name: 'kubectl', site: 'A', endpoints: ['m1', 'm2'] }
export const kubectlOnB = { name: 'kubectl', site: 'B', endpoints: ['m3'] }
export const kubectlOnEachSite = [
  { ...kubectlOnA, name: 'kubectl A' },
  { ...kubectlOnB, name: 'kubectl B' },
]
export const opsOnB = { ...kubectlOnB, name: 'ops' }

/** Two members on A and one on B. With this seed, m1 wins the first election. */
export function etcdCluster(
  clients: readonly ClientDescription[],
  changes: Partial<EtcdDescription> = {},
): Pick<Scenario, 'world' | 'seed' | 'description'> {
  return { world: 'etcd', seed: 17, description: { ...twoSites, clients, ...changes } }
}

/** Long enough for a write to reach every member, µs. */
export const REPLICATION_DELAY = 20_000

/** A step that applies an action to the cluster, `plus` µs after the previous step. */
export const act = (action: Extract<Step, { act: unknown }>['act'], plus = 50_000): Step => ({ act: action, plus })
export const setImage = (value: string, client = 'kubectl') => act({ type: 'write', client, key: 'image', value })
export const scale = (value: string, client = 'kubectl') => act({ type: 'write', client, key: 'replicas', value })
export const runCommand = (line: string, plus?: number) => act({ type: 'etcdctl', client: 'ops', line }, plus)
export const readImage = (serializable: boolean) =>
  act({ type: 'ask', client: 'ops', call: { kind: 'range', key: 'image', serializable } })

/** A step that waits, then pauses playback on a caption and highlights the elements named in `focus`. */
export function cue(caption: string, wait: Wait, ...focus: string[]): Extract<Step, { cue: string }> {
  return { cue: caption, ...wait, ...(focus.length > 0 && { focus }) }
}

/** Waits for the next `event` whose fields match `where`, then `plus` µs more. */
export const afterEvent = (event: string, where: NonNullable<Wait['where']>, plus = REPLICATION_DELAY): Wait => ({
  event,
  where,
  plus,
})
export const AFTER_REPLICATION: Wait = { plus: REPLICATION_DELAY }
export const ACKNOWLEDGED = afterEvent('request-ended', { outcome: 'ok' })
export const TIMED_OUT = afterEvent('request-ended', { why: 'deadline' })
export const ELECTED = afterEvent('role-changed', { to: 'leader' })

/** Deploys the first version once the cluster has a leader. */
export const deployV1 = (client?: string): Step => ({ ...setImage('v1', client), ...ELECTED, plus: 550_000 })
