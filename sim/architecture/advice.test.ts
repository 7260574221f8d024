/** Causes and cures, on simulated failures. Votes are counted instead of running etcd, which is four times faster. */
import { describe, expect, it } from 'vitest'
import { architectureFiles, architectures } from '../../tests/support/scenarios.ts'
import { outcomeIn, withEnding } from '../catalogue/endings.ts'
import type { Ending } from '../catalogue/outcome.ts'
import { architectureWith, eventsAfter, measureFailure, type Failure, type Outcome } from '../catalogue/outcomes.ts'
import { SECOND } from '../kernel/time.ts'
import { causeOf, CAUSES, causesOf, needsEvents, type Cause } from './cause.ts'
import { composeFile } from './compose.ts'
import { findCure } from './cure.ts'
import { decidingChancesOf, worseningsOf, worstOf } from './harm.ts'
import { COMPARED, withSettings, type Architecture } from './settings.ts'

const durations = { ...architectures.assumed, vmStart: 30 * SECOND }
const { twoOne, thirdZone, twoClusters } = COMPARED

const scenarioOf = async (architecture: Architecture) => ({
  ...(await architectureWith(composeFile(architecture, architectureFiles), durations)),
  world: 'platform',
})
const measure = async (architecture: Architecture, failure: Failure) =>
  measureFailure(await scenarioOf(architecture), failure, durations.vmStart)

describe('the causes', () => {
  const STRETCHED = { remedies: ['stretchedWorkers'] } as const
  const SIMULATED: [Cause[], Failure, Partial<Architecture>, stated: RegExp, Ending?][] = [
    [
      ['noMajoritySide', 'primaryStopsItself', 'riskyRepair'],
      'linkCut',
      { controlPlanes: [2, 2, 0] },
      /3 voix.*3\smin\s30/,
    ],
    [['tooFewVotes', 'primaryLost', 'riskyRepair'], 'lostA', { controlPlanes: [2, 2, 0] }, /2 voix.*faut 3/],
    [['noControlPlane', 'primaryLost', 'riskyRepair'], 'lostA', { controlPlanes: [2, 0, 0] }, /sur A/],
    [['storageStopped', 'workersStopped'], 'lostB', { ...STRETCHED, witness: 'B' }, /sur B/],
    [['loadBalancerLost', 'riskyRepair'], 'lostA', { ...thirdZone, entryPoint: 'single' }, /sur A/],
    [['loadBalancerLost'], 'lostA', { ...thirdZone, entryPoint: 'single', remedies: ['synchronous'] }, /sur A/],
    [['storageStopped', 'primaryLost', 'riskyRepair'], 'lostA', { witness: 'A' }, /rétablissant A/],
    [['loadBalancerCutOff', 'entryCutOff'], 'linkCut', { entryPoint: 'single', entrySite: 'B' }, /sur B.*sur A/],
    [
      ['loadBalancerCutOff', 'noSynchronousReplica'],
      'isolatedA',
      { ...thirdZone, entryPoint: 'single', remedies: ['synchronous'] },
      /synchrone/,
    ],
    [['noSynchronousReplica'], 'isolatedA', { controlPlanes: [3, 1, 1], remedies: ['synchronous'] }, /synchrone/],
    [['requestsCross'], 'linkCut', thirdZone, /Ready/],
    [
      ['workersCutOff'],
      'linkCut',
      { ...thirdZone, ...STRETCHED, witness: 'C', entryPoint: 'dns', entrySite: 'B' },
      /sur B/,
    ],
    [['vipOnBothSides'], 'linkCut', twoOne, /^B.*sur A/, 'router'],
    [['vipOnBothSides', 'writesLost'], 'isolatedA', thirdZone, /^A.*sur B/],
    [
      ['vipOnBothSides', 'lagLostEarlier'],
      'isolatedA',
      { ...thirdZone, ...STRETCHED, witness: 'C' },
      /derniers achats/,
    ],
    [['lagLost'], 'lostA', thirdZone, /asynchrone/],
  ]
  const REPAIRED: [Cause[], keyof typeof COMPARED][] = [
    [['repairLosesLag', 'backupRestored'], 'threeZero'],
    [['repairLosesLag', 'survivorLags'], 'twoOne'],
    [['nobodyPromotes', 'repairLosesLag'], 'twoClusters'],
  ]

  it.each(SIMULATED)('are %j for %s', async (causes, failure, settings, stated, ending = 'usual') => {
    const architecture = withSettings(twoOne, settings)
    const outcome = outcomeIn(await measure(architecture, failure), ending)
    const scenario = withEnding(await scenarioOf(architecture), ending)
    const events = needsEvents(outcome) ? await eventsAfter(scenario, failure, durations.vmStart) : []
    expect(causesOf({ architecture, failure, outcome, events })).toEqual(causes)
    expect(causeOf({ architecture, failure, outcome, events })).toMatch(stated)
  })

  it.each(REPAIRED)('end with %j when a person repairs %s', (causes, key) => {
    const outcome = architectures.results[key].lostA!
    expect(causesOf({ architecture: COMPARED[key], failure: 'lostA', outcome, events: [] }).slice(-2)).toEqual(causes)
  })

  it('each have a case', () => {
    expect(new Set([...SIMULATED, ...REPAIRED].flatMap(([causes]) => causes))).toEqual(new Set(CAUSES))
  })
})

