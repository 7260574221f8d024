import { describe, expect, it } from 'vitest'
import { allArchitectures } from '../../tests/support/architectures.ts'
import { architectureFiles, architectures } from '../../tests/support/scenarios.ts'
import { architectureWith, measureFailure, type Failure } from '../catalogue/outcomes.ts'
import { SECOND } from '../kernel/time.ts'
import { composeFile } from './compose.ts'
import { failuresOf } from './failures.ts'
import { decodeArchitectureLink, encodeArchitectureLink, type SharedArchitecture } from './link.ts'
import { COMPARED, withControlPlane, withRemedy, withSettings, type Architecture } from './settings.ts'

const { assumed } = architectures
const { twoOne, thirdZoneConditions, vmFailoverConditions } = COMPARED
const scenarioOf = (architecture: Architecture) =>
  architectureWith(composeFile(architecture, architectureFiles), assumed)
const measure = async (architecture: Architecture, failure: Failure) =>
  measureFailure(await scenarioOf(architecture), failure, assumed.vmStart)

describe('settings', () => {
  it.each(Object.entries(COMPARED))('of %s give the comparison’s file', (key, architecture) => {
    expect(composeFile(architecture, architectureFiles)).toEqual(architectureFiles[key])
  })

  it('name the file of the comparison that they lack', () => {
    const { thirdZoneConditions: _, ...files } = architectureFiles
    expect(() => composeFile(withRemedy(twoOne, 'sameZone'), files)).toThrow('thirdZoneConditions')
  })

  it('never leave half of the votes on one site when a third one is chosen', () => {
    const votesAfter = allArchitectures()
      .filter(({ controlPlanes }) => controlPlanes[2] === 0)
      .map(architecture => withControlPlane({ ...architecture, clusters: 1 }, 'C', 1)!.controlPlanes.join('/'))
    expect(new Set(votesAfter)).toEqual(new Set(['1/1/1', '2/2/1']))
  })

  it('drop the remedies that a change makes senseless', () => {
    expect(withControlPlane(thirdZoneConditions, 'C', -1)).toEqual({ ...twoOne, remedies: ['sameZone', 'releaseVip'] })
    expect(withSettings(vmFailoverConditions, { witness: null, entryPoint: 'dns' }).remedies).toEqual(['sameZone'])
    expect(withRemedy(twoOne, 'synchronous')).toEqual(twoOne)
  })
})

it('prefers the site with most votes for the storage, and leaves out a delay that is not ticked', () => {
  const architecture = withSettings(vmFailoverConditions, { controlPlanes: [1, 2, 0], remedies: ['stretchedWorkers'] })
  const file = composeFile(architecture, architectureFiles)
  expect(file).toMatchObject({ description: { storage: { preferred: 'B' }, database: { smartShutdownTimeout: '0s' } } })
  expect(file).not.toHaveProperty('description.database.failoverDelay')
})

it('keeps selling in 2/1 when B is lost, whatever the chance, with the file for two sites', async () => {
  const outcome = await measure(withRemedy(twoOne, 'sameZone'), 'lostB')
  expect(outcome.shop).toBe(0)
  expect(outcome.otherEndings).toBeUndefined()
})

it.each([twoOne, COMPARED.twoClusters])('offers each failure of two sites once', architecture => {
  expect(failuresOf(architecture)).toEqual(['lostA', 'lostB', 'linkCut'])
})

it('waits for DNS caches before it says that a person is needed', async () => {
  const architecture = { ...COMPARED.single, witness: 'B', entryPoint: 'dns', remedies: ['stretchedWorkers'] } as const
  expect(await measure(architecture, 'lostA')).toMatchObject({ manual: false })
})

it('plays both leaders of the operator when it acts before the controllers do', async () => {
  const architecture = withSettings(twoOne, { controlPlanes: [1, 1, 0], witness: 'B', remedies: ['stretchedWorkers'] })
  expect(await measure(architecture, 'lostA')).toMatchObject({
    databaseLoss: 'lag',
    otherEndings: { operator: { databaseLoss: 'none' } },
  })
})

