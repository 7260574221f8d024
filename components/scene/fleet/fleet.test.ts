/** Tests the fleet's menus and descriptions, at each cue and at times in between. */
import { describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import type { FleetDescription } from '../../../sim/worlds/fleet/description.ts'
import { fleet } from '../../../sim/worlds/fleet/world.ts'
import type { FleetView } from '../../../sim/worlds/fleet/view.ts'
import { frameAt, openRun, playStory, dryRunAction } from '../../../sim/run/run.ts'
import { menuItemsFor, targetsOf, titleOf } from './menu-items.ts'
import { variantsOf } from './comparison.ts'
import { purchasesOn } from './purchases.ts'
import { describeScene } from './labels.ts'
import { wideLayout } from './layout.ts'

const scenarios = scenariosOfWorld('fleet')

describe.each(scenarios)('$id', scenario => {
  const run = openRun(fleet, scenario)
  const end = playStory(run)
  const instants = [
    ...run.cues.map(c => c.at),
    ...Array.from({ length: 12 }, (_, i) => Math.floor((end * (i + 1)) / 13)),
  ]
  const frames = instants.map(at => ({ at, view: frameAt<FleetView>(run, at).view }))

  it('every target has a title and unique menu items that the world accepts', () => {
    for (const { at, view } of frames) {
      frameAt(run, at)
      for (const target of targetsOf(view)) {
        expect(titleOf(target)).not.toContain('undefined')
        const items = menuItemsFor(view, target)
        expect(new Set(items.map(c => c.label)).size).toBe(items.length)
        for (const item of items)
          if ('action' in item) expect(dryRunAction(run, at, item.action), `${at}: ${item.label}`).toBeNull()
      }
    }
  })

  it('has a complete screen reader description', () => {
    for (const { view } of frames) {
      const { lead, tables, lists } = describeScene(view)
      const fullText = [lead, ...tables.flatMap(t => t.rows.flat()), ...lists.flatMap(l => l.items)].join(' ')
      expect(fullText).not.toMatch(/undefined|NaN/)
      for (const table of tables) for (const row of table.rows) expect(row).toHaveLength(table.headings.length)
      expect(tables[0].rows.map(r => r[0])).toEqual(view.sites.map(s => s.name))
    }
  })

  it('has valid comparison variants', () => {
    const variants = variantsOf(scenario.description as FleetDescription)
    expect(variants.length).toBeGreaterThan(0)
    for (const variant of variants) expect(fleet.validateDescription(variant.description), variant.title).toBeNull()
  })
})

it('shows discarded purchases only on the site that stepped down last', () => {
  const run = openRun(
    fleet,
    scenarios.find(({ id }) => id === 'edge-probe')!,
  )
  const { view } = frameAt<FleetView>(run, playStory(run))
  expect(view.sites.filter(({ holder }) => holder?.discarded)).toHaveLength(2)
  expect(view.sites.filter(site => purchasesOn(view, site, false).count > 0)).toMatchObject([{ name: 'n2' }])
})

it.each([false, true])('leaves a line between a hosted hub and the label of its database (detail: %s)', detail => {
  const views = scenarios.map(scenario => frameAt<FleetView>(openRun(fleet, scenario), 0).view)
  const view = views.find(({ sites }) => sites[0].cluster && sites[1].cluster)!
  const sites = [{ ...view.sites[0], hub: { up: true, policy: 0 } }, view.sites[1]]
  const { hostedHub, places } = wideLayout({ ...view, sites }, { detail })
  const box = hostedHub!
  const { y, size } = places[view.sites[0].name].databaseLabel
  expect(y - size! / 2 - (box.y + box.height)).toBeGreaterThan(size!)
})
