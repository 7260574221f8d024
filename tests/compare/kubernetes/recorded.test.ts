/** Compares the simulator with the recordings of a real control plane. No Kubernetes is needed. */
import { describe, expect, it } from 'vitest'
import type { PlatformDescription } from '../../../sim/worlds/platform/description.ts'
import knownDifferences from './known-differences.json'
import { kubernetesScenarios, planScenario, type Plan } from './plan.ts'
import { generatePlan } from './random-plan.ts'
import { listRecordings, readRecording, type Recording } from './recordings.ts'
import { compareWithSimulator } from './replay.ts'

/** The differences that README.md explains, by recording. Any other one fails, and so does a fixed one. */
const KNOWN_DIFFERENCES: Record<string, string[]> = knownDifferences

it.each(listRecordings())('the simulator matches the recording of %s, apart from known differences', async name => {
  const differences = await compareWithSimulator(readRecording(name))
  expect(differences.map(({ aspect, label }) => `${aspect}: ${label}`)).toEqual(KNOWN_DIFFERENCES[name] ?? [])
})

it.each(kubernetesScenarios)('$id is recorded with its current machines, workloads and actions', async scenario => {
  const comparedFields = ({ description: { hosts, vms, workloads }, actions }: Plan) => ({
    hosts,
    vms,
    workloads,
    actions: actions.map(({ action }) => action),
  })
  expect(comparedFields(readRecording(scenario.id).plan)).toEqual(comparedFields(await planScenario(scenario)))
})

it('each random recording holds the plan of its seed', () => {
  const plans = listRecordings()
    .filter(name => name.startsWith('random-'))
    .map(name => readRecording(name).plan)
  expect(plans.length).toBeGreaterThanOrEqual(20)
  for (const plan of plans) expect(generatePlan(plan.seed)).toEqual(plan)
})

describe('the comparison fails', () => {
  // In this recording, the Deployment `web` has four pods, on n1 to n4, with a strict zone spread. Site A (n1, n2) is
  // lost, and the two replacements stay Pending. Each test alters the real outcome or the simulator's input (`plan`).
  const recording = readRecording('spread-trap')
  const { plan, changes } = recording
  const differingAspects = async (overrides: Partial<Recording>) => [
    ...new Set((await compareWithSimulator({ ...recording, ...overrides })).map(({ aspect }) => aspect)),
  ]
  const withDescription = (fields: Partial<PlatformDescription>) => ({
    plan: { ...plan, description: { ...plan.description, ...fields } },
  })

  it.each([
    ['a ready count', '2 Ready', '3 Ready'],
    ['a Pending reason', 'topology spread constraints', 'affinity rules'],
  ])('when %s differs', async (_, from, to) => {
    const statuses = recording.statuses.map(({ web }) => ({ web: web.replace(from, to) }))
    expect(await differingAspects({ statuses })).toEqual(['status'])
  })

  it('when only one side has a change', async () => {
    expect(await differingAspects({ changes: changes.filter(([, kind]) => kind !== 'pod-terminating') })).toEqual([
      'changes',
    ])
    // A change is [seconds, kind, subject].
    expect(await differingAspects({ changes: [...changes, [200, 'node-ready', 'n1']] })).toEqual(['changes'])
  })

  it.each([
    ['a grace period of 40 s instead of 50 s', { nodeMonitorGracePeriod: 40_000_000 }],
    ['a toleration of 285 s instead of 300 s', { defaultUnreachableTolerationSeconds: 285 }],
  ])('when the simulator uses %s', async (_, timing) => {
    expect(await differingAspects(withDescription({ settings: { ...plan.description.settings, ...timing } }))).toEqual([
      'timing',
    ])
  })

  it('when the simulator’s filters accept a pod that the real scheduler left Pending', async () => {
    // 'honor' adds `nodeTaintsPolicy: Honor`, which leaves the lost zone out of the spread.
    const workloads = plan.description.workloads!.map(workload => ({ ...workload, spread: 'honor' as const }))
    expect(await differingAspects(withDescription({ workloads }))).toContain('status')
  })

  it('when the simulator’s filters reject a node that the real scheduler chose', async () => {
    const vms = plan.description.vms.map(vm => ({ ...vm, unschedulable: vm.name === 'n3' }))
    expect(await differingAspects(withDescription({ vms }))).toContain('changes')
  })
})
