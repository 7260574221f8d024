/** Breaks the drawings of the requests, the entry point and the storage by hand, and checks who sends to whom. */
import { describe, expect, it } from 'vitest'
import type { PlatformAction } from '../../../../sim/worlds/platform/actions.ts'
import type { PlatformDescription } from '../../../../sim/worlds/platform/description.ts'
import { exchangesIn, filmAfter } from '../../../../tests/support/motion/messages.ts'
import { findMotionFaults } from '../../../../tests/support/motion/rules.ts'
import { cut, lose, shop } from '../../../../tests/support/sim/platform/shop.ts'

type Case = [name: string, actions: PlatformAction[], seconds: number, exchanges: string[]]

const ISOLATE_A = [cut('A', 'B'), cut('A', 'C')]
const LAYOUTS = Object.entries({ wide: {}, narrow: { narrow: true }, portrait: { portrait: true } })

async function play(description: PlatformDescription, actions: PlatformAction[], seconds: number, props: object) {
  const story = [{ plus: 5_000_000, cue: 'start' }]
  const scenario = { id: 'test', title: 'test', world: 'platform', seed: 1, description, story }
  const frames = await filmAfter(scenario, { actions, seconds }, props)
  return { exchanges: exchangesIn(frames), faults: findMotionFaults(frames) }
}

/** On a phone, a delivered message may end at its site's wall, so only those that must stop are told apart. */
function expectExchanges({ exchanges, faults }: Awaited<ReturnType<typeof play>>, expected: string[], layout: string) {
  const seen = exchanges.map(each =>
    layout === 'wide' || expected.includes(each) ? each : each.replace(', stopped', ''),
  )
  expect({ exchanges: seen, faults }).toEqual({ exchanges: expected, faults: [] })
}

describe.each(LAYOUTS)('requests, %s', (layout, props) => {
  it.each<Case>([
    ['nothing', [], 1, ['A → A', 'A → B', 'customers → A']],
    ['a cut', [cut('A', 'B')], 60, ['A → A', 'A → B, stopped', 'A → C', 'B → C', 'customers → A']],
    ['the loss of B', [lose('B')], 5, ['A → A', 'A → B, stopped', 'customers → A']],
    ['the loss of A', [lose('A')], 150, ['B → B', 'customers → B']],
  ])('after %s', async (_, actions, seconds, exchanges) => {
    expectExchanges(await play(shop(), actions, seconds, props), exchanges, layout)
  })

  it.each<Case>([
    ['a cut', [cut('A', 'B')], 60, ['A → A', 'A → C', 'customers → A']],
    ['nothing', [], 1, ['A → A', 'A → B', 'A → C', 'customers → A']],
    ['A is isolated', ISOLATE_A, 10, ['A → A', 'A → B, stopped', 'customers → A']],
    ['B has taken over', ISOLATE_A, 150, ['B → B', 'B → C', 'customers → B']],
  ])('with the settings, after %s', async (_, actions, seconds, exchanges) => {
    expectExchanges(await play(shop({ hasSettings: true }), actions, seconds, props), exchanges, layout)
  })

  it.each(['hA', 'hC'])('has room for five voters with long names on host %s', async host => {
    const base = shop({ hasSettings: true })
    const added = [1, 2, 3, 4].map(i => ({ name: `controleur-${i}`, host, role: 'control-plane' }) as const)
    const large = { ...base, vms: [...base.vms, ...added] }
    expect((await play(large, [cut('A', 'B')], 20, { ...props, showsControlPlane: true })).faults).toEqual([])
  })
})

describe.each(LAYOUTS)('entry point, %s', (layout, props) => {
  const withEntries = (...sites: string[]): PlatformDescription => ({
    ...shop(),
    entryPoint: { sites, api: 'vip', service: 'dns' },
    settings: { drawing: 'entry-point' },
  })

  it.each<Case>([
    ['a cut', [cut('A', 'B')], 10, ['customers → A']],
    ['the loss of A, while caches expire', [lose('A')], 200, ['customers → A', 'customers → B']],
    ['the loss of A and the TTL', [lose('A')], 400, ['customers → B']],
  ])('after %s', async (_, actions, seconds, exchanges) => {
    expectExchanges(await play(withEntries('A', 'B'), actions, seconds, props), exchanges, layout)
  })

  it('has room for a load balancer on the third site', async () => {
    expect((await play(withEntries('C', 'A'), [], 1, props)).faults).toEqual([])
  })
})

describe.each(LAYOUTS)('storage, %s', (layout, props) => {
  const stretched: PlatformDescription = {
    sites: ['A', 'B', 'C'].map(name => ({ name })),
    hosts: ['A', 'B'].map(site => ({ name: `h${site}`, site })),
    vms: [{ name: 'db', host: 'hA', role: 'app', disk: 'stretched' }],
    storage: { witness: 'C', preferred: 'A' },
  }

  it.each<Case>([
    ['the loss of the witness', [lose('C')], 10, ['A → B']],
    ['a cut that the witness settles', [cut('A', 'B')], 10, ['B → A, stopped']],
    ['a cut without the witness', [lose('C'), cut('A', 'B')], 10, ['A → B, stopped', 'B → A, stopped']],
    ['the loss of A', [lose('A')], 10, ['B → A, stopped']],
  ])('after %s', async (_, actions, seconds, exchanges) => {
    expectExchanges(await play(stretched, actions, seconds, props), exchanges, layout)
  })
})
