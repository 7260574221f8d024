/** Mounts the lab, whose URL fragment encodes a run. Importing it adds the hooks that reset the page between tests. */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, expect, vi } from 'vitest'
import { mockMediaQueries } from './media-queries.ts'
import { loadWorldOf } from '../../components/player/playback/runs.ts'
import { scenarios } from './scenarios.ts'
import { digestOf } from '../../sim/run/digest.ts'
import { playedScenario, type SharedRun } from '../../sim/formats/link.ts'
import { cueInstant, frameAt, openRun } from '../../sim/run/run.ts'
import type { AnyWorld } from '../../sim/kernel/world.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { readLink } from './links.ts'
import { WORLDS } from '../../components/player/worlds.ts'
import { BENCH_FRAGMENT } from '../../components/lab/fragment.ts'
import LabPage from '../../components/lab/LabPage.vue'
import { waitFor } from './wait-for.ts'

export const etcd = await loadWorld('etcd')
const worlds = Object.fromEntries(
  await Promise.all(Object.keys(WORLDS).map(async (id): Promise<[string, AnyWorld]> => [id, await loadWorld(id)])),
)
export const worldOf = (scenario: Scenario) => worlds[scenario.world]

/** Three etcd members and five cues: the link between sites A (m1, m2) and B (m3, the leader) is cut, then healed. */
export const twoSitesCut = scenarios.find(s => s.id === 'two-sites-cut')!
export const referenceRun = openRun(etcd, twoSitesCut)
/**
 * A link records a cue and its time, so that it can be shifted if another engine version reaches that cue later or
 * earlier.
 */
const anchor = { cue: 2, at: cueInstant(referenceRun, 2) }
export const atThirdCue: SharedRun = {
  scenario: twoSitesCut,
  seed: twoSitesCut.seed,
  settings: {},
  log: [],
  at: anchor.at,
  cue: 2,
  anchor,
}
export const withUserAction: SharedRun = {
  ...atThirdCue,
  at: atThirdCue.at + 5_000_000,
  log: [{ at: atThirdCue.at + 1_000, id: 'a', action: { type: 'crash', member: 'm1' } }],
}

/** A real link navigation. Other hashchange events are blocked, since happy-dom also fires one on `replaceState`. */
export class LinkNavigationEvent extends Event {
  constructor() {
    super('hashchange')
  }
}
window.addEventListener(
  'hashchange',
  event => {
    if (!(event instanceof LinkNavigationEvent)) event.stopImmediatePropagation()
  },
  { capture: true },
)

export let page: VueWrapper

beforeEach(async () => {
  mockMediaQueries(query => query.includes('reduce'))
  HTMLDialogElement.prototype.showModal ??= function (this: HTMLDialogElement) {
    this.open = true
  }
  await loadWorldOf(twoSitesCut)
})
afterEach(() => {
  page?.unmount()
  vi.restoreAllMocks()
  vi.useRealTimers()
  history.replaceState(null, '', '#')
})

export const fragment = () => location.hash.slice(1)
export const runInUrl = () => {
  const link = readLink(fragment(), id => scenarios.find(s => s.id === id))
  if (!link.ok) throw new Error(link.error)
  return link.run
}
/** Hash of the state that the page should show, computed by simulating the URL's run without the UI. */
export const expectedDigest = () => {
  const run = runInUrl()
  return digestOf(frameAt(openRun(worldOf(run.scenario), playedScenario(run), run.log), run.at))
}
export const pageDigest = () => page.get('main').attributes('data-digest')
export const button = (name: string) =>
  page.findAll('button').find(each => each.text() === name || each.attributes('aria-label') === name)!

export async function settle(): Promise<void> {
  await flushPromises()
  await vi.dynamicImportSettled()
  // The part of the lab that has just loaded loads its own world and renderer.
  await flushPromises()
  await vi.dynamicImportSettled()
  await waitFor(() => expect(page.find('.recording').exists()).toBe(false), { interval: 5 })
  await flushPromises()
}

export function mountLab(hash: string): void {
  history.replaceState(null, '', `#${hash}`)
  page = mount(LabPage, { attachTo: document.body })
}

export async function open(hash = BENCH_FRAGMENT): Promise<void> {
  mountLab(hash)
  await settle()
}

export async function followLink(hash: string): Promise<void> {
  history.replaceState(null, '', `#${hash}`)
  window.dispatchEvent(new LinkNavigationEvent())
  await settle()
}
