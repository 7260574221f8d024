/** Who sends to whom in the fleet's drawing, and what it gives as the cause, after failures made by hand. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../../sim/run/scenario.ts'
import type { FleetAction, FleetDescription } from '../../../sim/ui/fleet.ts'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { isInSiteOf } from '../../../tests/support/motion/message-rules.ts'
import { exchangesIn, filmAfter } from '../../../tests/support/motion/messages.ts'
import { findMotionFaults } from '../../../tests/support/motion/rules.ts'
import { boundsOf, byClass, findAll, parseShapes, textsIn, type Shape } from '../../../tests/support/motion/shapes.ts'

const { scenario: frozen } = await frozenStart('two-clusters-site-lost', 0)
const description = frozen.description as FleetDescription
const scenarioWith = (changes: Partial<FleetDescription>): Scenario => ({
  ...frozen,
  description: { ...description, ...changes },
  story: frozen.story.slice(0, 1),
})
const enteringByA = scenarioWith({ users: [{ name: 'clients', to: 'A', fallback: 'B', every: 100_000, writes: 2 }] })

const CUT: FleetAction = { type: 'cut', from: 'A', to: 'B' }
const LOSE_A: FleetAction = { type: 'lose-site', site: 'A' }
const RESTORE_A: FleetAction = { type: 'restore-site', site: 'A' }
const ROUTE_TO_B: FleetAction = { type: 'route', users: 'clients', to: 'B' }
const PROMOTE_B: FleetAction = { type: 'promote', site: 'B' }

const causeIn = (markup: string) => byClass(parseShapes(markup), 'setting').at(0)?.attributes['data-cause']
const hasHappyCustomer = (markup: string) =>
  ['message', 'faces']
    .flatMap(kind => byClass(parseShapes(markup), kind))
    .some(shape => findAll(shape, isGreen).length > 0)
const isGreen = ({ attributes }: Shape) => attributes.fill?.includes('--good') ?? false
const numbersIn = (markup: string, kind: string) =>
  byClass(parseShapes(markup), kind).map(shape => parseInt(textsIn(shape)[0].text))

describe('two clusters', () => {
  // A site sends to itself the purchases that go from its application to its database.
  it.each([
    ['a cut', [CUT], ['A → A', 'A → B, stopped', 'clients → A'], undefined],
    ['the loss of A', [LOSE_A], ['B → B', 'clients → B'], 'dns'],
    ['a promotion', [LOSE_A, PROMOTE_B], ['B → B', 'clients → B'], 'person'],
    ['the return of A as primary', [LOSE_A, RESTORE_A], ['A → A', 'A → B', 'clients → A'], undefined],
    ['the return of a replaced A', [LOSE_A, PROMOTE_B, RESTORE_A], ['B → A', 'B → B', 'clients → B'], 'rebuild'],
  ])('after %s', async (_, actions, exchanges, cause) => {
    const frames = await filmAfter(enteringByA, { actions, seconds: 15 })
    expect(exchangesIn(frames)).toEqual(exchanges)
    expect(causeIn(frames[0].markup)).toBe(cause)
    expect(findMotionFaults(frames)).toEqual([])
    expect(hasHappyCustomer(frames[0].markup)).toBe(cause !== 'dns')
    for (const layout of ['narrow', 'portrait']) {
      const onPhone = await filmAfter(enteringByA, { actions, seconds: 15 }, { [layout]: true })
      expect(causeIn(onPhone[0].markup), layout).toBe(cause)
      expect(findMotionFaults(onPhone), layout).toEqual([])
    }
  })

  it.each([
    ['A stops', [LOSE_A], 'clients → A', 'dns'],
    ['the DNS has moved them to a replica', [LOSE_A, ROUTE_TO_B], 'clients → B', undefined],
  ])('show no happy customer once %s', async (_, actions, exchange, cause) => {
    const frames = await filmAfter(enteringByA, { actions, seconds: 1 })
    expect(exchangesIn(frames)).toContain(exchange)
    expect(causeIn(frames[0].markup)).toBe(cause)
    expect(frames.filter(({ markup }) => hasHappyCustomer(markup))).toEqual([])
  })

  it.each([false, true])('keep the script inside the site whose replica it promotes; narrow: %s', async narrow => {
    const scripted = scenarioWith({ data: { ...description.data, failover: 'probe', silence: 30_000_000 } })
    for (const seconds of [20.5, 40]) {
      const [{ markup, view }] = await filmAfter(scripted, { actions: [CUT], seconds }, { narrow })
      const root = parseShapes(markup)
      expect(byClass(root, 'script').map(script => isInSiteOf({ root, view }, 'B', script))).toEqual([true])
      expect(/2[01]\ss de silence/.test(markup)).toBe(!narrow && seconds < 30)
    }
  })

  it.each([
    [[], 1],
    [[CUT], 0],
  ])('lead B’s purchases to the primary while it takes them: after %o', async (actions, count) => {
    const enteringByB = scenarioWith({ users: [{ name: 'clients', to: 'B', every: 100_000, writes: 2 }] })
    const [{ markup }] = await filmAfter(enteringByB, { actions, seconds: 5 })
    expect(byClass(parseShapes(markup), 'forwarding')).toHaveLength(count)
  })

  it.each([
    [[], ['B']],
    [[CUT], []],
    [[LOSE_A, PROMOTE_B, RESTORE_A], ['A']],
  ])('point the copy at the replica that receives it: after %o', async (actions, receivers) => {
    const [{ markup, view }] = await filmAfter(enteringByA, { actions, seconds: 15 })
    const root = parseShapes(markup)
    const receiverOf = (copy: Shape) => {
      const [, x, y] = /L([\d.]+) ([\d.]+)/.exec(copy.attributes.d)!.map(Number)
      return ['A', 'B'].filter(site => isInSiteOf({ root, view }, site, { ...copy, x, y }))
    }
    expect(byClass(root, 'copy').flatMap(receiverOf)).toEqual(receivers)
  })

  it('leave on A as many purchases as the result counts as lost', async () => {
    const [{ markup }] = await filmAfter(enteringByA, { actions: [CUT, LOSE_A, PROMOTE_B], seconds: 5 })
    expect(numbersIn(markup, 'loss')[0]).toBeGreaterThan(0)
    expect(numbersIn(markup, 'purchases')).toEqual(numbersIn(markup, 'loss'))
  })
})

describe.each([{}, { narrow: true }])('a hub that runs on A: %j', props => {
  const hosted = scenarioWith({ sites: [{ name: 'A' }, { name: 'B' }], hub: { site: 'A', manages: ['A', 'B'] } })

  it.each([
    ['a new policy', [], 2],
    ['a cut', [CUT], 1],
    ['its stop', [{ type: 'stop-hub' }], 0],
    ['the loss of A', [LOSE_A], 0],
    ['the return of A', [LOSE_A, RESTORE_A], 2],
  ])('is inside A, with an arrow to each cluster that it reaches: after %s', async (_, actions, arrowCount) => {
    const frames = await filmAfter(hosted, { actions: [{ type: 'set-policy' }, ...actions], seconds: 15 }, props)
    const [root, { view }] = [parseShapes(frames[0].markup), frames[0]]
    const [hub] = byClass(root, 'hub')
    const { right, bottom } = boundsOf(hub)
    expect(isInSiteOf({ root, view }, 'A', { ...hub, x: right, y: bottom })).toBe(true)
    expect(byClass(root, 'pull')).toHaveLength(arrowCount)
    expect(findMotionFaults(frames)).toEqual([])
  })

  it.each([
    [['A', 'B'], null, 'asynchrone'],
    [['A', 'B'], ['A–B'], 'asynchrone'],
    [[], null, 'asynchrone'],
    [[], ['A–B'], 'Submariner'],
  ])(
    'managing %j, with the focus on %j, has « %s » on the link, and names no other product',
    async (manages, focus, label) => {
      const scenario = scenarioWith({ sites: [{ name: 'A' }, { name: 'B' }], hub: { site: 'A', manages } })
      const [{ markup }] = await filmAfter(scenario, { actions: [], seconds: 5 }, { ...props, focus })
      expect(markup.match(/asynchrone|Submariner|Anthos/g)).toEqual([label])
    },
  )
})

it.each([2, 4, 6])('draws %i sites with five voters and long names without collision', async count => {
  const names = Array.from({ length: count }, (_, i) => `datacenter-paris-${i}`)
  const scenario = scenarioWith({
    sites: names.map(name => ({ name })),
    clusters: names.map(name => ({ name, parts: [{ site: name, voters: 5, capacity: 20 }] })),
    users: names.map((to, i) => ({ name: `clients du secteur ${i}`, to, every: 200_000, writes: 2 })),
    data: { ...description.data, primary: names[0], copies: names.slice(1) },
  })
  const frames = await filmAfter(scenario, { actions: [], seconds: 1 })
  expect(findMotionFaults(frames)).toEqual([])
  expect(byClass(parseShapes(frames[0].markup), 'voter')).toHaveLength(5 * count)
})
