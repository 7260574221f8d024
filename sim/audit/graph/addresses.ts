/** Finds the host names in the value of a variable or of an argument, and the Service that a host name leads to. */
import { ADDRESS_SETTING, IGNORED_SETTING, OPTIONAL_SETTING, WORD_SETTING } from '../guesses/settings.ts'
import type { Dump, ServiceAddress } from '../input/objects.ts'

export interface Address {
  readonly host: string
  /** False for a word that may be something else than a host, and for a service that a program may do without. */
  readonly isCertain: boolean
}

interface PublicRoute {
  readonly metadata: { readonly namespace: string }
  readonly hosts: readonly string[]
  readonly services: readonly { readonly name: string; readonly namespace?: string }[]
}

const SEPARATORS = /[\s,;"'()[\]{}|&?`]+/
/** `scheme://user@host:port/path`, where only the host is required. */
const URL_PATTERN = /^(.*?:\/\/)?(?:[^/]*@)?([a-z\d][a-z\d.-]*)(:\d+)?(?:[/:].*)?$/i
/** What may precede a host: a member's number (`0:db`), a resolver (`dns:///`, `dnssrv+_grpc._tcp.`), or `</dev/tcp/`. */
const HOST_PREFIX = /^(?:\d+:(?=[a-z])|[\d<>]*\/dev\/tcp\/|dns:\/\/\/|dns\w*\+(?:_[\w-]+\.)*)/
/** Longer values are certificates or scripts. */
const MAX_CHARACTERS = { value: 20_000, word: 1_000 }
const MAX_ALIASES = 4

export const isDispensable = (setting: string) => IGNORED_SETTING.test(setting) || OPTIONAL_SETTING.test(setting)

/** @param setting the name of the variable, or an empty string for a command line */
export function findAddresses(setting: string, value: string): Address[] {
  if (IGNORED_SETTING.test(setting)) return []
  const words = value
    .slice(0, MAX_CHARACTERS.value)
    .split(SEPARATORS)
    .filter(word => word.length <= MAX_CHARACTERS.word && word !== ':' && word !== '')
  return words.flatMap((word, i) => {
    // The nearest name tells what a word is: `host=db`, `--host db`, `"host": "db"`, or else the variable's.
    const equalsAt = word.lastIndexOf('=')
    const previous = (words[i - 1] ?? '').replace(/:$/, '')
    const isNamedByPrevious = /^-[^=]+$/.test(previous) || (setting !== '' && /^(?:host|server|url)$/i.test(previous))
    const name = equalsAt >= 0 ? word.slice(0, equalsAt) : isNamedByPrevious ? previous : setting
    const [, scheme, host, port] = URL_PATTERN.exec(word.slice(equalsAt + 1).replace(HOST_PREFIX, '')) ?? []
    if (!host || IGNORED_SETTING.test(name)) return []
    const isAddress = Boolean(scheme ?? port) || host.includes('.') || ADDRESS_SETTING.test(name)
    // The first word of a command is a program.
    if (!isAddress && (WORD_SETTING.test(name) || (setting === '' && i === 0))) return []
    return { host: host.toLowerCase(), isCertain: isAddress && !OPTIONAL_SETTING.test(`${setting} ${name}`) }
  })
}

/** Resolves a host as the cluster's DNS does for a pod of `namespace`, through ExternalName Services too. */
export function createResolver({ Service: services }: Dump) {
  const servicesByIp = new Map<string | undefined, string>()
  for (const [key, { spec, status }] of services)
    for (const ip of [spec.clusterIP, ...(status?.loadBalancer?.ingress.map(each => each.ip) ?? [])])
      servicesByIp.set(ip, key)

  function findService([name, ...domain]: readonly string[], namespace: string): string | undefined {
    const key = `${domain.at(0) ?? namespace}/${name}`
    return (domain.length < 2 || domain[1] === 'svc') && services.has(key) ? key : undefined
  }

  return function resolve(host: string, namespace: string, aliasCount = 0): ServiceAddress | undefined {
    const labels = host.replace(/\.$/, '').split('.')
    const service = servicesByIp.get(host) ?? findService(labels, namespace)
    if (service === undefined) {
      const parent = labels.length > 1 && /-\d+$/.test(labels[0]) && findService(labels.slice(1), namespace)
      return parent ? { service: parent, pod: labels[0] } : undefined
    }
    const { externalName } = services.get(service)!.spec
    if (externalName === undefined) return { service }
    // An external name is absolute: no namespace completes it.
    return aliasCount < MAX_ALIASES ? resolve(externalName, '', aliasCount + 1) : undefined
  }
}

/** The Services that the dump's Ingresses and routes publish, by public host name. */
export function indexPublicHosts(dump: Dump): Map<string, string[]> {
  const routes: readonly PublicRoute[] = [
    ...dump.Ingress.values(),
    ...[...dump.HTTPRoute.values()].map(({ metadata, spec }) => ({
      metadata,
      hosts: spec.hostnames,
      services: spec.rules.flatMap(rule => rule.backendRefs),
    })),
    ...[...dump.Route.values()].map(({ metadata, spec }) => ({
      metadata,
      hosts: spec.host ? [spec.host] : [],
      services: [spec.to],
    })),
  ]
  const servicesByHost = new Map<string, string[]>()
  for (const { metadata, hosts, services } of routes) {
    const keys = services.map(({ name, namespace = metadata.namespace }) => `${namespace}/${name}`)
    for (const host of hosts) servicesByHost.set(host, [...new Set([...(servicesByHost.get(host) ?? []), ...keys])])
  }
  return servicesByHost
}
