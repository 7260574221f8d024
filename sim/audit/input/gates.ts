/** Finds what a proxy calls before it passes a request on: in annotations, Middlewares and its own settings. */
import { AUTHENTICATION_SERVICE } from '../guesses/names.ts'
import { AUTHENTICATION_ANNOTATION, PASSIVE_ANNOTATION, PASSIVE_MIDDLEWARE } from '../guesses/settings.ts'
import { isDispensable } from '../text/addresses.ts'
import { findAddressesInFile } from '../text/files.ts'
import type { Dump, Gate, GatedRoute } from './dump.ts'
import { toPlainText } from './fields.ts'
import { unknownFieldsOf } from './known-fields.ts'
import type { Locator } from './locator.ts'
import { SERVICE_MIDDLEWARES } from './network-objects.ts'
import { listOf, textsIn, type RawObjects } from './pod-spec.ts'
import { listRouteRules } from './route-rules.ts'
import { toMiddlewareKey } from './traefik-objects.ts'

const MIDDLEWARE_ANNOTATION = /^traefik\.ingress\.kubernetes\.io\/router\.middlewares$/
const MIDDLEWARE_OPTION = /entrypoints\.[\w-]+\.http\.middlewares[= ](\S+)/gi
/** The ConfigMap that a controller reads through the API, without mounting it. */
const CONFIG_MAP_OPTION = /--(?:nginx-)?configmaps?[= ]([\w.-]+\/[\w.-]+)/
const KUBERNETES_PROVIDER = '@kubernetescrd'
const MAX_NAME_LENGTH = 120

/** `required`: requests fail without it. `possible`: it may be called. `internal`: the same, unless it is public. */
type Need = 'required' | 'possible' | 'internal'

const asProbable = (gate: Gate): Gate => ({ ...gate, isCertain: false })
const toUnknownGate = (unknownField?: string): Gate => ({ service: '', isCertain: false, unknownField })

const toAbsentGate = (absentObject: string): Gate => ({ service: '', isCertain: false, absentObject })

function toUnreadMiddleware(key: string): Gate {
  const name = `Middleware ${toPlainText(key).slice(0, MAX_NAME_LENGTH)}`
  const isObject = !key.includes('@') || key.endsWith(KUBERNETES_PROVIDER)
  if (isObject) return toAbsentGate(name)
  // No export shows the Middleware of another provider. It may call anything, unless its name says that it rewrites.
  const isPassive = PASSIVE_MIDDLEWARE.test(key) && !AUTHENTICATION_SERVICE.test(key)
  return toUnknownGate(isPassive ? undefined : name)
}

