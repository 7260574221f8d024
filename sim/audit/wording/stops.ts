/** Words what stops without a site: in a few words for the page's headline, and with names for the rest. */
import { plural } from '../../kernel/plural.ts'
import { groupBy } from '../model/group-by.ts'
import { isStopped } from '../model/outcomes.ts'
import type { ZoneReport } from '../model/types.ts'
import { qualifiedName } from '../model/workload-id.ts'
import { listStops } from './table.ts'
import { listText, shortListText } from './text.ts'

const MAX_CAUSES_NAMED = 3
const MAX_SITES_NAMED = 3
/** A longer name does not fit on one line of a phone's headline. */
const MAX_HEADLINE_NAME_LENGTH = 24

export const hasStop = (zone: ZoneReport) => zone.api === 'down' || zone.applications.some(isStopped)

/** The page's headline. @param fatal the sites without which something stops */
export function fatalSitesText(fatal: readonly ZoneReport[]): string {
  if (fatal.length === 1) return `Sans ${fatal[0].zone}, ${shortStoppedText(fatal[0])}.`
  if (fatal.length > MAX_SITES_NAMED) return `Il y a ${fatal.length} sites que vous ne pouvez pas perdre.`
  return `Vous ne pouvez perdre ${fatal.map(({ zone }) => `ni ${zone}`).join(fatal.length > 2 ? ', ' : ' ')}.`
}

/** What stops without each of these sites, unless `fatalSitesText` already names all of it. */
export function listStopSentences(fatal: readonly ZoneReport[]): string[] {
  if (fatal.length === 1 && shortStoppedText(fatal[0]) === stoppedText(fatal[0])) return []
  return [...groupBy(fatal, stoppedText)].map(([text, alike]) => {
    const sites = alike.map(({ zone }) => zone)
    return `Sans ${listText(sites, 'ou')} : ${text}.`
  })
}

export const platformText = (count: number) => plural(count, 'composant de plateforme', 'composants de plateforme')

/** The API and the services that applications need come first. The others are named, or counted if they are many. */
export function stoppedText(zone: ZoneReport): string | undefined {
  const { services, named, others } = listStops(zone)
  const count = services.length + named.length + others.length
  if (count === 0) return undefined
  const platformCount = others.filter(cell => cell.isPlatform).length
  const ownCount = others.length - platformCount
  const subjects = [
    ...services,
    ...named.map(qualifiedName),
    ...(ownCount > 0 ? [plural(ownCount, 'autre application', 'autres applications')] : []),
    ...(platformCount > 0 ? [platformText(platformCount)] : []),
  ]
  const origins = [...named, ...others].flatMap(({ origin }) => (origin ? origin.name : []))
  const causes = shortListText([...new Set(origins)], MAX_CAUSES_NAMED)
  const causeText = origins.length > 0 ? ` (dont ${origins.length} à cause de ${causes})` : ''
  return `${listText(subjects)} ${count > 1 ? 's’arrêtent' : 's’arrête'}${causeText}`
}

/** The verb follows the first subject, so that the site and what stops do not read as one list. */
function shortStoppedText(zone: ZoneReport): string {
  const { services, named, others } = listStops(zone)
  const rows = [...named, ...others]
  const isAlone = services.length === 0 && rows.length === 1
  if (isAlone && qualifiedName(rows[0]).length <= MAX_HEADLINE_NAME_LENGTH) return `${qualifiedName(rows[0])} s’arrête`
  const platformCount = rows.filter(cell => cell.isPlatform).length
  const ownCount = rows.length - platformCount
  const subjects = [
    ...services.slice(0, 1).map(text => ({ text, count: 1 })),
    { text: ownCount === 1 ? 'une application' : plural(ownCount, 'application', 'applications'), count: ownCount },
    { text: platformCount === 1 ? 'un composant de plateforme' : platformText(platformCount), count: platformCount },
  ].filter(({ count }) => count > 0)
  const [first, second] = [subjects[0], subjects.at(1)]
  const clause = `${first.text} ${first.count > 1 ? 's’arrêtent' : 's’arrête'}`
  if (second === undefined) return clause
  return `${clause}, ainsi ${second.count === 1 ? 'qu’' : 'que '}${second.text}`
}
