/** Tests the lab's gallery, controls and challenges. */
import { flushPromises } from '@vue/test-utils'
import { describe, expect, it, vi } from 'vitest'
import { exportTrace } from '../share/sharing.ts'
import { BENCH_FRAGMENT, STORIES_FRAGMENT } from './fragment.ts'
import { useWonChallenges } from './won-challenges.ts'
import { FEATURED } from './stories.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { encodeLink } from '../../sim/formats/link.ts'
import { cueInstant, openRun } from '../../sim/run/run.ts'
import { sampleForSuite } from '../../tests/support/amount.ts'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import { mockMediaQueries } from '../../tests/support/media-queries.ts'
import { stating } from '../../tests/support/stating.ts'
import Timeline from '../player/controls/Timeline.vue'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER } from './custom-cluster.ts'
import {
  atThirdCue,
  button,
  expectedDigest,
  followLink,
  fragment,
  open,
  page,
  pageDigest,
  referenceRun,
  runInUrl,
  settle,
  twoSitesCut,
  withUserAction,
  worldOf,
} from '../../tests/support/lab.ts'
import { waitFor } from '../../tests/support/wait-for.ts'

/** Follows a card of the gallery. */
const openCard = (title: string) =>
  followLink(
    page
      .findAll('.gallery a')
      .find(a => a.text().startsWith(title))!
      .attributes('href')!
      .split('#')[1],
  )

describe('the gallery', () => {
  it('shows a few scenarios, finds every other, and opens it at its first cue', async () => {
    await open(STORIES_FRAGMENT)
    expect(page.findAll('.gallery a')).toHaveLength(scenarios.filter(({ id }) => FEATURED.includes(id)).length)
    for (const scenario of sampleForSuite(scenarios, 4)) {
      await page.get('.gallery input').setValue(scenario.title)
      await openCard(scenario.title)
      expect(page.get('h2').text()).toBe(scenario.title)
      expect(runInUrl()).toMatchObject({
        scenario: { id: scenario.id },
        at: cueInstant(openRun(worldOf(scenario), scenario), 0),
      })
      expect(pageDigest()).toBe(expectedDigest())
      await followLink(STORIES_FRAGMENT)
      expect(page.find('.gallery').exists()).toBe(true)
    }
  })

  it('searches titles and captions', async () => {
    await open(STORIES_FRAGMENT)
    await page.get('.gallery input').setValue('BRULE kafka')
    const found = page.findAll('.gallery a').map(a => a.get('strong').text())
    expect(found).toContain(scenarios.find(({ id }) => id === 'kafka-two-two')!.title)
    expect(found.length).toBeLessThan(8)
    expect(page.get('.gallery output').text()).toBe(`${found.length} histoires`)
    await page.get('.gallery input').setValue('zzz')
    expect([page.findAll('.gallery a').length, page.get('.gallery output').text()]).toEqual([0, 'aucune histoire'])
  })
})

describe('the etcd bench', () => {
  it('shows the default cluster and its form, and leaves the URL unchanged until the user interacts', async () => {
    await open(encodeLink(atThirdCue))
    await followLink(BENCH_FRAGMENT)
    expect([page.get('h2').text(), page.find('form.custom-cluster').exists(), fragment()]).toEqual([
      'Banc libre',
      true,
      BENCH_FRAGMENT,
    ])
    expect(page.get('.verdict-line').text()).toMatch(/^✓\s*Tout va bien\s: m\d est leader\.$/)
    await button('Événement suivant').trigger('click')
    await settle()
    expect(runInUrl()).toMatchObject({ scenario: { id: 'banc-libre' }, log: [] })
    expect(pageDigest()).toBe(expectedDigest())
  })

  it('Enter and Space toggle playback unless a control has focus', async () => {
    await open()
    const press = (key: string, on: Element = document.body) =>
      on.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
    for (const key of ['Enter', ' ']) {
      press(key)
      await settle()
      expect(button('Mettre en pause'), key).toBeDefined()
      press(key)
      await settle()
      expect(button('Lire la suite'), key).toBeDefined()
    }
    press('Enter', page.get('.setup input').element)
    await settle()
    expect(button('Lire la suite')).toBeDefined()
  })
})

