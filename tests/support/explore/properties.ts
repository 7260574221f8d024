/** The properties that mean the same in every world. */
import { verdictText } from '../../../components/player/verdict-text.ts'
import { cutLinksOf, darkSitesOf, describedCutLinksOf, type Picture } from './picture.ts'
import type { Action, Moment, Property } from './types.ts'

const RESULTS = '.outcome, .faces, .consequence, .loss'

/** @param isServed whether every client is served; null at a moment that does not tell */
export function serviceReturns<V, E>(
  isServed: (now: Moment<V, E>, past: readonly Moment<V, E>[]) => boolean | null,
): Property<V, E> {
  return (now, past) =>
    now.isRepaired &&
    now.stage !== 'changing' &&
    isServed(now, past) === false &&
    !now.verdict.isSplit &&
    !now.hasRepair() &&
    `all is repaired, the service is not back, and ${bannerOf(now)} advises no repair`
}

/** Reads the colours of the drawing, so it shares no rule with the verdicts. */
export function bannerAgreesWithColours(now: Pick<Moment, 'verdict' | 'picture'>): string | null {
  const contradiction = now.picture && contradictionOf(now.verdict, now.picture)
  return contradiction ? `${bannerOf(now)} above ${contradiction}` : null
}

export const bannerOf = ({ verdict }: Pick<Moment, 'verdict'>) => `“${verdictText(verdict)}”`

function contradictionOf({ tone, headline }: Moment['verdict'], { scene }: Picture): string | false {
  if (tone !== 'good')
    return tone === 'bad' && !/var\(--(?:bad|warning|lost)/.test(scene.innerHTML) && 'a healthy scene'
  if (headline === 'Tout va bien' && scene.querySelector('.site.off, .link.cut, .link.full'))
    return 'a lost site or a broken link'
  const red = [...scene.querySelectorAll(RESULTS)].find(result => result.outerHTML.includes('var(--bad'))
  return red !== undefined && `the red result “${red.textContent.trim()}”`
}

/** The last thing that the visitor did to each site and link shows in the drawing and in its description. */
export const actionsAreDrawn: Property = ({ log, picture }) => {
  if (!picture) return null
  const darkSites = darkSitesOf(picture)
  const [drawnCuts, describedCuts] = [cutLinksOf, describedCutLinksOf].map(of => of(picture).map(inEitherDirection))
  for (const [part, { type, from, to }] of new Map(log.map(({ action }) => [partOf(action), action]))) {
    if (type === 'lose-site' && !darkSites.includes(part)) return `${part} is lost, and not drawn dark`
    if (type !== 'cut' && type !== 'heal') continue
    if (describedCuts.includes(part) !== (type === 'cut')) return `after “${type}”, the description of ${part} is wrong`
    // A dark site's roof says that it is lost, and nothing else.
    if (drawnCuts.includes(part) !== (type === 'cut') && !darkSites.includes(String(from === 'Clients' ? to : from)))
      return `after “${type}”, the drawing of ${part} is wrong`
  }
  return null
}

const partOf = ({ site, from, to }: Action) => String(site ?? inEitherDirection(`${from}–${to}`))
const inEitherDirection = (link: string) => link.split('–').sort().join('–')

/** The number just before `words` in a text, or null. */
export function numberBefore(words: string, text: string): number | null {
  const digits = new RegExp(`(\\d+(?:\\s\\d{3})*)\\s${words}`).exec(text)?.[1]
  return digits === undefined ? null : Number(digits.replaceAll(/\s/g, ''))
}
