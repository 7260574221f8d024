/** Runs a fuzz case, checking every invariant after every event, then repairs everything and checks recovery. */
import { createFuzz, type CheckedRunner, type FuzzFailure } from '../../../kernel/fuzz.ts'
import type { Engine } from '../../../kernel/world.ts'
import { PendingReason, type Pod } from '../kubernetes/api-objects.ts'
import { volumeOf } from '../kubernetes/volumes.ts'
import { controlPlanesWithQuorum } from '../reachability.ts'
import { VmPhase, type PlatformState } from '../state.ts'
import { platform } from '../world.ts'
import type { PlatformAction } from '../actions.ts'

export { generateFuzzCase } from './fuzz-case.ts'

/** Covers the grace period, tolerations, forced detach and boots with a margin, µs. */
const RECOVERY_TIME = 1_200_000_000

export const fuzz = createFuzz(platform, repairAndCheck)

function repairAndCheck(engine: Engine<PlatformState>, advanceAndCheck: CheckedRunner, until: number) {
  for (const action of repairsOf(engine.state)) platform.act(engine.state, engine.kernel, action)
  const recoveryFailure = advanceAndCheck(engine, until + RECOVERY_TIME / 2)
  if (recoveryFailure) return recoveryFailure
  // The API is back by now, so the out-of-service taints can be removed.
  for (const node of engine.state.nodes)
    platform.act(engine.state, engine.kernel, { type: 'in-service', node: engine.state.vms[node].name })
  return advanceAndCheck(engine, until + RECOVERY_TIME) ?? checkRecovery(engine)
}

/** The actions that undo every fault. Those that have nothing to undo are refused. */
export const repairsOf = ({ sites, hosts }: PlatformState): PlatformAction[] => [
  ...sites.map(site => ({ type: 'restore-site' as const, site })),
  ...hosts.map(({ name }) => ({ type: 'restore-host' as const, host: name })),
  ...hosts.map(({ name }) => ({ type: 'rejoin-host' as const, host: name })),
  ...sites.flatMap((from, i) => sites.slice(i + 1).map(to => ({ type: 'heal' as const, from, to }))),
]

/** After repair, all VMs must run, the API must be up, and every workload that can run must do so. */
function checkRecovery({ state, kernel }: Engine<PlatformState>): FuzzFailure | null {
  const failure = (property: string, message: string): FuzzFailure => ({ at: kernel.now, property, sentence: message })
  const stoppedVm = state.vms.find(vm => vm.phase !== VmPhase.Running)
  if (stoppedVm) return failure('machines-return', `${stoppedVm.name} does not run though everything has been repaired`)
  if (controlPlanesWithQuorum(state).length === 0)
    return failure('api-returns', 'no control plane has a majority though all run')
  const unsettledPod = state.objects.pods.find(pod => !isSettled(state, pod))
  if (unsettledPod) return failure('pods-settle', `${state.podNames[unsettledPod.id]} is neither gone nor ready`)
  for (const [workload, { name, kind }] of state.workloads.entries()) {
    const pods = state.objects.pods.filter(pod => pod.workload === workload)
    const desired = state.objects.replicas[workload]
    // A blocked pod holds up a rollout or the next ordinals; `pending-fits-nowhere` checks that it is really blocked.
    if (kind !== 'pod' && pods.every(pod => pod.ready) && pods.length !== desired)
      return failure('workloads-return', `${name} has ${pods.length} pods of ${desired}`)
  }
  return null
}

function isSettled(state: PlatformState, pod: Pod): boolean {
  if (pod.node < 0) return pod.schedulingError !== ''
  // A pod that tolerates a permanent taint for a limited time is evicted and replaced forever.
  if (state.nodeSpecs[pod.node].taints.some(taint => taint.effect === 'NoExecute')) return true
  if (pod.deletedAt >= 0 || !state.objects.nodes[pod.node].registered) return false
  if (pod.pendingReason !== PendingReason.VolumeAttached)
    return pod.ready || pod.pendingReason === PendingReason.VolumeZone
  // A rollout deadlocks when the old pod holds a ReadWriteOnce volume on another node.
  const volume = volumeOf(state, pod)
  return state.objects.pods.some(other => other.node === volume?.attachedNode && volumeOf(state, other) === volume)
}
