/**
 * Opens valid, corrupted and markup-filled links in the lab, the simulator's playground page. Each must be shown or
 * rejected with a message, and its text must never be rendered as HTML or executed.
 *
 * A link encodes a scenario, the user's actions (`log`) and a simulated time (`at`, µs). A `Stream` is a seeded random
 * generator.
 */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { scenariosOfWorld } from '../support/scenarios.ts'
import { randomInt, type Stream } from '../../sim/kernel/random.ts'
import { encodeLink, type SharedRun } from '../../sim/formats/link.ts'
import type { TimedAction } from '../../sim/run/run.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { ACTIONS, mutationStream, mutate, pick } from '../support/mutate.ts'
import { startDeck, type Deck } from './support.ts'

const scenarios = scenariosOfWorld('etcd')

const VALID_COUNT = 200
const CORRUPTED_COUNT = 400
const MARKUP_COUNT = 40

/** Strings that have a detectable effect if they are interpreted as markup. */
const MARKUP_TEXTS = [
  '<img src=x onerror=pwned()>',
  '<script>pwned()</script>',
  '"><svg onload=pwned()>',
  '<a href="javascript:pwned()">x</a>',
  '{{ pwned() }}',
  '</title><b id=pwn>',
  '&lt;img src=x onerror=pwned()&gt;',
  '<style>*{display:none}</style>',
] as const

let deck: Deck

beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

/** Up to 11 user actions in time order. With `isMutated`, each is randomly altered and may be invalid. */
function randomLog(stream: Stream, isMutated = false): TimedAction[] {
  let at = 0
  return Array.from({ length: randomInt(stream, 12) }, (_, i) => {
    at += 1_000 * randomInt(stream, 900)
    const action = (
      isMutated ? mutate(stream, pick(stream, ACTIONS), { json: true }) : pick(stream, ACTIONS)
    ) as TimedAction['action']
    return { at, id: `a${i}`, action }
  }).filter(({ action }) => typeof action?.type === 'string')
}

function randomRun(stream: Stream): SharedRun {
  const scenario = pick(
    stream,
    scenarios.filter(({ world }) => world === 'etcd'),
  )
  const log = randomLog(stream)
  return {
    scenario,
    seed: scenario.seed,
    settings: {},
    log,
    at: (log.at(-1)?.at ?? 0) + 1_000 * randomInt(stream, 4_000),
  }
}

/** A link that may be truncated, have a changed character, or hold almost-valid actions. */
function corruptedLink(stream: Stream): string {
  const fragment = encodeLink(
    randomInt(stream, 3) === 0
      ? {
          ...randomRun(stream),
          log: randomLog(stream, true),
          seed: randomInt(stream, 2 ** 33),
          cue: randomInt(stream, 9),
        }
      : randomRun(stream),
  )
  const at = randomInt(stream, fragment.length)
  switch (randomInt(stream, 4)) {
    case 0:
      return fragment.slice(0, at) || '1'
    case 1:
      return (
        fragment.slice(0, at) +
        pick(stream, ['A', '-', '%3Cimg src=x onerror=pwned()%3E', '<b id=pwn>', '%', '%ff', '😀']) +
        fragment.slice(at + 1)
      )
    case 2:
      return pick(stream, MARKUP_TEXTS) + fragment
    default:
      return fragment
  }
}

/** A custom scenario with markup in every text field. */
function markupRun(stream: Stream): SharedRun {
  const text = () => pick(stream, MARKUP_TEXTS)
  const shortName = (i: number) => `${pick(stream, ['<b id=pwn>', '"><i>', '<img/src=x>'])}${i}`.slice(0, 20)
  const [member, other, client] = [shortName(1), shortName(2), shortName(3)]
  const scenario: Scenario = {
    id: text().slice(0, 60),
    title: text(),
    world: 'etcd',
    seed: 1,
    description: {
      sites: [{ name: '<i>A' }, { name: '<u>B' }],
      links: [],
      members: [
        { name: member, site: '<i>A' },
        { name: other, site: '<u>B' },
      ],
      clients: [{ name: client, site: '<i>A', endpoints: [member, other] }],
    },
    // The scenario's script. Each `cue` is a caption, and `bet` a question for the audience.
    story: [
      {
        cue: text(),
        bet: {
          question: text(),
          answers: [
            { text: text(), event: 'committed' },
            { text: `${text()}.`, event: 'applied' },
          ],
        },
      },
      { cue: text(), plus: 4_000_000 },
    ],
  }
  const write = (at: number, key: string, value: string) => ({
    at,
    id: `${at}`,
    action: { type: 'write', client, key, value },
  })
  const log = [
    write(5_000_000, '<img src=x onerror=pwned()>', '<b id=pwn>'),
    write(5_100_000, text().slice(0, 40), text().slice(0, 40)),
    {
      at: 5_200_000,
      id: 'e',
      action: { type: 'etcdctl', client, line: `etcdctl put "${text().slice(0, 30)}" '<b id=pwn>'` },
    },
    { at: 5_300_000, id: 'c', action: { type: 'crash', member: other } },
  ]
  return { scenario, seed: randomInt(stream, 100), settings: {}, log, at: 6_000_000 }
}

interface LinkOutcome {
  readonly shown: boolean
  readonly message: string
}

