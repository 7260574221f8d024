/** Words what stops without a site. */
import { plural } from '../../kernel/plural.ts'
import type { ZoneReport } from '../model/types.ts'
import { qualifiedName } from '../model/workload-id.ts'
import { listStops } from './table.ts'
import { listText, shortListText } from './text.ts'

const MAX_CAUSES_NAMED = 3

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
