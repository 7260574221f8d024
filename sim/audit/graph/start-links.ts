/** Finds what a new pod needs in order to start, beyond its init containers: registries and CSI drivers. */
import { ATTACHER_CONTAINER, GENERIC_DRIVER_WORD, SECRET_DRIVER, SECRET_STORE } from '../guesses/names.ts'
import type { Dump, StartService } from '../input/dump.ts'
import { containersOf, type RawSpec } from '../input/pod-spec.ts'
import type { Link } from '../types.ts'
import { keyOf } from '../workload-id.ts'
import type { Locator } from './absent-services.ts'
import type { Inventory } from './services.ts'

/** The first part of an image's name is a registry if it has a dot or a port. */
const REGISTRY_PATTERN = /^(?=[^/]*[.:])([^/:]+)(?::(\d+))?\//
const LOOPBACK_HOSTS = ['localhost', '127.0.0.1']
const FIRST_NODE_PORT = 30_000

/** Returns a function that finds the Services of the cluster from which a pod's images come. */
export function createRegistryFinder(dump: Dump, { locate, publishedAt }: Locator) {
  const nodePorts = new Map(
    [...dump.Service].flatMap(([key, { spec }]) => spec.ports.map(({ nodePort }) => [nodePort, key] as const)),
  )
  // A port of that range belongs to a Service, even if the dump lacks it.
  const serviceOn = (port: number) => nodePorts.get(port) ?? (port >= FIRST_NODE_PORT ? '*' : undefined)
  return (spec: RawSpec): StartService[] =>
    containersOf(spec).flatMap(({ image, imagePullPolicy }) => {
      const [, host = '', port] = REGISTRY_PATTERN.exec(String(image)) ?? []
      const internal = LOOPBACK_HOSTS.includes(host)
        ? serviceOn(Number(port))
        : locate({ host, isCertain: true }, '')?.service
      const services = internal ? [internal] : publishedAt(host)
      // With another policy, the new node may already have the image.
      const isCertain = imagePullPolicy === 'Always' && services.length === 1
      const call = { isCertain, isMentioned: true, isPublic: !internal }
      return services.map((service, i) => ({ ...call, service, setting: -1 - i }))
    })
}

/** By position. A dump does not say which pods serve a driver, nor from where it takes secrets: these are guesses. */
export function findDriverLinks({ dump, imported, workloads, applications, where }: Inventory): Link[][] {
  const attachers = where(({ traits }) => ATTACHER_CONTAINER.test(`${traits.$container}\n${traits.$image}`))
  const secretStores = applications.map(members =>
    members.filter(i => workloads[i].isStateful && SECRET_STORE.test(workloads[i].traits.$image)),
  )
  /** Those whose names have the most words of the driver's. */
  function attachersOf(driver: string): number[] {
    if (dump.CSIDriver.get(driver)?.spec.attachRequired === false) return []
    const words = driver.split('.').filter(word => !GENERIC_DRIVER_WORD.test(word))
    const scoreOf = (i: number) =>
      words.filter(word => `${keyOf(workloads[i])} ${workloads[i].traits.$image}`.includes(word)).length
    const best = Math.max(1, ...attachers.map(scoreOf))
    return attachers.filter(i => scoreOf(i) === best)
  }
  return imported.map(({ workload, pods }) => {
    const drivers = new Set(workload.pods.flatMap(pod => pod.volumes.map(volume => volume.csiDriver)))
    const mountsSecrets = pods.at(0)?.spec.volumes.some(({ csiDriver = '' }) => SECRET_DRIVER.test(csiDriver))
    return [...[...drivers].map(attachersOf), ...(mountsSecrets ? secretStores : [])]
      .filter(backends => backends.length > 0)
      .map(backends => ({ backends, isCertain: false }))
  })
}