describe('playback controls', () => {
  it('step through the cues and their captions', async () => {
    await open(encodeLink({ ...atThirdCue, at: cueInstant(referenceRun, 0), cue: 0 }))
    for (let cue = 1; cue < 5; cue++) {
      await button('Repère suivant').trigger('click')
      expect(runInUrl()).toMatchObject({ cue, at: cueInstant(referenceRun, cue) })
      expect(page.get('.run-caption').text()).toContain(
        twoSitesCut.story.flatMap(s => ('cue' in s ? [s.cue] : []))[cue],
      )
    }
    expect(button('Repère suivant').attributes('disabled')).toBeDefined()
    await button('Repère précédent').trigger('click')
    expect(runInUrl().cue).toBe(3)
  })

  it('list actions on « / », record the chosen one in the URL, and undo it', async () => {
    await open(encodeLink(atThirdCue))
    window.dispatchEvent(new KeyboardEvent('keydown', { key: '/' }))
    await settle()
    const stop = page
      .findAll('.listing button, .listing [role=option]')
      .find(each => each.text().includes('Arrêter m1'))!
    await stop.trigger('click')
    await settle()
    expect(runInUrl().log).toMatchObject([{ action: { type: 'crash', member: 'm1' } }])
    expect(pageDigest()).toBe(expectedDigest())
    await page
      .findAll('.run-caption button')
      .find(each => each.text().startsWith('Annuler'))!
      .trigger('click')
    expect(runInUrl().log).toEqual([])
  })

  it('ignore « / » typed in an input', async () => {
    await open(encodeLink(atThirdCue))
    page.get('.setup input').element.dispatchEvent(new KeyboardEvent('keydown', { key: '/', bubbles: true }))
    await settle()
    expect(page.find('.listing').exists()).toBe(false)
  })

  it('share a link to the displayed run', async () => {
    await open(encodeLink(withUserAction))
    await button('Partager…').trigger('click')
    await settle()
    await waitFor(() => expect(page.find('#share-link').exists()).toBe(true))
    expect(page.get<HTMLInputElement>('#share-link').element.value).toBe(
      `${location.origin}/labo#${encodeLink(withUserAction)}`,
    )
  })

  it('replay a dropped trace file', async () => {
    await open()
    const file = new File([await exportTrace(withUserAction)], 'x.json')
    window.dispatchEvent(
      Object.assign(new Event('drop', { cancelable: true }), { dataTransfer: { types: ['Files'], files: [file] } }),
    )
    await waitFor(() => expect(page.find('.scene').exists()).toBe(true))
    await settle()
    expect(page.get('.trace-drop [role=status]').text()).toContain('les événements sont les mêmes')
    expect(runInUrl().log).toMatchObject([{ action: { type: 'crash', member: 'm1' } }])
  })
})

it('builds and plays a custom cluster, and encodes it in the URL', async () => {
  await open()
  await page.get('input[name=sites]:not(:checked)').trigger('change')
  await button('Un membre de plus sur A').trigger('click')
  button('Construire ce cluster').element.focus()
  await page.get('form.custom-cluster').trigger('submit')
  await settle()
  expect(document.activeElement).toBe(button('Construire ce cluster').element)
  await button('Mettre en pause').trigger('click')
  expect((runInUrl().scenario.description as { members: unknown[] }).members).toHaveLength(4)
  expect(pageDigest()).toBe(expectedDigest())
})

