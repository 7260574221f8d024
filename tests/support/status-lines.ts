/**
 * Plays a run as a figure of the article does, and compares the line under it with the drawing above. The drawing is
 * read from its markup, so these rules share nothing with the verdicts.
 */
import { statusLineOf } from '../../components/article/figures/status-line.ts'
import { loadRenderer } from '../../components/player/worlds.ts'
import { withChoice } from '../../sim/run/choices.ts'
import { cueInstant, frameAt, openRun, recordTo, type Run } from '../../sim/run/run.ts'
import { cuesOf, type Scenario } from '../../sim/run/scenario.ts'
import { fittedTempoBetween } from '../../sim/run/fitted-tempo.ts'
import { playbackLengthMs, virtualTimeAt } from '../../sim/run/tempo.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { drawPicture, textsOf, type Picture } from './explore/picture.ts'
import { bannerAgreesWithColours } from './explore/properties.ts'

const TRANSITION_MS = 5_000

const shows = (pattern: RegExp) => (picture: Picture) => textsOf(picture, 'text').some(text => pattern.test(text))
const hasFace = (tone: string) => (picture: Picture) =>
  [...picture.scene.querySelectorAll('.faces')].some(faces => faces.innerHTML.includes(`var(--${tone})`))
/** Kafka's faces are then past orders: green for those that have survived, beside the lost ones. */
const countsLostOrders = ({ scene }: Picture) => scene.querySelector('.lost-record') !== null
const labelOf = ({ scene }: Picture, name: string) =>
  scene.querySelector(`[aria-label^="${name},"]`)?.getAttribute('aria-label') ?? ''

/** What a line may claim, and what in a drawing contradicts it. */
const CLAIMS: [claim: RegExp, isContradicted: (picture: Picture, subject: string) => boolean][] = [
  [/tout (?:va bien|est servi|répond)|» répond(?! à tous)/i, hasFace('bad')],
  [/» ne répond plus|^Personne n’écrit/, picture => hasFace('good')(picture) && !countsLostOrders(picture)],
  [/» ne répond qu’à/, picture => picture.scene.querySelector('.faces') !== null && !hasFace('bad')(picture)],
  [
    /l’API (?:répond|aussi)|^Tout va bien/i,
    shows(/API (?:arrêtée|injoignable|(?:est )?en attente|: (?:muette|aucun|load))/),
  ],
  [/l’API ne répond pas|personne ne décide/i, shows(/API (?:: )?répond/)],
  [/^(\S+) est (?:leader|master)/, (picture, name) => !/leader|master/.test(labelOf(picture, name))],
]

export function contradictedClaimOf(line: string, picture: Picture): string | undefined {
  const plainLine = line.replaceAll(/\s/g, ' ')
  const broken = CLAIMS.find(([claim, isContradicted]) => {
    const match = claim.exec(plainLine)
    return match !== null && isContradicted(picture, match[1])
  })
  return broken?.[0].exec(plainLine)![0]
}

/** The times of the frames that a reader sees between two times of a run. */
function shownTimes(run: Run, from: number, to: number, frameMs: number): number[] {
  recordTo(run, to)
  const tempo = fittedTempoBetween(run, from, to, TRANSITION_MS)
  const length = Math.ceil(playbackLengthMs(tempo) / frameMs)
  return [...new Set([...Array.from({ length }, (_, i) => virtualTimeAt(tempo, i * frameMs)), to])]
}

/** Drawing takes most of the time, so views that differ only by their clocks and counters are drawn once. */
const outlineOf = (view: unknown) =>
  JSON.stringify(view, (_, value: unknown) => (typeof value === 'number' ? Math.sign(value) : value))

/** Over the story and every choice. @param frameMs playback time between two checked frames */
export async function findFalseLines(scenario: Scenario, frameMs: number): Promise<string[]> {
  const [world, renderer] = [await loadWorld(scenario.world), await loadRenderer(scenario.world)]
  const found = new Set<string>()
  const drawnStates = new Set<string>()
  for (const played of new Set([scenario, ...(scenario.choices ?? []).map(({ name }) => withChoice(scenario, name))])) {
    const run = openRun(world, played)
    const cues = cuesOf(played).map((_, cue) => cueInstant(run, cue))
    for (const at of cues.slice(1).flatMap((to, i) => shownTimes(run, cues[i], to, frameMs))) {
      const { view } = frameAt(run, at)
      const verdict = renderer.verdictOf(view, at)
      const line = statusLineOf(verdict)
      const state = line + outlineOf(view)
      if (drawnStates.has(state)) continue
      drawnStates.add(state)
      const picture = await drawPicture(renderer, view, at)
      const claim = contradictedClaimOf(line, picture)
      const fault = claim
        ? `“${line}”: the drawing contradicts “${claim}”`
        : bannerAgreesWithColours({ verdict, picture })
      if (fault) found.add(`${scenario.id}: ${fault}`)
    }
  }
  return [...found]
}

/** A figure that waits for the reader to break it rests at its first cue. */
export async function startsHealthy(scenario: Scenario): Promise<boolean> {
  const [world, renderer] = [await loadWorld(scenario.world), await loadRenderer(scenario.world)]
  const run = openRun(world, scenario)
  const start = cueInstant(run, 0)
  return renderer.verdictOf(frameAt(run, start).view, start).tone === 'good'
}
