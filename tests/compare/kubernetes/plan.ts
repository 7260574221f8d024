/**
 * A plan is a test case played on both a real Kubernetes control plane and the simulator. The hypervisor is not under
 * test: the simulator decides when machines stop and start, and the real cluster follows. Times are seconds.
 */
import { openRun, scenarios, type Event, type Scenario } from '../../../sim/index.ts'
import { SECOND } from '../../../sim/kernel/time.ts'
import { openRun as openInternalRun, playStory } from '../../../sim/run/run.ts'
import type { Scenario as InternalScenario } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import type { PlatformAction } from '../../../sim/worlds/platform/actions.ts'
import type { PlatformDescription } from '../../../sim/worlds/platform/description.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'

const FIRST_CHECKPOINT_SECONDS = 20
/** Time after a scenario's last step, so that the consequences of that step are compared too. */
const TAIL_SECONDS = 85

export const MACHINE_ACTIONS = ['lose-site', 'restore-site', 'lose-host', 'restore-host', 'fail-over', 'restore-backup']

export interface Plan {
  readonly name: string
  /** The simulator's model: 'platform', or 'platform-etcd', which also simulates etcd. */
  readonly world: string
  readonly seed: number
  readonly description: PlatformDescription
  readonly actions: readonly { readonly at: number; readonly action: PlatformAction }[]
  /** When the status of each workload is compared. The last checkpoint ends the run. */
  readonly checkpoints: readonly number[]
  /** Makes the real scheduler retry Pending pods every 30 s instead of every 5 min, which refreshes their reasons. */
  readonly retriesPendingPods?: boolean
}

export interface MachineStep {
  readonly at: number
  readonly type: 'stop' | 'start' | 'copy-disk' | 'start-from-copy'
  readonly vm: string
}

export interface MachinePlan {
  readonly steps: readonly MachineStep[]
  /** Who leads etcd before the first action, if the world simulates etcd. */
  readonly etcdLeader?: string
}

export const kubernetesScenarios = scenarios.filter(
  ({ world, description }) => world.startsWith('platform') && (description as PlatformDescription).workloads?.length,
)

/** Simulates a scenario to its end, to learn when each of its scripted actions happens. */
export async function planScenario(scenario: Scenario): Promise<Plan> {
  const run = openInternalRun(await loadWorld(scenario.world), scenario as InternalScenario)
  playStory(run)
  const lastStepSeconds = Math.max(...[...run.actions, ...run.cues].map(({ at }) => at / SECOND))
  return {
    name: scenario.id,
    world: scenario.world,
    seed: scenario.seed,
    description: scenario.description as PlatformDescription,
    actions: run.actions.map(({ at, action }) => ({ at: at / SECOND, action: action as PlatformAction })),
    checkpoints: [FIRST_CHECKPOINT_SECONDS, Math.ceil(lastStepSeconds) + TAIL_SECONDS],
  }
}

export function toScenario({ name, world, seed, description, actions, checkpoints }: Plan): Scenario {
  const delayMicros = (at: number, step: number) => Math.round((at - (actions[step - 1]?.at ?? 0)) * SECOND)
  // The final caption marks the end.
  const story = [
    ...actions.map(({ at, action }, step) => ({ act: action, plus: delayMicros(at, step) })),
    { cue: 'Fin.', plus: delayMicros(checkpoints.at(-1)!, actions.length) },
  ]
  return { id: name, title: name, world, seed, description, story }
}

/** Simulates the plan without workloads, to learn when each VM stops and starts. */
export async function planMachines(plan: Plan): Promise<MachinePlan> {
  const actions = plan.actions.filter(({ action }) => MACHINE_ACTIONS.includes(action.type))
  const run = await openRun(
    toScenario({
      ...plan,
      actions,
      description: { ...plan.description, workloads: undefined, service: undefined, database: undefined },
    }),
  )
  const { events } = run.report(plan.checkpoints.at(-1)! * 1_000)
  return {
    steps: events.flatMap(event => toMachineSteps(event, events)),
    etcdLeader: run.frameAt<PlatformView>(plan.checkpoints[0] * 1_000).view.store?.leader,
  }
}

function toMachineSteps(event: Event, events: readonly Event[]): MachineStep[] {
  const at = event.ms / 1_000
  const vm = String(event.vm)
  if (event.event === 'vm-lost') return [{ at, type: 'stop', vm }]
  if (event.event !== 'vm-started') return []
  const earlierVmEvents = events.slice(0, events.indexOf(event)).filter(other => other.vm === vm)
  const bootSource = earlierVmEvents.findLast(other => other.event === 'vm-booting')?.from ?? 'disk'
  if (bootSource === 'disk') return [{ at, type: 'start', vm }]
  // The copies that exist when a run begins have no event.
  const copiedAtMs = earlierVmEvents.findLast(other => other.event === 'copied' && other.kind === bootSource)?.ms ?? 0
  return [
    { at: copiedAtMs / 1_000, type: 'copy-disk', vm },
    { at, type: 'start-from-copy', vm },
  ]
}