it('the comparison says which side survives, and its link reopens it', async () => {
  await open()
  await button('Comparer avec une variante').trigger('click')
  await settle()
  const summary = () => page.get('.comparison .summary').text()
  expect(summary()).toContain('les deux s’en sortent')
  await button('Perdre le site A').trigger('click')
  await settle()
  const link = fragment()
  await followLink(BENCH_FRAGMENT)
  expect(page.find('.comparison').exists()).toBe(false)
  await followLink(link)
  expect(summary()).toContain('Seule la variante')
  await page.get('.comparison select').setValue('pre-vote')
  expect(summary()).toContain('Aucun des deux')
  expect(page.get('.comparison summary').text()).toContain('Premier écart')
})

it.each(['postgres', 'worker'])('finds scenarios for « %s », which their captions need not contain', async word => {
  await open(STORIES_FRAGMENT)
  await page.get('.gallery input').setValue(word)
  expect(page.get('.gallery ul').text()).toContain(scenarios.find(s => s.id === 'mono-cp-lost')!.title)
  expect(page.get('.gallery ul').text()).not.toContain(twoSitesCut.title)
})

describe('keyboard focus', () => {
  const focusedLabel = () => document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.textContent

  it('moves to the title of an opened scenario, and to the gallery on return', async () => {
    await open()
    await followLink(encodeLink(atThirdCue))
    expect([focusedLabel(), document.title]).toEqual([
      twoSitesCut.title,
      expect.stringContaining(`${twoSitesCut.title} · Labo`),
    ])
    await followLink(STORIES_FRAGMENT)
    expect(focusedLabel()).toBe('Histoires')
  })

  it('returns to the opener when a popup closes', async () => {
    await open(encodeLink(atThirdCue))
    for (const name of ['Plus de commandes', 'Toutes les actions /']) {
      button(name).element.focus()
      await button(name).trigger('click')
      await settle()
    }
    expect(page.find('.listing').exists()).toBe(true)
    await page.get('.listing input').trigger('keydown', { key: 'Escape' })
    await settle()
    expect([page.find('.listing').exists(), focusedLabel()]).toEqual([false, 'Plus de commandes'])
  })
})

it('a refusal message temporarily replaces the caption', async () => {
  await open(encodeLink(atThirdCue))
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  page.getComponent(Timeline).vm.$emit('seek', 0)
  await button('Événement précédent').trigger('click')
  expect(page.get('.run-caption').text()).toEqual(stating('rien', 'avant'))
  await vi.advanceTimersByTimeAsync(15_000)
  expect(page.get('.run-caption').text()).not.toEqual(stating('rien', 'avant', '…'))
})

it('explains why an early member addition is refused and when to retry', async () => {
  const scenario = customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, writesPerSecond: 0, hasSpares: true }, 1)
  await open(encodeLink({ scenario, seed: 1, settings: {}, log: [], at: 2_000_000 }, { whole: true }))
  window.dispatchEvent(new KeyboardEvent('keydown', { key: '/' }))
  await settle()
  await page
    .findAll('.listing [role=option]')
    .find(each => each.text().includes('Ajouter m4 au cluster'))!
    .trigger('click')
  const message = () => page.get('.run-caption').text()
  for (let steps = 0; steps < 20 && !message().includes('unhealthy cluster'); steps++) {
    await button('Événement suivant').trigger('click')
    await flushPromises()
  }
  const [retrySeconds] = /5,\d/.exec(message())!
  expect(message()).toEqual(
    stating('etcd refuse', 'm4', 'unhealthy cluster', '5 s', 'réessayez', `${retrySeconds} s`, '…'),
  )
})

it('opens the console for the challenge that needs it', async () => {
  await open('defi-quorum')
  await settle()
  expect(page.find('.consoles input').exists()).toBe(true)
})

it('opens on the talk’s words and a legend, with the details one click away', async () => {
  mockMediaQueries(query => query.includes('reduce') || query === BREAKPOINTS.large)
  await open()
  const sceneText = () => page.get('.stage-scene').text()
  expect(sceneText()).toMatch(/image: v\d/)
  expect([/mandat/.test(sceneText()), page.get('.stage-panel h3').text()]).toEqual([false, 'Légende'])
  await page.get('.detail-toggle input').setValue(true)
  expect([/mandat/.test(sceneText()), page.find('.journal').exists()]).toEqual([true, true])
})

