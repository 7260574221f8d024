/** Tests the lab. Its URL fragment encodes a run: scenario, seed, user actions and time. */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { loadWorldOf } from '../../composables/run/runs.ts'
import { exportTrace } from '../../composables/share/sharing.ts'
import { SUPERSEDED } from './questions.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { digestOf } from '../../sim/run/digest.ts'
import { encodeLink, playedScenario, type SharedRun } from '../../sim/formats/link.ts'
import { cueInstant, frameAt, openRun } from '../../sim/run/run.ts'
import type { AnyWorld } from '../../sim/kernel/world.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { sampleForSuite } from '../../tests/support/amount.ts'
import { readLink } from '../../tests/support/links.ts'
import Timeline from '../panel/Timeline.vue'
import { WORLDS } from '../stage/worlds.ts'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER } from './custom-cluster.ts'
import Lab from './Lab.vue'

const etcd = await loadWorld('etcd')
const worlds = Object.fromEntries(
  await Promise.all(Object.keys(WORLDS).map(async (id): Promise<[string, AnyWorld]> => [id, await loadWorld(id)])),
)
const worldOf = (scenario: Scenario) => worlds[scenario.world]

/** Three etcd members and five cues: the link between sites A (m1, m2) and B (m3, the leader) is cut, then healed. */
const listed = scenarios.filter(({ id }) => !SUPERSEDED.includes(id))
const twoSitesCut = scenarios.find(s => s.id === 'two-sites-cut')!
const referenceRun = openRun(etcd, twoSitesCut)
/**
 * A link records a cue and its time, so that it can be shifted if another engine version reaches that cue later or
 * earlier.
 */
const anchor = { cue: 2, at: cueInstant(referenceRun, 2) }
const atThirdCue: SharedRun = {
  scenario: twoSitesCut,
  seed: twoSitesCut.seed,
  settings: {},
  log: [],
  at: anchor.at,
  cue: 2,
  anchor,
}
const withUserAction: SharedRun = {
  ...atThirdCue,
  at: atThirdCue.at + 5_000_000,
  log: [{ at: atThirdCue.at + 1_000, id: 'a', action: { type: 'crash', member: 'm1' } }],
}