it('finds that the loss depends on which pod of the operator leads, and on the primary’s connection', async () => {
  const architecture = withSettings(thirdZone, { entryPoint: 'dns', entrySite: 'B', remedies: ['sameZone'] })
  const outcome = await measure({ ...architecture, omitsTwoSiteDatabase: true }, 'linkCut')
  expect(decidingChancesOf(outcome)).toEqual(['operator', 'connection'])
  // A primary that has begun to shut down delays its successor, and sells meanwhile.
  const endings: Ending[] = ['usual', 'operator', 'operatorAndConnection']
  expect(endings.map(ending => outcomeIn(outcome, ending).databaseLoss)).toEqual(['writes', 'lag', 'writes'])
})

describe('a cure', () => {
  const UNHARMED: Outcome = {
    api: 0,
    shop: 0,
    lost: 0,
    losesLag: false,
    databaseLoss: 'none',
    manual: false,
    phases: [],
  }
  const STUCK = { ...UNHARMED, shop: null, manual: true }
  /** A simulator in which a person is needed wherever `fails` says so. */
  const failingWhen =
    (fails: (architecture: Architecture, failure: Failure) => boolean) =>
    async (architecture: Architecture, failure: Failure) => (fails(architecture, failure) ? STUCK : UNHARMED)
  const measureCutLink = async (architecture: Architecture, failure: Failure) =>
    failure === 'linkCut' ? measure(architecture, failure) : UNHARMED

  it('for the cut link on three zones works whichever side the router follows, and whichever API server the primary uses', async () => {
    const cure = await findCure(thirdZone, 'linkCut', measureCutLink)
    expect(cure!.changes).toEqual(['sameZone', 'synchronous', 'releaseVip'])
  })

  it('for the cut link of a 2/1 brings the sales back within a minute, as the plan promises', async () => {
    const cure = (await findCure(twoOne, 'linkCut', measureCutLink))!
    expect(cure.changes).toEqual(['sameZone', 'releaseVip'])
    expect(worstOf(cure.outcome).shop).toBeLessThan(60 * SECOND)
  })

  it.each([
    ['shortens the outage', 30, 'none', ['sameZone', 'releaseVip']],
    ['only moves a timer', 198, 'none', ['releaseVip']],
    ['loses purchases in another failure', 30, 'lag', ['releaseVip']],
  ] as const)('weighs a further setting that %s', async (_, seconds, databaseLoss, changes) => {
    const cure = await findCure(twoOne, 'linkCut', async ({ remedies }, failure) => {
      if (!remedies.includes('releaseVip')) return STUCK
      if (!remedies.includes('sameZone')) return { ...UNHARMED, shop: 200 * SECOND }
      return failure === 'linkCut' ? { ...UNHARMED, shop: seconds * SECOND } : { ...UNHARMED, databaseLoss }
    })
    expect(cure!.changes).toEqual(changes)
  })

  it('has the fewest changes that work, including those that a remedy needs', async () => {
    const simulate = failingWhen(({ remedies }) => !remedies.includes('stretchedWorkers'))
    expect((await findCure(twoOne, 'lostA', simulate))!.changes).toEqual(['witnessOnC', 'stretchedWorkers'])
  })

  it('prefers two settings to one change of architecture', async () => {
    const simulate = failingWhen(({ controlPlanes, remedies }) => controlPlanes[2] === 0 && remedies.length < 2)
    expect((await findCure(twoOne, 'lostA', simulate))!.changes).toEqual(['sameZone', 'releaseVip'])
  })

  it('names the failures that it makes worse, and not those that already were bad', async () => {
    const simulate = failingWhen(
      ({ controlPlanes: [, , c] }, failure) => failure === 'lostB' || failure === (c > 0 ? 'isolatedA' : 'lostA'),
    )
    const { worsened } = (await findCure(twoOne, 'lostA', simulate))!
    expect(worsened).toMatchObject([{ failure: 'isolatedA', parts: ['person'] }])
  })

  it('names a bad card that a third site adds, even if the cut link was as bad', async () => {
    const simulate = failingWhen(({ controlPlanes: [, , c] }, failure) => c === 0 || failure === 'isolatedA')
    expect((await findCure(twoOne, 'lostA', simulate))!.worsened).toMatchObject([{ failure: 'isolatedA' }])
  })

  it.each<[string, Partial<Outcome>]>([
    ['purchases', { databaseLoss: 'lag' }],
    ['shop', { shop: SECOND }],
    ['api', { api: SECOND }],
    ['etcd', { lost: SECOND }],
    ['person', { otherEndings: { router: STUCK } }],
  ])('counts a worse %s, and not a better one', (part, change) => {
    expect(worseningsOf(UNHARMED, { ...UNHARMED, ...change })).toEqual([part])
    expect(worseningsOf({ ...UNHARMED, ...change }, UNHARMED)).toEqual([])
  })

  it('leads two clusters to a third site', async () => {
    const simulate = failingWhen(({ clusters }) => clusters === 2)
    expect((await findCure(twoClusters, 'lostA', simulate))!.architecture).toBe(COMPARED.thirdZoneConditions)
  })

  it('is not offered if no simulation improves', async () => {
    const neverRecovers = failingWhen(() => true)
    expect(await findCure(twoOne, 'lostA', neverRecovers)).toBeNull()
  })
})