it.each([
  ['ecritures', ['Perdre le site A', 'Arrêter m5']],
  ['statefulset', ['Poser le taint']],
  ['kafka', ['Saturer', 'Attendre', 'Perdre le site A', 'Attendre', 'Forcer']],
])('the challenge %s is won with the buttons of its card, after a countdown', async (name, labels) => {
  await open(`defi-${name}`)
  for (const label of [...labels, 'Avancer']) {
    expect(page.find('.challenge [role=timer]').exists(), label).toBe(label === 'Avancer')
    await page
      .findAll('.challenge button')
      .find(each => each.text().startsWith(label))!
      .trigger('click')
    await settle()
  }
  expect(page.get('.challenge').classes()).toContain('won')
})

describe('a link to a challenge that was won', () => {
  const isTicked = () => useWonChallenges().value.length > 0
  const WINS: Record<string, () => Promise<void>> = {
    async statefulset() {
      for (const label of ['Poser le taint', 'Avancer']) {
        await page
          .findAll('.challenge button')
          .find(each => each.text().startsWith(label))!
          .trigger('click')
        await settle()
      }
    },
    async placement() {
      for (const [member, site] of [
        ['m3', 'B'],
        ['m4', 'C'],
      ]) {
        await page.get(`select[aria-label="Site de ${member}"]`).setValue(site)
        await settle()
      }
    },
  }

  it.each(Object.keys(WINS))('is a replay, and the visitor’s own win counts: %s', async name => {
    await open(`defi-${name}`)
    await WINS[name]()
    const link = fragment()
    page.unmount()
    useWonChallenges().value = []
    await open(link)
    expect([page.get('.challenge strong').text(), isTicked()]).toEqual([expect.stringContaining('rejoue'), false])
    await button('Recommencer').trigger('click')
    await settle()
    await WINS[name]()
    expect([page.get('.challenge strong').text(), isTicked()]).toEqual([expect.stringContaining('Gagné'), true])
  })
})

it('sends to the bench’s own console, not to another story, once a site is off for good', async () => {
  await open()
  await page.get('.stage-scene [aria-label^="Site A"]').trigger('click')
  await button('Perdre le site A').trigger('click')
  await settle()
  await page.get('.recovery-offer button').trigger('click')
  await waitFor(() => expect(page.get('.verdict-line').text()).toMatch(/survivant.*console.*help/))
  await settle()
  expect(page.find('.verdict-line a').exists()).toBe(false)
})

it('draws both leaders of the challenge with a crown, although one is frozen', async () => {
  await open('defi-leaders')
  const leader = page.get('.member.leader .name').text()
  for (const label of [`Figer ${leader}`, 'Avancer']) {
    await button(label).trigger('click')
    await settle()
  }
  expect(page.findAll('.stage-scene .crown')).toHaveLength(2)
})

it('the Kafka challenge loses the confirmed orders that it said were on A alone, and draws them', async () => {
  await open('defi-kafka')
  async function play(...labels: string[]): Promise<number[]> {
    for (const label of labels) {
      await page
        .findAll('.challenge button')
        .find(each => each.text().startsWith(label))!
        .trigger('click')
      await settle()
    }
    return page.findAll('.stage-scene .outcome').flatMap(outcome => outcome.text().match(/\d+/g)!.map(Number))
  }
  const [onlyOnA] = await play('Saturer', 'Attendre')
  const confirmed = Number(/(\d+)\sacquittés/.exec(page.get('.stage-scene .client').attributes('aria-label')!)![1])
  expect(onlyOnA).toBeLessThan(confirmed)
  const [lost] = await play('Perdre le site A', 'Attendre', 'Attendre', 'Attendre', 'Forcer', 'Avancer')
  expect(lost).toBe(onlyOnA)
  expect(page.find('.lost-record').exists()).toBe(true)
})