export function createGateFinder(dump: Dump, raw: RawObjects, locator: Locator) {
  // Traefik joins the namespace and the name with a dash, or with an underscore under `safeNaming`.
  const middlewares = new Map(
    [...raw.middlewares.keys()].flatMap(key =>
      [key.replace(/[/.]/g, '-'), key.replace('/', '-'), key.replace('/', '_')].map(name => [
        name + KUBERNETES_PROVIDER,
        key,
      ]),
    ),
  )

  function gatesAt(value: string, need: Need, namespace = ''): Gate[] {
    const isRequired = need === 'required'
    return findAddressesInFile(value).flatMap((address): Gate[] => {
      const { service: internal, mayBeAlias, absentNamespace } = locator.locate(address, namespace) ?? {}
      if (internal)
        return [{ service: internal, mayBeAlias, isCertain: isRequired, ...(isRequired && { absentNamespace }) }]
      if (need === 'internal') return []
      const named = locator.publishedAt(address.host)
      const services = named.length > 0 ? named : locator.publishedUnder(address.host)
      return services.map(service => ({ service, isCertain: isRequired && named.length === 1 }))
    })
  }

  /** A short name is one of Traefik's own namespace, which may be any. Several servers stand in for each other. */
  function gatesOfServers(addresses: readonly unknown[]): Gate[] {
    const texts = addresses.filter(address => typeof address === 'string')
    return texts.flatMap(address => {
      const named = gatesAt(address, texts.length === 1 ? 'required' : 'possible')
      const hosts = findAddressesInFile(address).map(({ host }) => host)
      if (named.length > 0) return named
      return [...dump.Service].flatMap(([service, { metadata }]) =>
        hosts.includes(metadata.name) ? { service, isCertain: false } : [],
      )
    })
  }

  const gatesOfList = (references = '') =>
    references.split(',').flatMap(each => (each.trim() ? gatesOfMiddleware(each.trim()) : []))

  /** A proxy fails each request whose authentication service does not answer. Other settings only suggest a need. */
  function gatesOfAnnotation([name, value]: [string, string], host: string): Gate[] {
    if (MIDDLEWARE_ANNOTATION.test(name)) return gatesOfList(value)
    if (PASSIVE_ANNOTATION.test(name) || isDispensable(name)) return []
    // A proxy runs in another namespace, so a short name is not one of this Ingress's neighbours.
    return gatesAt(
      value.replaceAll(/\$(?:http_)?host\b/g, () => host),
      AUTHENTICATION_ANNOTATION.test(name) ? 'required' : 'internal',
    )
  }

  /** @param reference `namespace/name`, or Traefik's `name@provider` */
  function gatesOfMiddleware(reference: string, chain: readonly string[] = []): Gate[] {
    const key = middlewares.get(reference) ?? reference
    if (chain.includes(key)) return []
    if (!raw.middlewares.has(key)) return [toUnreadMiddleware(key)]
    const { forwardAuth, rateLimit, chain: next, plugin } = raw.middlewares.get(key) ?? {}
    const [namespace] = key.split('/')
    return [
      ...unknownFieldsOf(dump, 'Middleware', key).map(toUnknownGate),
      ...gatesOfServers([forwardAuth?.address]),
      // Traefik answers 500 while the Redis of a rate limit is down.
      ...gatesOfServers(listOf(rateLimit?.redis?.endpoints)),
      ...(plugin ? gatesAt(JSON.stringify(plugin), 'possible', namespace) : []),
      ...listOf(next?.middlewares).flatMap(each =>
        gatesOfMiddleware(toMiddlewareKey(String(each?.namespace ?? namespace), String(each?.name)), [...chain, key]),
      ),
    ]
  }

  function listRoutes(): GatedRoute[] {
    const ingresses = [...raw.ingressAnnotations].map(([key, value]) => {
      const { hosts, services } = dump.Ingress.get(key)!
      const annotations = Object.entries(textsIn(value) ?? {})
      const gates = [
        ...unknownFieldsOf(dump, 'Ingress', key).map(toUnknownGate),
        ...annotations.flatMap(each => gatesOfAnnotation(each, hosts.at(0) ?? '')),
        ...services.flatMap(each => gatesOfList(dump.Service.get(each)?.metadata.annotations?.[SERVICE_MIDDLEWARES])),
      ]
      return {
        services,
        gates: gates.filter(({ service }) => !services.includes(service)),
        skipsSharedGates: annotations.some(
          ([name, text]) => name.endsWith('/auth-url') || (name.endsWith('/enable-global-auth') && text === 'false'),
        ),
      }
    })
    const others = listRouteRules(dump).map(rule => {
      const { services, unknownFields, absentParents, absentBackend } = rule
      const gates = [
        ...unknownFields.map(toUnknownGate),
        ...absentParents.map(toAbsentGate),
        ...rule.middlewares.flatMap(key => gatesOfMiddleware(key)),
      ]
      return { services, gates: absentBackend ? gates.map(asProbable) : gates, absentBackend }
    })
    return [...ingresses, ...others]
  }

  /** What a proxy with this command line calls for all its routes. */
  function findSharedGates(command: string, namespace: string): Gate[] {
    const settings = textsIn(raw.configMaps.get(CONFIG_MAP_OPTION.exec(command)?.[1] ?? '')) ?? {}
    const references = [...command.matchAll(MIDDLEWARE_OPTION)].flatMap(([, list]) => list.split(','))
    return [
      ...Object.entries(settings).flatMap(([name, value]) =>
        AUTHENTICATION_ANNOTATION.test(name) ? gatesAt(value, 'required', namespace) : [],
      ),
      // A route may use another entry point.
      ...references.flatMap(each => gatesOfMiddleware(each)).map(asProbable),
    ]
  }
  return { listRoutes, findSharedGates }
}
