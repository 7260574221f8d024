/** Finds what stands between a proxy and the workloads that it publishes: the services that authenticate a request. */
import type { Gate } from '../input/dump.ts'
import { unknownFieldsOf } from '../input/known-fields.ts'
import { hasAllEndpoints } from '../input/locator.ts'
import { groupBy } from '../model/group-by.ts'
import type { Restriction } from '../model/restriction.ts'
import type { Link } from '../model/types.ts'
import { createCandidateFinder } from './absent-services.ts'
import { endpointsOf } from './routes.ts'
import type { Inventory } from './services.ts'

/** By position, what the routes of each workload call before they pass it a request, and their unknown fields. */
export function findGates(inventory: Inventory, entries: ReadonlyMap<number, readonly Link[]>) {
  const { dump, imported, backends } = inventory
  const candidatesOf = createCandidateFinder(inventory)
  const positionsOf = (service: string) => backends.get(service) ?? candidatesOf(service).flat()

  /** With several proxies, a route may go through another one. */
  function sharedGatesOf(position: number): Gate[] {
    const links = entries.get(position) ?? []
    const byLink = links.map(link => link.backends.flatMap(i => imported[i].settings.flatMap(each => each.sharedGates)))
    const isEverywhere = links.every((link, i) => link.isCertain && byLink[i].length > 0)
    return byLink.flat().map(gate => ({ ...gate, isCertain: gate.isCertain && isEverywhere }))
  }
  const routes = dump.gatedRoutes.flatMap(({ services, gates, skipsSharedGates }) =>
    services.flatMap(each =>
      positionsOf(each).map(position => ({
        position,
        gates: [...gates, ...(skipsSharedGates ? [] : sharedGatesOf(position))],
        isKnown: backends.has(each),
      })),
    ),
  )
  const linksOf = (position: number, own: typeof routes): Link[] =>
    own
      .flatMap(({ gates }) => gates)
      .filter(({ service }) => service !== '' && !positionsOf(service).includes(position))
      .map(({ service, isCertain, mayBeAlias, absentNamespace }) => ({
        mayBeAlias,
        absentNamespace,
        backends: positionsOf(service),
        endpoints: [endpointsOf(inventory, service, positionsOf(service))],
        lacksService: !backends.has(service) && !hasAllEndpoints(dump),
        // A route without that gate still leads to the workload.
        isCertain:
          isCertain &&
          backends.has(service) &&
          own.some(({ isKnown }) => isKnown) &&
          own.every(({ gates }) => gates.some(gate => gate.service === service)),
      }))
  const byPosition = groupBy(routes, route => route.position)
  const unreadServices = [...backends.keys()].filter(key => unknownFieldsOf(dump, 'Service', key).length > 0)
  const unknownFieldsAt = (position: number) => [
    ...(byPosition.get(position) ?? []).flatMap(({ gates }) => gates.flatMap(gate => gate.unknownField ?? [])),
    ...unreadServices.flatMap(key =>
      positionsOf(key).includes(position) ? unknownFieldsOf(dump, 'Service', key) : [],
    ),
  ]
  const restrictionsAt = (position: number) =>
    unknownFieldsAt(position).map((field): Restriction => ({ kind: 'unknown-field', sources: [field] }))
  return { gates: new Map([...byPosition].map(([i, own]) => [i, linksOf(i, own)])), restrictionsAt }
}