it.each([
  [[2, 1, 0], 'none'],
  [[1, 2, 0], 'lag'],
] as const)('starts failoverDelay once the API answers: in %j, databaseLoss is %s', async (controlPlanes, loss) => {
  const vmStart = 600 * SECOND
  const file = composeFile({ ...vmFailoverConditions, controlPlanes }, architectureFiles)
  const scenario = await architectureWith(file, { ...assumed, vmStart })
  expect(await measureFailure(scenario, 'lostA', vmStart)).toMatchObject({ databaseLoss: loss })
})

describe('a link', () => {
  const durations = { decision: 300 * SECOND, commands: 600 * SECOND, restore: 900 * SECOND, vmStart: 30 * SECOND }
  const link = (settings: string, failure: string) => `archi=1&${settings}&durees=300-600-900-30&panne=${failure}`
  /** Every word of version 1. Visitors keep such links, so never edit these. */
  const LINKS: [string, SharedArchitecture['failure'], Architecture][] = [
    [link('clusters=2&cp=2-1-0&temoin=sans&entree=vip&par=A&reglages=sans', 'sans'), null, COMPARED.twoClusters],
    [
      link('clusters=1&cp=1-1-1&temoin=sans&entree=vip&par=A&reglages=zone-synchrone-lacher', 'a-coupe'),
      'isolatedA',
      { ...twoOne, controlPlanes: [1, 1, 1], remedies: ['sameZone', 'synchronous', 'releaseVip'] },
    ],
    [
      link('clusters=1&cp=3-2-0&temoin=C&entree=dns&par=B&reglages=workers-delai', 'c-eteint'),
      'lostC',
      {
        clusters: 1,
        controlPlanes: [3, 2, 0],
        witness: 'C',
        entryPoint: 'dns',
        entrySite: 'B',
        remedies: ['stretchedWorkers', 'failoverDelay'],
      },
    ],
    ...(
      [
        ['a-eteint', 'lostA'],
        ['b-eteint', 'lostB'],
        ['lien', 'linkCut'],
      ] as const
    ).map(([word, failure]): (typeof LINKS)[number] => [
      link('clusters=1&cp=2-1-0&temoin=A&entree=unique&par=A&reglages=sans', word),
      failure,
      { ...twoOne, witness: 'A', entryPoint: 'single' },
    ]),
  ]
  const isRefused = (fragment: string) => typeof decodeArchitectureLink(fragment) === 'string'

  it.each(LINKS)('%s keeps its meaning', (fragment, failure, architecture) => {
    expect(decodeArchitectureLink(fragment)).toEqual({ architecture, failure, durations })
  })

  it('opens every architecture that it was written for', () => {
    for (const architecture of allArchitectures()) {
      const shared = { architecture, failure: 'lostB', durations } as const
      expect(decodeArchitectureLink(encodeArchitectureLink(shared))).toEqual(shared)
    }
  })

  it('is refused wherever it is cut short', () => {
    const starts = LINKS.flatMap(([fragment]) => [...fragment].map((_, length) => fragment.slice(0, length)))
    expect(starts.filter(start => !isRefused(start))).toEqual([])
  })

  it.each([
    ['cp=1-1-1', 'cp=2-1-0'],
    ['cp=1-1-1', 'cp=9-1-1'],
    ['cp=1-1-1', 'cp=1.5-1-1'],
    ['temoin=sans', 'temoin=A'],
    ['zone', 'inconnu'],
    ['300', '0'],
    ['300', '99999999'],
    ['-30&', '&'],
  ])('is refused with %s changed to %s', (part, damaged) => {
    expect(isRefused(LINKS[1][0].replace(part, damaged))).toBe(true)
  })

  it('from a later version says so', () => {
    expect(decodeArchitectureLink('archi=2&autre=1')).toMatch(/récente/)
  })
})
