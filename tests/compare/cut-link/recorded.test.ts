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
})

it.each(CASES.filter(({ layout }) => !layout))('$name would not pass for a run with the other settings', plan => {
  const other = CASES.find(
    ({ failure, variant, layout }) => failure === plan.failure && variant !== plan.variant && !layout,
  )
  expect(brokenClaims({ ...readRecording(plan.name), plan: { ...plan, variant: other!.variant } })).not.toEqual([])
})

it.each(CASES.filter(({ layout }) => layout))('$name would not pass with the primary on the other side', plan => {
  const other = readRecording(plan.primary ? 'link-two-sites' : 'link-primary-on-b-two-sites')
  expect(brokenClaims({ ...readRecording(plan.name), ...other, plan })).not.toEqual([])
})

it('does not take the 30 s during which B holds the VIP for the outage of a stopped primary', () => {
  const recording = readRecording('link-leader-b-files')
  const keptPrimary = readRecording('link-two-sites')
  const { buyFirstHolder } = keptPrimary.requests
  const requests = { ...recording.requests, buyFirstHolder }
  expect(brokenClaims({ ...recording, requests })).toHaveLength(1)
  expect(
    brokenClaims({ ...recording, requests, liveness: keptPrimary.liveness, steppedDownAt: undefined }),
  ).toHaveLength(2)
})

it.each([
  { sellsAfterTaint: 300 },
  { missingFromCopy: 1 },
  { oldPrimaryWrites: { accepted: 1, refused: 1 } },
  { oldPrimaryWrites: { accepted: 0, refused: 0 } },
  { switchover: { lastFailure: 10, lost: 0 } },
  { lostInAll: 1_000 },
])('would not pass for a recovery with %j', change => {
  const recording = readRecording('link-after-recovery-two-sites')
  expect(brokenClaims({ ...recording, recovery: { ...recording.recovery!, ...change } })).toHaveLength(1)
})

it.each([
  ['b-off-existing-two-sites', { deletedVolumes: ['base-3'] }],
  ['b-off-existing-two-sites', { keepsPrimary: false }],
  ['a-off-existing-files', { deletedVolumes: ['base-2'] }],
  ['a-off-existing-files', { restart: { outages: [], lastFailure: 20, lost: 1 } }],
  ['a-off-existing-files', { missingLines: { before: [], after: [] } }],
  ['a-off-existing-files', { missingLines: { before: ['instances=3'], after: ['instances=3'] } }],
])('%s would not pass if the steps for an existing database gave %j', (name, change) => {
  const recording = readRecording(name)
  const conversion = { ...recording.conversion!, ...change }
  expect(brokenClaims({ ...recording, conversion })).toHaveLength(1)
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
  'link-primary-on-b-two-sites': ['customersStillFail', 'lastFailureAt'],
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
