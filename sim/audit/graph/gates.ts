/** Finds what stands between a proxy and the workloads that it publishes: the services that authenticate a request. */
import type { Gate } from '../input/dump.ts'
import { unknownFieldsOf } from '../input/known-fields.ts'
import { hasAllEndpoints } from '../input/locator.ts'
import { groupBy } from '../model/group-by.ts'
import type { Restriction } from '../model/restriction.ts'
import type { Link } from '../model/types.ts'
import { isDataStore } from '../products/traits.ts'
import { createCandidateFinder, indexOrphanEndpoints } from './absent-services.ts'
import { endpointsOf } from './routes.ts'
import type { Inventory } from './services.ts'

/** By position, what the routes of each workload call before they pass it a request, and what is unknown of them. */
export function findGates(inventory: Inventory, entries: ReadonlyMap<number, readonly Link[]>) {
  const { dump, imported, workloads, backends } = inventory
  const candidatesOf = createCandidateFinder(inventory)
  const orphans = indexOrphanEndpoints(inventory)
  const positionsOf = (service: string) => backends.get(service) ?? candidatesOf(service).flat()

  /** With several proxies, a route may go through another one. */
  function sharedGatesOf(position: number): Gate[] {
    const links = entries.get(position) ?? []
    const byLink = links.map(link => link.backends.flatMap(i => imported[i].settings.flatMap(each => each.sharedGates)))
    const isEverywhere = links.every((link, i) => link.isCertain && byLink[i].length > 0)
    return byLink.flat().map(gate => ({ ...gate, isCertain: gate.isCertain && isEverywhere }))
  }
  const routes = dump.gatedRoutes.flatMap(({ services, gates, skipsSharedGates, absentBackend }) =>
    services.flatMap(each =>
      positionsOf(each).map(position => ({
        position,
        gates: [...gates, ...(skipsSharedGates ? [] : sharedGatesOf(position))],
        isKnown: backends.has(each),
        absentBackend,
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
        lacksService: !backends.has(service) && (!hasAllEndpoints(dump) || orphans.has(service)),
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
  function absentObjectsAt(position: number): string[] {
    const own = byPosition.get(position) ?? []
    const mayBeBackend = workloads[position].role === 'application' && !isDataStore(workloads[position])
    return [
      ...own.flatMap(({ gates }) => gates.flatMap(gate => gate.absentObject ?? [])),
      ...(mayBeBackend ? own.flatMap(route => route.absentBackend ?? []) : []),
      ...[...orphans].flatMap(([key, listed]) => (listed.includes(position) ? `Service ${key}` : [])),
    ]
  }
  const restrictionsAt = (position: number): Restriction[] => [
    ...unknownFieldsAt(position).map(field => ({ kind: 'unknown-field', sources: [field] }) as const),
    ...absentObjectsAt(position).map(name => ({ kind: 'absent-object', sources: [name] }) as const),
  ]
  return { gates: new Map([...byPosition].map(([i, own]) => [i, linksOf(i, own)])), restrictionsAt }
}
