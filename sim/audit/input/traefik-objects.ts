/** The fields that the audit keeps of Traefik's objects. */
import * as v from 'valibot'
import { object, optional } from 'valibot'
import { keyIn, list, metadata, reference, section, text } from './fields.ts'

/** Other projects have kinds of the same names. */
const apiVersion = optional(v.pipe(v.string(), v.startsWith('traefik.')))

/** `namespace/name`, unless the name is Traefik's own `name@provider`. */
export const toMiddlewareKey = (namespace: string, name: string) => (name.includes('@') ? name : `${namespace}/${name}`)

const toMiddlewareKeys = (owner: { namespace: string }, references: v.InferOutput<typeof reference>[]) =>
  references.map(({ namespace = owner.namespace, name }) => toMiddlewareKey(namespace, name))

const backend = object({ ...reference.entries, kind: optional(text, 'Service'), middlewares: list(reference) })

/** A name such as `api@internal` is no object of the cluster. */
const toBackends = (owner: { namespace: string }, backends: (v.InferOutput<typeof backend> | undefined)[]) =>
  backends.flatMap(each =>
    each && !each.name.includes('@')
      ? {
          key: keyIn(owner, each),
          isService: each.kind === 'Service',
          middlewares: toMiddlewareKeys(owner, each.middlewares),
        }
      : [],
  )

/** Of a pattern, only the literal end is read: `^.+\.example\.org$` gives `*.example.org`. */
const listHosts = (match: string) =>
  [...match.matchAll(/(?<!!\s*)\bHost(?:Regexp)?\(((?:\s*[`"][^`"]*[`"],?)+)/gi)]
    .flatMap(([, names]) => names.match(/[^`",\s]+/g) ?? [])
    .map(name =>
      name
        .replace(/\\|^\^|\$$/g, '')
        .replace(/^.*[^\w.-][\w-]*/, '*')
        .toLowerCase(),
    )

const group = section({ services: list(backend) })

export const TRAEFIK_SCHEMAS = {
  IngressRoute: v.pipe(
    object({
      apiVersion,
      metadata,
      spec: object({
        parentRefs: list(reference),
        routes: list(
          object({ match: optional(v.string(), ''), services: list(backend), middlewares: list(reference) }),
        ),
      }),
    }),
    v.transform(({ metadata, spec }) => ({
      metadata,
      parents: spec.parentRefs.map(each => keyIn(metadata, each)),
      rules: spec.routes.map(({ match, services, middlewares }) => ({
        hosts: listHosts(match),
        backends: toBackends(metadata, services),
        middlewares: toMiddlewareKeys(metadata, middlewares),
      })),
    })),
  ),
  TraefikService: v.pipe(
    object({
      apiVersion,
      metadata,
      spec: object({
        weighted: group,
        highestRandomWeight: group,
        mirroring: optional(backend),
        failover: section({ service: optional(backend), fallback: optional(backend) }),
      }),
    }),
    v.transform(({ metadata, spec: { weighted, highestRandomWeight, mirroring, failover } }) => {
      const all = [
        ...weighted.services,
        ...highestRandomWeight.services,
        mirroring,
        failover.service,
        failover.fallback,
      ]
      return { metadata, backends: toBackends(metadata, all) }
    }),
  ),
  /** `gates.ts` reads its spec, which is not kept. */
  Middleware: object({ apiVersion, metadata }),
}
