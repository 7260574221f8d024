/** Gives one shape to the rules of Gateway API's, OpenShift's and Traefik's routes. */
import type { Dump } from './dump.ts'
import { unknownFieldsOf } from './known-fields.ts'
import type { ObjectOf } from './objects.ts'

export const ROUTE_KINDS = ['HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'] as const

export interface RouteRule {
  /** Public names. One that starts with a star stands for any name with that end. */
  readonly hosts: readonly string[]
  readonly services: readonly string[]
  /** Traefik's, by `toMiddlewareKey`. */
  readonly middlewares: readonly string[]
  /** Those of the objects that a request goes through. */
  readonly unknownFields: readonly string[]
  /** The Gateways and the parent routes that it names and the dump lacks, as the report names them. */
  readonly absentParents: readonly string[]
  /** Set if it leads to this TraefikService, which the dump lacks. `services` are then all those of its namespace. */
  readonly absentBackend?: string
}

export const listRouteRules = (dump: Dump): RouteRule[] => [
  ...ROUTE_KINDS.flatMap(kind =>
    [...dump[kind]].flatMap(([key, { hosts, parents, rules }]) => {
      const listeners = parents.flatMap(parent => dump.Gateway.get(parent.key)?.spec.listeners ?? [])
      const ofGateways = parents.flatMap(parent => unknownFieldsOf(dump, 'Gateway', parent.key))
      const absent = parents.filter(parent => parent.kind === 'Gateway' && !dump.Gateway.has(parent.key))
      return rules.map(rule => ({
        ...rule,
        absentParents: absent.map(parent => `Gateway ${parent.key}`),
        hosts: hosts.length > 0 ? hosts : listeners.flatMap(({ hostname }) => hostname ?? []),
        unknownFields: [...unknownFieldsOf(dump, kind, key), ...ofGateways],
      }))
    }),
  ),
  ...[...dump.Route].map(([key, route]) => ({
    ...route,
    middlewares: [],
    absentParents: [],
    unknownFields: unknownFieldsOf(dump, 'Route', key),
  })),
  ...listTraefikRules(dump),
]

/** One for each Service that a rule leads to, with what its parent routes add. */
export function listTraefikRules(dump: Dump): RouteRule[] {
  return [...dump.IngressRoute].flatMap(([key, { rules }]) => {
    const { isOnlyPath, ...inherited } = followParents(dump, key)
    return rules.flatMap(({ hosts, middlewares, backends }) =>
      followBackends(dump, backends).flatMap(target => {
        const own = {
          ...target,
          absentParents: inherited.absentParents,
          hosts: hosts.length > 0 ? hosts : inherited.hosts,
          middlewares: [...middlewares, ...target.middlewares],
          unknownFields: [...inherited.unknownFields, ...target.unknownFields],
        }
        const throughParents = { ...own, middlewares: [...inherited.middlewares, ...own.middlewares] }
        // With several paths, a request may avoid any one of the parents' Middlewares.
        return isOnlyPath ? [throughParents] : [throughParents, own]
      }),
    )
  })
}

/** A request first goes through a rule of each ancestor that has no service of its own. */
function followParents(dump: Dump, route: string) {
  const keys = new Set([route])
  // A Set's iterator also visits what is added meanwhile, and a cycle adds nothing.
  for (const key of keys) for (const parent of dump.IngressRoute.get(key)?.parents ?? []) keys.add(parent)
  const routes = [...keys].map(key => dump.IngressRoute.get(key))
  const rules = routes.slice(1).flatMap(each => each?.rules.filter(rule => rule.backends.length === 0) ?? [])
  return {
    hosts: rules.flatMap(rule => rule.hosts),
    middlewares: rules.flatMap(rule => rule.middlewares),
    unknownFields: [...keys].flatMap(key => unknownFieldsOf(dump, 'IngressRoute', key)),
    absentParents: [...keys].filter(key => !dump.IngressRoute.has(key)).map(key => `IngressRoute ${key}`),
    isOnlyPath: rules.length < keys.size && routes.every(each => !each || each.parents.length <= 1),
  }
}

/** The Services behind these backends, through any TraefikService. */
function followBackends(dump: Dump, backends: ObjectOf<'TraefikService'>['backends']) {
  const queue = backends.map(backend => ({ ...backend, unknownFields: [] as string[] }))
  const targets: Omit<RouteRule, 'hosts' | 'absentParents'>[] = []
  const visited = new Set<string>()
  for (const { key, isService, ...path } of queue) {
    const next = dump.TraefikService.get(key)
    if (isService) targets.push({ ...path, services: [key] })
    else if (!next) {
      const services = [...dump.Service.keys()].filter(each => each.split('/')[0] === key.split('/')[0])
      targets.push({ ...path, services, absentBackend: `TraefikService ${key}` })
    } else if (!visited.has(key)) {
      visited.add(key)
      const unknownFields = [...path.unknownFields, ...unknownFieldsOf(dump, 'TraefikService', key)]
      for (const each of next.backends)
        queue.push({ ...each, unknownFields, middlewares: [...path.middlewares, ...each.middlewares] })
    }
  }
  return targets
}
