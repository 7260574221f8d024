/** Finds the addresses by which each workload is reached from outside: its own, and those of its proxies. */
import type { Restriction } from '../model/restriction.ts'
import type { Link } from '../model/types.ts'
import { createAnnouncerFinder } from './network.ts'
import type { Inventory } from './services.ts'

/** What one Service publishes. */
interface Address {
  readonly announcer: Link
  readonly restrictions: readonly Restriction[]
}

/** Returns a function that gives what announces the addresses of the workload at a position, and their restrictions. */
export function createAddressFinder(inventory: Inventory, entries: ReadonlyMap<number, readonly Link[]>) {
  const { dump, servicesOf } = inventory
  const findAnnouncer = createAnnouncerFinder(inventory)
  const byService = new Map<string, Address | undefined>([...dump.Service.keys()].map(key => [key, findAnnouncer(key)]))
  const addressesAt = (position: number) => servicesOf(position).flatMap(key => byService.get(key) ?? [])
  const addressesOf = ({ backends }: Link) => backends.flatMap(addressesAt)

  return (position: number) => {
    const proxies = entries.get(position) ?? []
    const addresses = [...new Set([...addressesAt(position), ...proxies.flatMap(addressesOf)])]
    // With another way in, the loss of an address is only a doubt.
    const areAllKnown = proxies.every(link => link.isCertain && addressesOf(link).length > 0)
    const isOnlyWay = areAllKnown && addresses.length === 1 && addresses[0].announcer.isCertain
    const announcers = addresses.map(({ announcer }) => announcer)
    const restrictions = addresses.flatMap(each => each.restrictions)
    return {
      announcers: areAllKnown ? announcers : announcers.map(asUncertain),
      restrictions: isOnlyWay ? restrictions : restrictions.map(asUncertain),
    }
  }
}

const asUncertain = <T extends Link | Restriction>(fact: T): T => ({ ...fact, isCertain: false })
