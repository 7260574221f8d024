import { describe, expect, it } from 'vitest'
import { CASES } from './cases.ts'
import { differingFigures, isSimulated, realFigures, simulatedFigures } from './compare.ts'
import { readRecording } from './outcome.ts'
import { brokenClaims } from './verdict.ts'

describe.each(CASES)('$name', plan => {
  it('shows on the real programs what the talk says', () => {
    const recording = readRecording(plan.name)
    expect(recording.plan).toEqual(plan)
    expect(recording.leadersBefore).toEqual({ etcd: plan.leader, controllers: plan.leader, operator: plan.operator })
    expect(brokenClaims(recording)).toEqual([])
  })

  it('would not pass for a run with the other settings', () => {
    const { variant } = CASES.find(other => other.failure === plan.failure && other.variant !== plan.variant)!
    expect(brokenClaims({ ...readRecording(plan.name), plan: { ...plan, variant } })).not.toEqual([])
  })
})

it.each(['link-leader-a-files', 'link-leader-b-files', 'b-off-files'])(
  'in %s, the probe fails often enough to stop a primary with the default delay',
  name => {
    const { mostFailuresInARow, stoppedAt } = readRecording(name).liveness
    expect(mostFailuresInARow).toBeGreaterThanOrEqual(3)
    expect(stoppedAt).toBeNull()
  },
)

it('stops a primary that is cut off after the delay of the file', () => {
  expect(readRecording('a-cut-off-files').liveness).toEqual({ mostFailuresInARow: 15, stoppedAt: expect.any(Number) })
})

it('has brought the primary back from C', () => {
  const switchovers = CASES.map(({ name }) => readRecording(name)).filter(({ switchover }) => switchover)
  expect(switchovers.map(({ instances, promotion }) => instances[promotion!.pod])).toContain('C')
})

/** The README explains each one. */
const KNOWN_DIFFERENCES: Record<string, string[]> = {
  'a-restarts-vm': ['failedPercent', 'lastFailureAt'],
  'a-restarts-defaults': ['lastFailureAt'],
  'link-leader-c-defaults': ['promotedAt'],
  'a-cut-off-36s-defaults': ['firstNotReadyAt'],
}

it.each(CASES.filter(isSimulated))('the simulator gives the real figures of $name', ({ name }) => {
  const recording = readRecording(name)
  expect(differingFigures(realFigures(recording), simulatedFigures(recording))).toEqual(KNOWN_DIFFERENCES[name] ?? [])
})

it('tells the simulator with the settings from a real run without them', () => {
  const [real, simulated] = ['defaults', 'files'].map(variant => readRecording(`a-cut-off-${variant}`))
  expect(differingFigures(realFigures(real), simulatedFigures(simulated))).toEqual(
    expect.arrayContaining(['shopVip', 'losesPurchases', 'shopVipReleasedAt', 'lastFailureAt']),
  )
})