/** Opens each link in turn, and waits for its scene or its error message. */
async function openLinks(page: Page, fragments: readonly string[]): Promise<LinkOutcome[]> {
  return page.evaluate(async links => {
    const outcomes: { shown: boolean; message: string }[] = []
    const main = document.querySelector<HTMLElement>('main.run')!
    for (const link of links) {
      // Reset the lab, so that the previous link's result is not read again.
      location.hash = 'etcd'
      while (!document.querySelector('.custom-cluster') || document.querySelector('.notice, .error'))
        await new Promise(done => setTimeout(done))
      location.hash = link
      const startedAt = performance.now()
      for (;;) {
        await new Promise(done => setTimeout(done))
        const message = [...document.querySelectorAll('.notice, .error')].map(each => each.textContent).join(' ')
        // `digest`, the hash of the displayed state, stays empty until the run is drawn and paused.
        const shown = document.querySelector('svg.scene') !== null && main.dataset.digest !== ''
        // The lab has reacted (a message, or no bench form any more) and has finished (a scene, or an error).
        if (
          (message !== '' || !document.querySelector('.custom-cluster')) &&
          (shown || document.querySelector('.error'))
        ) {
          outcomes.push({ shown, message })
          break
        }
        if (performance.now() - startedAt > 10_000) {
          outcomes.push({ shown, message: `${link}: nothing came of it` })
          break
        }
      }
    }
    return outcomes
  }, fragments)
}

/** Elements injected by a link, and the number of injected scripts that ran. */
const findInjected = (page: Page) =>
  page.evaluate(() => ({
    // The deck's own elements have a scoped-style attribute (`data-v-…`).
    elements: [
      ...document.querySelectorAll(
        '#pwn, [onerror], [onload], a[href^="javascript"], .lab :is(img, script, style, b, i, u)',
      ),
    ]
      .filter(each => !each.getAttributeNames().some(name => name.startsWith('data-v-')))
      .map(each => each.outerHTML.slice(0, 200)),
    ran: (window as unknown as { ran?: number }).ran ?? 0,
  }))

async function openLab() {
  const { context, browserErrors } = await deck.open()
  await context.addInitScript(() => {
    const counted = window as unknown as { ran: number; pwned: () => void }
    counted.ran = 0
    counted.pwned = () => {
      counted.ran++
    }
  })
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#etcd`)
  await page.locator('.custom-cluster').waitFor()
  return { page, context, browserErrors }
}

it(`shows or explains ${VALID_COUNT} valid and ${CORRUPTED_COUNT} corrupted links without throwing`, async () => {
  const { page, context, browserErrors } = await openLab()
  const stream = mutationStream(20_261_126)
  const valid = await openLinks(
    page,
    Array.from({ length: VALID_COUNT }, () => encodeLink(randomRun(stream))),
  )
  const damaged = await openLinks(
    page,
    Array.from({ length: CORRUPTED_COUNT }, () => corruptedLink(stream)),
  )
  expect(valid.filter(({ shown, message }) => !shown || message !== '')).toEqual([])
  for (const { shown, message } of damaged)
    if (!shown || message !== '')
      expect(message).toMatch(/^(?:Ce lien|Le scénario|Le journal|Scénario) [^\n]{5,400}\.$/)
  // The sample covers each outcome.
  expect(damaged.filter(({ message }) => /incomplet|format/.test(message)).length).toBeGreaterThan(CORRUPTED_COUNT / 4)
  expect(damaged.filter(({ message }) => /n’est pas valable/.test(message)).length).toBeGreaterThan(
    CORRUPTED_COUNT / 25,
  )
  expect(damaged.filter(({ message }) => message === '').length).toBeGreaterThan(CORRUPTED_COUNT / 20)
  expect(await findInjected(page)).toEqual({ elements: [], ran: 0 })
  await context.close()
  expect(browserErrors).toEqual([])
})

it(`shows the markup of ${MARKUP_COUNT} links as text in every panel`, async () => {
  const { page, context, browserErrors } = await openLab()
  const stream = mutationStream(7)
  const fragments = Array.from({ length: MARKUP_COUNT }, () => encodeLink(markupRun(stream), { whole: true }))
  for (const [i, fragment] of fragments.entries()) {
    const [{ shown, message }] = await openLinks(page, [fragment])
    expect({ shown, message }).toEqual({ shown: true, message: '' })
    expect(await findInjected(page)).toEqual({ elements: [], ran: 0 })
    // Only every twelfth link is also checked in each panel.
    if (i % 12 > 0) continue
    for (const panel of ['Journaux répliqués', 'Clients', 'Quorum', 'Console', 'Journal']) {
      await page.getByRole('button', { name: 'Plus de commandes' }).click()
      await page.locator('.more').getByRole('radio', { name: panel }).click()
      await page.locator('.stage-panel').waitFor()
      expect(await findInjected(page), panel).toEqual({ elements: [], ran: 0 })
    }
    await page.keyboard.press('/')
    await page.locator('.listing').waitFor()
    expect(await findInjected(page)).toEqual({ elements: [], ran: 0 })
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Comparer avec une variante' }).click()
    expect(await findInjected(page)).toEqual({ elements: [], ran: 0 })
    await page.getByRole('button', { name: 'Comparer avec une variante' }).click()
    // The scenario's title shows its markup as text.
    expect(await page.locator('h2').first().textContent()).toMatch(/[<{&]/)
  }
  await context.close()
  expect(browserErrors).toEqual([])
})
