/** Tests the text version of the etcd drawing that screen readers get. */
import { mount } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { scenarios } from '../../../tests/support/scenarios.ts'
import type { EtcdView } from '../../../sim/worlds/etcd/view/view.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { stating } from '../../../tests/support/stating.ts'
import { describeEtcdScene } from '../../scene/etcd/describe.ts'
import SceneDescription from './SceneDescription.vue'

const renderer = { describeScene: describeEtcdScene }
const world = await loadWorld('etcd')
const runOf = (id: string) =>
  openRun(
    world,
    scenarios.find(s => s.id === id)!,
  )
const propsAt = (id: string, at: (run: ReturnType<typeof runOf>) => number) => {
  const run = runOf(id)
  const instant = at(run)
  return { frame: frameAt<EtcdView>(run, instant) }
}
const atCue = (id: string, cue: number) => propsAt(id, run => cueInstant(run, cue))
const collapseSpaces = (text: string) => text.replaceAll(/\s+/g, ' ').trim()

describe('<SceneDescription>', () => {
  it('has a row for each member under headings that name its cells', () => {
    const description = mount(SceneDescription, {
      props: { ...atCue('leader-lost', 1), renderer, still: true },
    })
    expect(description.findAll('thead th').map(h => h.text())).toEqual([
      'Membre',
      'Site',
      'Rôle',
      'Mandat',
      'Fin du journal',
      'Commité jusqu’à',
      'Leader connu',
    ])
    expect(description.findAll('thead th').every(h => h.attributes('scope') === 'col')).toBe(true)
    const rows = description
      .findAll('tbody tr')
      .map(row => row.findAll('th, td').map(cell => collapseSpaces(cell.text())))
    // A stopped member shows its on-disk state, which does not yet record entry 2 as committed.
    expect(rows).toEqual([
      ['m1', 'A', 'arrêté', '1', 'entrée 2, x=1', '1', 'aucun'],
      ['m2', 'A', 'follower', '1', 'entrée 2, x=1', '2', 'm1'],
      ['m3', 'B', 'follower', '1', 'entrée 2, x=1', '2', 'm1'],
    ])
    expect(description.findAll('tbody th').every(h => h.attributes('scope') === 'row')).toBe(true)
    expect(collapseSpaces(description.get('p').text())).toEqual(stating(2, 3))
  })

  it('says which client is stopped', () => {
    const items = mount(SceneDescription, {
      props: { ...atCue('recovery', 2), renderer, still: true },
    })
      .findAll('li')
      .map(item => collapseSpaces(item.text()))
    expect(items.find(item => item.startsWith('api'))).toMatch(/^api, site B, arrêté :/)
    expect(items.find(item => item.startsWith('contrôleur'))).toMatch(/^contrôleur, site B :/)
  })

  it('lists cut links and each client’s responses', () => {
    const description = mount(SceneDescription, {
      props: { ...atCue('two-sites-cut', 1), renderer, still: true },
    })
    const items = description.findAll('li').map(item => collapseSpaces(item.text()))
    expect(items).toContainEqual(stating('A', 'B', 'coupé', 'deux sens'))
    expect(items).toContainEqual(stating('c1', 'A', 'rien'))
    expect(items.find(item => item.startsWith('c2, site B'))).toEqual(
      stating('c2', 'B', 0, 'confirmée', 1, 'x=7', 'm3', 'attente'),
    )
  })

  it('reports the direction of a cut and an abnormal latency', () => {
    const { view } = atCue('two-sites-cut', 0).frame
    const links = (overrides: Partial<EtcdView['links'][number]>) =>
      mount(SceneDescription, {
        props: {
          frame: {
            view: { ...view, links: view.links.map(l => (l.kind === 'site' ? { ...l, ...overrides } : l)) },
            at: 0,
          },
          renderer,
          still: true,
        },
      })
        .findAll('li')
        .map(item => collapseSpaces(item.text()))[0]
    expect(links({ cut: 'forward' })).toEqual(stating('A', 'B', 'coupé', 'A', 'B', 'ouvert', 'B', 'A'))
    expect(links({ cut: 'backward' })).toEqual(stating('A', 'B', 'coupé', 'B', 'A', 'ouvert', 'A', 'B'))
    expect(links({ roundTrip: 45_000, normal: 5_000 })).toEqual(stating('A', 'B', 45, 'au lieu', 10))
  })

  it('lists in-flight messages except heartbeats', () => {
    const vote = propsAt('election', run => {
      cueInstant(run, 1)
      return run.cues[1].at
    })
    const description = mount(SceneDescription, { props: { ...vote, renderer, still: true } })
      .findAll('li')
      .map(item => collapseSpaces(item.text()))
    const messagesInFlight = vote.frame.view.messages.filter(m => !m.type.startsWith('MsgHeartbeat'))
    expect(description.filter(w => w.includes('«'))).toHaveLength(messagesInFlight.length)
  })

  it('updates only while playback is paused', async () => {
    const [before, after] = [atCue('leader-lost', 0), atCue('leader-lost', 1)]
    const description = mount(SceneDescription, { props: { ...before, renderer, still: true } })
    const html = description.html()
    await description.setProps({ ...after, renderer, still: false })
    expect(description.html()).toBe(html)
    await description.setProps({ renderer, still: true })
    expect(description.html()).toBe(mount(SceneDescription, { props: { ...after, renderer, still: true } }).html())
    expect(description.html()).not.toBe(html)
  })
})
