/** Finds what a pod calls before it is ready, in its probes, its start hooks and the scripts that it mounts. */
import { memoize } from 'es-toolkit/function'
import { CALLED_HOST, LOCAL_HOST, WAITING_COMMAND } from '../guesses/settings.ts'
import type { Dump, NamedService, PodSettings } from '../input/dump.ts'
import { withoutComments } from '../input/files.ts'
import type { Locator } from './absent-services.ts'
import { createResolver, findAddresses, indexPublicHosts } from './addresses.ts'
import type { Inventory } from './services.ts'

interface PodCommands {
  readonly namespace: string
  readonly environments: readonly Record<'startChecks' | 'healthChecks', readonly string[]>[]
  /** The command line of each container. That of an init container is not `isRunning`. */
  readonly commands: readonly { readonly value: string; readonly isRunning: boolean }[]
  readonly files: readonly { readonly name: string; readonly content: string }[]
}

const API_SERVICE = 'default/kubernetes'
/** Servers that have the same `setting` stand in for each other, so each call gets a number that no variable has. */
const FIRST_CALL = 1_000_000

export function createStartCallFinder(dump: Dump, locate: Locator) {
  const [resolve, publicHosts] = [createResolver(dump), indexPublicHosts(dump)]
  const addressesIn = memoize((command: string) => findAddresses('', command))
  const hostsCalledBy = memoize((command: string) => ` ${command}`.toLowerCase().match(CALLED_HOST) ?? [])

  function servicesCalledBy(commands: readonly string[], namespace: string): NamedService[] {
    return commands.flatMap(addressesIn).flatMap((named, i) => {
      const [address, setting] = [locate(named, namespace), FIRST_CALL + i]
      if (address) return { ...address, setting }
      return (publicHosts.get(named.host) ?? []).map(service => asDoubt({ service, isCertain: false, setting }))
    })
  }

  function goesOutside(command: string, namespace: string): boolean {
    // A bare word is a host if a Service has its name. One that does not resolve is an ExternalName.
    const shortNames = addressesIn(command).flatMap(({ host }) =>
      dump.Service.has(`${namespace}/${host}`) ? host : [],
    )
    return [...hostsCalledBy(command), ...shortNames].some(
      host => !LOCAL_HOST.test(host) && !resolve(host, namespace) && !publicHosts.has(host),
    )
  }

  return ({ namespace, environments, commands, files }: PodCommands) => {
    const healthChecks = environments.flatMap(each => each.healthChecks)
    const checks = [...environments.flatMap(each => each.startChecks), ...healthChecks]
    const waits = commands.filter(each => !each.isRunning || WAITING_COMMAND.test(each.value))
    const awaited = [...checks, ...waits.map(each => each.value)]
    const scripts = scriptsRunBy([...checks, ...commands.map(each => each.value)], files)
    return {
      // A script may skip a call.
      atStart: [...servicesCalledBy(checks, namespace), ...servicesCalledBy(scripts, namespace).map(asDoubt)],
      // These probes go on, and may take the surviving pods out of service too.
      whileRunning: servicesCalledBy([...healthChecks, ...scriptsRunBy(healthChecks, files)], namespace).map(asDoubt),
      goesOutside: [...awaited, ...scriptsRunBy(awaited, files)].some(command => goesOutside(command, namespace)),
    }
  }
}

/** Whether a new pod calls something that no pod of the dump serves, and whose site is therefore unknown. */
export function hasUnplacedCall({ callsOutsideAtStart, startServices }: PodSettings, { backends }: Inventory): boolean {
  const hasNoPod = (service: string) => service !== API_SERVICE && !backends.get(service)?.length
  return callsOutsideAtStart || startServices.some(({ service }) => hasNoPod(service))
}

const asDoubt = (service: NamedService): NamedService => ({ ...service, isCertain: false, isMentioned: true })

function scriptsRunBy(commands: readonly string[], files: PodCommands['files']): string[] {
  return files
    .filter(({ name, content }) => name.endsWith('.sh') || content.startsWith('#!'))
    .filter(({ name }) => commands.some(command => command.includes(name)))
    .map(({ content }) => withoutComments(content).join('\n'))
}