/** A real link navigation. Other hashchange events are blocked, since happy-dom also fires one on `replaceState`. */
class LinkNavigationEvent extends Event {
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

let page: VueWrapper

beforeEach(async () => {
  vi.spyOn(window, 'matchMedia').mockImplementation(
    query =>
      ({
        matches: query.includes('reduce'),
        media: query,
        addEventListener() {},
        removeEventListener() {},
      }) as unknown as MediaQueryList,
  )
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

const fragment = () => location.hash.slice(1)
const runInUrl = () => {
  const link = readLink(fragment(), id => scenarios.find(s => s.id === id))
  if (!link.ok) throw new Error(link.error)
  return link.run
}
/** Hash of the state that the page should show, computed by simulating the URL's run without the UI. */
const expectedDigest = () => {
  const run = runInUrl()
  return digestOf(frameAt(openRun(worldOf(run.scenario), playedScenario(run), run.log), run.at))
}
const pageDigest = () => page.get('main').attributes('data-digest')
const button = (name: string) =>
  page.findAll('button').find(each => each.text() === name || each.attributes('aria-label') === name)!

async function settle(): Promise<void> {
  await flushPromises()
  await vi.dynamicImportSettled()
  await vi.waitFor(() => expect(page.find('.replaying').exists()).toBe(false), { timeout: 30_000, interval: 5 })
  await flushPromises()
}

async function open(hash = ''): Promise<void> {
  history.replaceState(null, '', `#${hash}`)
  page = mount(Lab, { attachTo: document.body })
  await settle()
}

async function followLink(hash: string): Promise<void> {
  history.replaceState(null, '', `#${hash}`)
  window.dispatchEvent(new LinkNavigationEvent())
  await settle()
}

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
  it('lists every scenario and opens it at its first cue', { timeout: 300_000 }, async () => {
    await open()
    expect(
      page
        .findAll('.gallery strong')
        .map(s => s.text())
        .toSorted(),
    ).toEqual(listed.map(s => s.title).toSorted())
    for (const scenario of sampleForSuite(listed, 4)) {
      await openCard(scenario.title)
      expect(page.get('h2').text()).toBe(scenario.title)
      expect(runInUrl()).toMatchObject({
        scenario: { id: scenario.id },
        at: cueInstant(openRun(worldOf(scenario), scenario), 0),
      })
      expect(pageDigest()).toBe(expectedDigest())
      await followLink('')
      expect(page.find('.gallery').exists()).toBe(true)
    }
  })

  it('searches titles, captions and questions', async () => {
    await open()
    await page.get('.gallery input').setValue('BRULE kafka')
    const found = page.findAll('.gallery a').map(a => a.get('strong').text())
    expect(found).toContain(scenarios.find(({ id }) => id === 'kafka-two-two')!.title)
    expect(found.length).toBeLessThan(8)
    expect(page.get('.gallery output').text()).toBe(`${found.length} histoires`)
    await page.get('.gallery input').setValue('zzz')
    expect([page.findAll('.gallery a').length, page.get('.gallery output').text()]).toEqual([0, 'aucune histoire'])
  })
})

describe('without a URL fragment', () => {
  it('shows the default cluster and its form, and leaves the URL unchanged until the user interacts', async () => {
    await open(encodeLink(atThirdCue))
    await followLink('')
    expect([page.get('h2').text(), page.find('form.custom-cluster').exists(), fragment()]).toEqual([
      'Banc libre',
      true,
      '',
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

describe('a link', () => {
  it.each([
    ['without user actions', atThirdCue],
    ['with a user action', withUserAction],
  ])('opens at the saved time and survives a reload (%s)', async (_, run) => {
    await open(encodeLink(run))
    expect(pageDigest()).toBe(digestOf(frameAt(openRun(etcd, twoSitesCut, run.log), run.at)))
    expect([pageDigest(), fragment()]).toEqual([expectedDigest(), encodeLink(run)])
    const before = pageDigest()
    page.unmount()
    await open(fragment())
    expect(pageDigest()).toBe(before)
  })

  it('shows a notice when damaged, and the lab stays usable', async () => {
    await open(encodeLink(atThirdCue).slice(0, -3))
    expect(page.get('.notice').text()).toBe('Ce lien est incomplet ou abîmé.')
    expect(page.find('.scene').exists()).toBe(true)
    await followLink(encodeLink(withUserAction))
    expect(page.find('.notice').exists()).toBe(false)
    expect(pageDigest()).toBe(expectedDigest())
  })

  it('starts from the beginning when only its scenario is valid', async () => {
    await open(encodeLink({ ...atThirdCue, cue: 77 }))
    expect(page.get('.notice').text()).toMatch(/il n’y a pas de repère 77/)
    expect(runInUrl()).toMatchObject({ scenario: { id: twoSitesCut.id }, at: cueInstant(referenceRun, 0) })
  })

  it('from another version of the engine opens, with a notice', async () => {
    await open(encodeLink(atThirdCue, { engine: 99 }))
    expect(page.get('.notice').text()).toMatch(/une autre version du simulateur \(99/)
    expect(pageDigest()).toBe(expectedDigest())
  })

  it('shows an error and clears the scene when its cue is unreachable under its seed', async () => {
    await open(encodeLink(atThirdCue))
    await followLink(encodeLink({ ...atThirdCue, seed: 1, at: 0, cue: 4 }))
    expect(page.get('[role=alert]').text()).toMatch(/^Scénario « two-sites-cut », étape \d+ : /)
    expect(page.find('.scene').exists()).toBe(false)
    await followLink(encodeLink(atThirdCue))
    expect(pageDigest()).toBe(expectedDigest())
  })

  it('opens with a notice when its scenario fails partway', async () => {
    // Found by following random links: under this seed the second leader is not the one that the scenario waits for.
    await open(encodeLink({ scenario: twoSitesCut, seed: 502_818_944, settings: {}, log: [], at: 1_605_229 }))
    expect(page.get('.notice').text()).toMatch(/^Scénario « two-sites-cut », étape \d+ : /)
    expect(page.find('.scene').exists()).toBe(true)
    expect(page.find('.timeline').exists()).toBe(true)
    expect(pageDigest()).toBe(expectedDigest())
    await button('Comparer avec une variante').trigger('click')
    await settle()
    expect(page.find('.comparison svg').exists()).toBe(true)
  })

  it('supersedes a link that is still loading', async () => {
    await open(encodeLink(atThirdCue))
    history.replaceState(null, '', `#${encodeLink(withUserAction)}`)
    window.dispatchEvent(new LinkNavigationEvent())
    await followLink(encodeLink({ ...atThirdCue, at: 0, cue: 0 }))
    expect(runInUrl()).toMatchObject({ log: [], at: cueInstant(referenceRun, 0) })
  })
})

describe('a link to a long and busy run', () => {
  const customScenario = customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, writesPerSecond: 50 }, 1)
  const waitForReplay = () => vi.waitFor(() => expect(page.find('.replaying').exists()).toBe(true), { interval: 1 })
  const busyRun: SharedRun = {
    scenario: customScenario,
    seed: 1,
    settings: {},
    at: 60_000_000,
    log: [{ at: 5_000_000, id: 'a', action: { type: 'crash', member: 'm2' } }],
  }
  const startOpening = async (run: SharedRun) => {
    history.replaceState(null, '', `#${encodeLink(run, { whole: true })}`)
    page = mount(Lab, { attachTo: document.body })
    await waitForReplay()
  }

  it('shows progress and leaves the URL unchanged while replaying', async () => {
    await startOpening(busyRun)
    const progressValues = new Set<number>()
    const initialFragment = fragment()
    while (page.find('.replaying').exists()) {
      progressValues.add(page.get<HTMLProgressElement>('.replaying progress').element.value)
      expect(fragment()).toBe(initialFragment)
      await new Promise(done => {
        setTimeout(done)
      })
    }
    expect(progressValues.size).toBeGreaterThan(2)
    expect([...progressValues]).toEqual([...progressValues].sort((a, b) => a - b))
    await settle()
    expect(runInUrl()).toMatchObject({ at: busyRun.at, log: [{ action: { type: 'crash', member: 'm2' } }] })
    expect(pageDigest()).toBe(expectedDigest())
  })

  it('can be cancelled, which shows the start of the scenario and a notice', async () => {
    await startOpening({ ...busyRun, seed: 2 })
    await page.get('.replaying button').trigger('click')
    await settle()
    expect(page.get('.notice').text()).toBe('Simulation interrompue\u00a0: voici le début de l’histoire.')
    expect(runInUrl()).toMatchObject({ at: 0, log: [] })
    expect(pageDigest()).toBe(expectedDigest())
    await button('Événement suivant').trigger('click')
    await settle()
    expect(runInUrl().at).toBeGreaterThan(0)
    // A cancelled seek changes nothing.
    const before = fragment()
    page.getComponent(Timeline).vm.$emit('seek', 59_000_000)
    await waitForReplay()
    await page.get('.replaying button').trigger('click')
    await settle()
    expect([page.get('.notice').text(), fragment()]).toEqual(['Simulation interrompue\u00a0: rien n’a changé.', before])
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
    await vi.waitFor(() => expect(page.find('#share-link').exists()).toBe(true))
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
    await vi.waitFor(() => expect(page.find('.scene').exists()).toBe(true))
    await settle()
    expect(page.get('.trace-drop [role=status]').text()).toContain('les événements sont les mêmes')
    expect(runInUrl().log).toMatchObject([{ action: { type: 'crash', member: 'm1' } }])
  })
})

describe('seeds', () => {
  it('« Autre tirage » picks the next seed under which the scenario completes', async () => {
    await open(encodeLink(atThirdCue))
    await button('Autre tirage').trigger('click')
    await vi.waitFor(() => expect(runInUrl().seed).not.toBe(twoSitesCut.seed), { timeout: 4_000 })
    const { seed } = runInUrl()
    expect(page.find('[role=alert]').exists()).toBe(false)
    for (let skippedSeed = twoSitesCut.seed + 1; skippedSeed < seed; skippedSeed++)
      expect(() => cueInstant(openRun(etcd, { ...twoSitesCut, seed: skippedSeed }), 4)).toThrow()
    expect(pageDigest()).toBe(expectedDigest())
  })

  it('accepts a valid seed and ignores invalid ones', async () => {
    await open()
    await page.get('.setup input').setValue('4294967295')
    await settle()
    expect(runInUrl().seed).toBe(4_294_967_295)
    for (const invalid of ['-1', '4294967296', '1.5']) await page.get('.setup input').setValue(invalid)
    await settle()
    expect(runInUrl().seed).toBe(4_294_967_295)
    expect(pageDigest()).toBe(expectedDigest())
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

it('offers the election rounds statistics only for Elasticsearch, and starts it on demand', async () => {
  const tasks: unknown[] = []
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      postMessage(task: unknown) {
        tasks.push(task)
      }
    },
  )
  await open(encodeLink(atThirdCue))
  expect(button('Tours d’élection')).toBeUndefined()
  const tiebreaker = scenarios.find(s => s.id === 'es-tiebreaker')!
  await followLink(encodeLink({ ...atThirdCue, scenario: tiebreaker, seed: tiebreaker.seed, at: 0, cue: 0 }))
  expect([tasks, page.find('.rounds').exists()]).toEqual([[], false])
  await button('Tours d’élection').trigger('click')
  await vi.waitFor(() => expect(page.find('.rounds progress').exists()).toBe(true), { timeout: 20_000 })
  expect(tasks).toMatchObject([{ kind: 'election-attempts', delaysMs: [5, 10, 20, 50], runs: 1_000 }])
  vi.unstubAllGlobals()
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
  await followLink('')
  expect(page.find('.comparison').exists()).toBe(false)
  await followLink(link)
  expect(summary()).toContain('Seule la variante')
  await page.get('.comparison select').setValue('pre-vote')
  expect(summary()).toContain('Aucun des deux')
  expect(page.get('.comparison summary').text()).toContain('Premier écart')
})

it.each(['postgres', 'worker'])('finds scenarios for « %s », which their captions need not contain', async word => {
  await open()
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
    await followLink('')
    expect(focusedLabel()).toBe('Ou rejouez une histoire')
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
  expect(page.get('.run-caption').text()).toBe('Rien ne s’est passé avant cet instant.')
  await vi.advanceTimersByTimeAsync(15_000)
  expect(page.get('.run-caption').text()).not.toContain('Rien ne s’est passé')
})

it('opens the console for the challenge that needs it', async () => {
  await open('defi-quorum')
  await settle()
  expect(page.find('.consoles input').exists()).toBe(true)
})

it('opens on the talk’s words and a legend, with the details one click away', async () => {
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
    return page.get('.stage-scene .outcome').text().match(/\d+/g)!.map(Number)
  }
  const [confirmed, onlyOnA] = await play('Saturer', 'Attendre')
  expect(onlyOnA).toBeLessThan(confirmed)
  const [, lost] = await play('Perdre le site A', 'Attendre', 'Attendre', 'Attendre', 'Forcer', 'Avancer')
  expect(lost).toBe(onlyOnA)
  expect(page.find('.lost-record').exists()).toBe(true)
})
