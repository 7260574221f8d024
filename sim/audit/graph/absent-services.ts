/** Finds the applications to which a Service that the dump lacks may lead. */
import { listOrphanEndpoints, stemsOf } from '../input/locator.ts'
import type { Pod } from '../input/objects.ts'
import { groupBy } from '../model/group-by.ts'
import { isDataStore } from '../products/traits.ts'
import type { ImportedWorkload, Inventory } from './services.ts'

/** The workloads that Endpoints list, by the Service that the dump lacks. */
export function indexOrphanEndpoints({ dump, imported, where }: Inventory): Map<string, number[]> {
  const ownersOf = (pods: readonly Pod[]) => where((_, i) => imported[i].pods.some(pod => pods.includes(pod)))
  return new Map([...listOrphanEndpoints(dump)].map(([service, pods]) => [service, ownersOf(pods)]))
}

/** Returns a function that lists the members of each application to which a Service that the dump lacks may lead. */
export function createCandidateFinder(inventory: Inventory) {
  const { dump, imported, workloads, exposed, membersOf } = inventory
  const listed = indexOrphanEndpoints(inventory)
  const applications = inventory.applications.filter(([first]) => workloads[first].kind !== 'Job')
  const namesOf = ({ workload: { namespace, name, application }, controller }: ImportedWorkload) =>
    [name, application?.name, controller?.spec.serviceName].flatMap(each => (each ? `${namespace}/${each}` : []))
  const byName = new Map(
    applications.flatMap(members => members.flatMap(i => namesOf(imported[i])).map(name => [name, members])),
  )
  // A store often has several Services.
  const orphans = groupBy(
    applications.filter(
      ([first]) => !exposed.has(first) || workloads[first].isStateful || isDataStore(workloads[first]),
    ),
    ([first]) => workloads[first].namespace,
  )
  return (service: string): number[][] => {
    if (dump.Service.has(service)) return []
    if (listed.has(service)) return listed.get(service)!.map(membersOf)
    if (service === '*') return [...orphans.values()].flat()
    const namesakes = stemsOf(service.replace('/*', '')).flatMap(stem => (byName.has(stem) ? [byName.get(stem)!] : []))
    return namesakes.length > 0 ? namesakes : (orphans.get(service.split('/')[0]) ?? [])
  }
}
