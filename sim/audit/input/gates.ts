/** Finds what a proxy calls before it passes a request on: in annotations, Middlewares and its own settings. */
import { AUTHENTICATION_SERVICE } from '../guesses/names.ts'
import { AUTHENTICATION_ANNOTATION, PASSIVE_ANNOTATION, PASSIVE_MIDDLEWARE } from '../guesses/settings.ts'
import { isDispensable } from '../text/addresses.ts'
import { findAddressesInFile } from '../text/files.ts'
import type { Dump, Gate, GatedRoute } from './dump.ts'
import type { Locator } from './locator.ts'
import { toMiddlewareKey } from './network-objects.ts'
import { listOf, textsIn, type RawObjects } from './pod-spec.ts'

const MIDDLEWARE_ANNOTATION = /^traefik\.ingress\.kubernetes\.io\/router\.middlewares$/
const MIDDLEWARE_OPTION = /entrypoints\.[\w-]+\.http\.middlewares[= ](\S+)/gi
/** The ConfigMap that a controller reads through the API, without mounting it. */
const CONFIG_MAP_OPTION = /--(?:nginx-)?configmaps?[= ]([\w.-]+\/[\w.-]+)/
const KUBERNETES_PROVIDER = '@kubernetescrd'

export function createGateFinder(dump: Dump, raw: RawObjects, locator: Locator) {
  // Traefik joins the namespace and the name with a dash.
  const middlewares = new Map(
    [...raw.middlewares.keys()].map(key => [key.replace('/', '-') + KUBERNETES_PROVIDER, key]),
  )

  function gatesAt(value: string, isAuthentication: boolean, namespace = ''): Gate[] {
    return findAddressesInFile(value).flatMap(address => {
      const { service: internal, mayBeAlias, absentNamespace } = locator.locate(address, namespace) ?? {}
      const named = internal ? [internal] : isAuthentication ? locator.publishedAt(address.host) : []
      return named.map(service => ({
        service,
        mayBeAlias,
        absentNamespace: isAuthentication ? absentNamespace : undefined,
        isCertain: isAuthentication && named.length === 1,
      }))
    })
  }

  /** A proxy fails each request whose authentication service does not answer. Other settings only suggest a need. */
  function gatesOfAnnotation([name, value]: [string, string], host: string): Gate[] {
    if (MIDDLEWARE_ANNOTATION.test(name)) return value.split(',').flatMap(each => gatesOfMiddleware(each.trim()))
    if (PASSIVE_ANNOTATION.test(name) || isDispensable(name)) return []
    // A proxy runs in another namespace, so a short name is not one of this Ingress's neighbours.
    return gatesAt(
      value.replaceAll(/\$(?:http_)?host\b/g, () => host),
      AUTHENTICATION_ANNOTATION.test(name),
    )
  }

  /** @param reference `namespace/name`, or Traefik's `name@provider` */
  function gatesOfMiddleware(reference: string, chain: readonly string[] = []): Gate[] {
    const key = middlewares.get(reference) ?? reference
    if (chain.includes(key)) return []
    if (!raw.middlewares.has(key)) return guessGates(key)
    const { forwardAuth, chain: next, plugin } = raw.middlewares.get(key) ?? {}
    const [namespace] = key.split('/')
    const address = typeof forwardAuth?.address === 'string' ? forwardAuth.address : ''
    const named = gatesAt(address, true)
    return [
      // A short name is one of Traefik's own namespace, which may be any.
      ...(named.length > 0
        ? named
        : findAddressesInFile(address).flatMap(({ host }) => guessWhere((_, name) => name === host))),
      ...(plugin ? gatesAt(JSON.stringify(plugin), false, namespace) : []),
      ...listOf(next?.middlewares).flatMap(each =>
        gatesOfMiddleware(toMiddlewareKey(String(each?.namespace ?? namespace), String(each?.name)), [...chain, key]),
      ),
    ]
  }

  const guessWhere = (test: (namespace: string, name: string) => boolean): Gate[] =>
    [...dump.Service].flatMap(([service, { metadata }]) =>
      test(metadata.namespace, metadata.name) ? { service, isCertain: false } : [],
    )

  /** One that the dump lacks may call a Service of its namespace, or any that is named as one that authenticates. */
  function guessGates(key: string): Gate[] {
    if (PASSIVE_MIDDLEWARE.test(key) && !AUTHENTICATION_SERVICE.test(key)) return []
    const isOwn = (namespace: string) =>
      key.startsWith(`${namespace}/`) || (key.startsWith(`${namespace}-`) && key.endsWith(KUBERNETES_PROVIDER))
    const gates = guessWhere((namespace, name) => isOwn(namespace) || AUTHENTICATION_SERVICE.test(name))
    return gates.map(gate => ({ ...gate, lacksMiddleware: true }))
  }

  function listRoutes(): GatedRoute[] {
    const ingresses = [...raw.ingressAnnotations].map(([key, value]) => {
      const { hosts, services } = dump.Ingress.get(key)!
      const annotations = Object.entries(textsIn(value) ?? {})
      return {
        services,
        gates: annotations.flatMap(each => gatesOfAnnotation(each, hosts.at(0) ?? '')),
        skipsSharedGates: annotations.some(
          ([name, text]) => name.endsWith('/auth-url') || (name.endsWith('/enable-global-auth') && text === 'false'),
        ),
      }
    })
    const rules = [...dump.IngressRoute.values(), ...dump.HTTPRoute.values()].flatMap(route => route.rules)
    const others = rules.map(({ services, middlewares: keys }) => ({
      services,
      gates: keys.flatMap(key => gatesOfMiddleware(key)),
    }))
    return [...ingresses, ...others].map(route => ({
      ...route,
      gates: route.gates.filter(({ service }) => !route.services.includes(service)),
    }))
  }

  /** What a proxy with this command line calls for all its routes. */
  function findSharedGates(command: string, namespace: string): Gate[] {
    const settings = textsIn(raw.configMaps.get(CONFIG_MAP_OPTION.exec(command)?.[1] ?? '')) ?? {}
    const references = [...command.matchAll(MIDDLEWARE_OPTION)].flatMap(([, list]) => list.split(','))
    return [
      ...Object.entries(settings).flatMap(([name, value]) =>
        AUTHENTICATION_ANNOTATION.test(name) ? gatesAt(value, true, namespace) : [],
      ),
      // A route may use another entry point.
      ...references.flatMap(each => gatesOfMiddleware(each)).map(gate => ({ ...gate, isCertain: false })),
    ]
  }
  return { listRoutes, findSharedGates }
}
