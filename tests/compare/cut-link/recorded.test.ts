import { describe, expect, it } from 'vitest'
import { CASES, operatorVersionOf } from './cases.ts'
import { differingFigures, isSimulated, realFigures, simulatedFigures } from './compare.ts'
import { readRecording } from './outcome.ts'
import { brokenClaims } from './verdict.ts'

describe.each(CASES)('$name', plan => {
  it('shows on the real programs what the talk says', () => {
    const recording = readRecording(plan.name)
    expect(recording.plan).toEqual(plan)
    expect(recording.versions.cloudnativepg).toContain(`${operatorVersionOf(plan)}.`)
    expect(recording.leadersBefore).toEqual({ etcd: plan.leader, controllers: plan.leader, operator: plan.operator })
    expect(brokenClaims(recording)).toEqual([])
  })

  it('would not pass for a run with the other settings', () => {
    const other = CASES.find(({ failure, variant }) => failure === plan.failure && variant !== plan.variant)
    const variant = other?.variant ?? 'defaults'
    expect(brokenClaims({ ...readRecording(plan.name), plan: { ...plan, variant } })).not.toEqual([])
  })
})

it.each(['link-leader-a-files', 'link-leader-b-files', 'b-off-files'])(
  'in %s, a healthy primary stops for its Lease, before its probe would stop it',
  name => expect(readRecording(name).steppedDownAt).toBeLessThan(20),
)

it('has brought the primary back from C', () => {
  const switchovers = CASES.map(({ name }) => readRecording(name)).filter(({ switchover }) => switchover)
  expect(switchovers.map(({ instances, promotion }) => instances[promotion!.pod])).toContain('C')
})

/** The README explains each one. */
const KNOWN_DIFFERENCES: Record<string, string[]> = {
  'link-leader-a-files-1.30': ['failedPercent', 'lastFailureAt'],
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
