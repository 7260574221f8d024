/**
 * A user can drop, duplicate or delay a simulated Raft message in flight: on the playground page `/labo` (five members,
 * three sites, 20 ms round trip) and on a slide.
 */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER } from '../../components/lab/custom-cluster.ts'
import type { EtcdView } from '../../sim/worlds/etcd/view/view.ts'
import { encodeLink } from '../../sim/formats/link.ts'
import { frameAt, openRun } from '../../sim/run/run.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { decodeLink } from '../support/links.ts'
import { openPair } from './pair.ts'
import { readWindowState, pausePlayback } from './random-actions.ts'
import { startDeck, waitForFrames, type Deck } from './support.ts'

const world = await loadWorld('etcd')
const scenario = customClusterScenario(
  { ...DEFAULT_CUSTOM_CLUSTER, membersPerSite: [2, 2, 1], latencyMs: 10, writesPerSecond: 5 },
  1,
)
let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

/** A time at which entries are halfway from the leader to all four followers. */
function findBroadcastTime(): number {
  const run = openRun(world, scenario)
  for (let at = 2_500_000; at < 4_000_000; at += 1_000) {
    const { view } = frameAt<EtcdView>(run, at)
    const halfwayMessages = view.messages.filter(
      m => m.type === 'MsgApp' && m.entries > 0 && Math.abs((at - m.sentAt) / (m.arrivesAt - m.sentAt) - 0.5) < 0.2,
    )
    if (new Set(halfwayMessages.map(m => m.to)).size === 4) return at
  }
  throw new Error('the leader never speaks to all at once')
}

/** Labels of the scene elements whose centre is covered by another click target. */
const coveredLabels = (page: Page) =>
  page.locator('.stage-scene svg.scene').evaluate(scene =>
    [...scene.querySelectorAll('.site-name, .link, .client .square, .member')].flatMap(element => {
      const { left, top, width, height } = (element.querySelector('text') ?? element).getBoundingClientRect()
      const hit = document.elementFromPoint(left + width / 2, top + height / 2)
      return hit && element.contains(hit) ? [] : [element.getAttribute('aria-label')]
    }),
  )
/** The user's actions so far, which the page encodes in its URL. */
const userActionsOf = async (page: Page) => {
  const link = decodeLink(new URL(page.url()).hash.slice(1), () => undefined, world)
  return link.ok ? link.run.log.map(a => a.action) : []
}

it('drops, duplicates and delays a message in the lab, and undoes each action', async () => {
  const { context, browserErrors } = await deck.open({ viewport: { width: 1366, height: 900 } })
  const page = await context.newPage()
  const at = findBroadcastTime()
  await page.goto(`${deck.url}labo#${encodeLink({ scenario, seed: 1, settings: {}, log: [], at }, { whole: true })}`)
  await page.locator('.message-grip').first().waitFor()
  expect(await coveredLabels(page)).toEqual([])
  expect(await page.locator('.client .chip').count()).toBeGreaterThanOrEqual(3)

  // Messages to two members of one site overlap, and the last is drawn on top.
  const entry = page.locator('.message-grip[aria-label*="MsgApp"]').last()
  for (const [label, type] of [
    ['Perdre', 'lose-message'],
    ['Doubler', 'double-message'],
    ['Retarder de 2\u00A0s', 'delay-message'],
  ]) {
    await entry.click()
    await page.getByRole('menuitem', { name: label, exact: true }).click()
    await expect.poll(() => userActionsOf(page)).toMatchObject([{ type, message: 'MsgApp' }])
    await page.getByRole('button', { name: 'Annuler', exact: true }).click()
    await expect.poll(() => userActionsOf(page)).toEqual([])
  }
  // Playback pauses while the menu is open.
  await page.getByRole('button', { name: 'Lire la suite' }).click()
  // In one task, because the message may arrive between a focus and a key press.
  await page.waitForFunction(() => {
    const grip = document.querySelector<SVGElement>('.message-grip')
    grip?.focus()
    grip?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))
    return grip !== null
  })
  await page.getByRole('menu').waitFor()
  const readTime = () => page.locator('main.run').getAttribute('data-at')
  const pausedAt = await readTime()
  await waitForFrames(page, 12)
  expect(await readTime()).toBe(pausedAt)
  await page.keyboard.press('Escape')
  await expect.poll(readTime).not.toBe(pausedAt)
  expect(browserErrors).toEqual([])
  await context.close()
})

it('drops a message from the command list of a slide, in both windows', async () => {
  const { no } =
    deck.slides.find(r => r.scenario === 'leader-lost' && !r.still) ??
    deck.slides.find(r => r.scenario && !r.still && r.clicks > 0)!
  const pair = await openPair(deck)
  await pair.open(no)
  await pair.projector.bringToFront()
  await pair.projector.keyboard.press('/')
  await pair.projector.getByRole('combobox').fill('perdre un message')
  await pair.projector.keyboard.press('Enter')
  // Two branches: the scenario, and the one with the dropped message.
  for (const page of pair.both) await expect.poll(async () => (await readWindowState(page, no)).branches.length).toBe(2)
  await pausePlayback(pair.presenter, no)
  await expect
    .poll(
      async () =>
        JSON.stringify(await readWindowState(pair.projector, no)) ===
        JSON.stringify(await readWindowState(pair.presenter, no)),
    )
    .toBe(true)
  expect(pair.browserErrors).toEqual([])
  await pair.close()
})
