/**
 * Detects a run with no operator intervention: a fault was injected, and every later action is another fault or a
 * client request. Action types are shared by all worlds, and an unlisted type counts as an intervention.
 */
import type { Micros } from '../../sim/kernel/time.ts'
import type { Run } from '../../sim/run/run.ts'

const FAULTS = new Set([
  'crash',
  'pause',
  'terminate',
  'isolate',
  'cut',
  'delay',
  'throttle',
  'slow-disk',
  'lose-site',
  'burn-site',
  'lose-message',
  'double-message',
  'delay-message',
  'lose-host',
  'isolate-host',
  'stop-machine',
  'stop-hub',
  'crash-pod',
  'set-rate',
])
const CLIENT_REQUESTS = new Set([
  'write',
  'read',
  'produce',
  'index',
  'count',
  'start-client',
  'stop-client',
  'interrupt',
])
/** etcd calls that access data rather than administer the cluster. */
const DATA_CALLS = new Set(['put', 'delete', 'txn', 'range', 'watch'])

function isClientRequest({ type, call, verb }: Run['actions'][number]['action']): boolean {
  return (
    CLIENT_REQUESTS.has(type) ||
    (type === 'ask' && DATA_CALLS.has((call as { kind: string }).kind)) ||
    (type === 'kubectl' && (verb === 'get' || verb === 'deploy'))
  )
}

export function hadNoIntervention({ actions }: Pick<Run, 'actions'>, at: Micros): boolean {
  const pastActions = actions.filter(a => a.at <= at).map(a => a.action)
  const firstFaultIndex = pastActions.findIndex(a => FAULTS.has(a.type))
  return firstFaultIndex >= 0 && pastActions.slice(firstFaultIndex).every(a => FAULTS.has(a.type) || isClientRequest(a))
}
