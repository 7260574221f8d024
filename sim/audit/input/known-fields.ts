/**
 * The fields of the objects on a request's way in that the audit reads, or knows to change neither who routes, who
 * announces nor who is called. Any other field is a doubt. The lists follow the API types of Kubernetes, Gateway API,
 * OpenShift, Traefik 3.8 and MetalLB 0.16.
 */
import { uniq } from 'es-toolkit/array'
import type { Dump } from './dump.ts'
import { toPlainText } from './fields.ts'
import type { Kind } from './objects.ts'

/** `true` accepts any content, and a pattern some values only. The fields of a list are those of its items. */
type Fields = true | RegExp | { readonly [name: string]: Fields }

/** @param names separated by spaces; their content is accepted whole */
const fields = (names: string, nested: Record<string, Fields> = {}): Fields => ({
  ...Object.fromEntries(names.split(/\s+/).map(name => [name, true])),
  ...nested,
})

const HARMLESS_FILTERS =
  'type requestHeaderModifier responseHeaderModifier requestMirror requestRedirect urlRewrite cors'
const GATEWAY_ROUTE = fields('hostnames', {
  parentRefs: fields('group kind namespace name sectionName port'),
  useDefaultGateways: /^None$/,
  rules: fields('name matches timeouts retry sessionPersistence', {
    filters: fields(HARMLESS_FILTERS, { extensionRef: fields('group name', { kind: /^Middleware$/ }) }),
    backendRefs: fields('group kind namespace name port weight', { filters: fields(HARMLESS_FILTERS) }),
  }),
})

const TRAEFIK_BACKEND = `name kind namespace middlewares port scheme weight sticky strategy passHostHeader
  responseForwarding serversTransport nativeLB nodePortLB healthCheck passiveHealthCheck`
const TRAEFIK_BACKENDS = fields('sticky', { services: fields(TRAEFIK_BACKEND) })

const ADVERTISEMENT = 'ipAddressPools ipAddressPoolSelectors nodeSelectors serviceSelectors'

const KNOWN_FIELDS: Partial<Record<Kind, Fields>> = {
  Service: fields(`type selector ports clusterIP clusterIPs ipFamilies ipFamilyPolicy externalIPs externalName
    internalTrafficPolicy externalTrafficPolicy trafficDistribution publishNotReadyAddresses sessionAffinity
    sessionAffinityConfig healthCheckNodePort allocateLoadBalancerNodePorts loadBalancerClass loadBalancerIP
    loadBalancerSourceRanges`),
  Ingress: fields('ingressClassName tls', {
    defaultBackend: fields('service resource'),
    rules: fields('host', { http: { paths: fields('path pathType', { backend: fields('service resource') }) } }),
  }),
  Route: fields('host subdomain path to alternateBackends port tls wildcardPolicy httpHeaders'),
  Gateway: fields('gatewayClassName addresses infrastructure allowedListeners tls backendTLS', {
    defaultScope: /^None$/,
    listeners: fields('name hostname port protocol tls allowedRoutes'),
  }),
  HTTPRoute: GATEWAY_ROUTE,
  GRPCRoute: GATEWAY_ROUTE,
  TLSRoute: GATEWAY_ROUTE,
  TCPRoute: GATEWAY_ROUTE,
  UDPRoute: GATEWAY_ROUTE,
  IngressRoute: fields('ingressClassName entryPoints tls parentRefs', {
    routes: fields('match kind priority syntax middlewares observability respondingTimeouts', {
      services: fields(TRAEFIK_BACKEND),
    }),
  }),
  TraefikService: {
    weighted: TRAEFIK_BACKENDS,
    highestRandomWeight: TRAEFIK_BACKENDS,
    mirroring: fields(`${TRAEFIK_BACKEND} mirrors mirrorBody maxBodySize streamBody`),
    failover: fields('errors', { service: fields(TRAEFIK_BACKEND), fallback: fields(TRAEFIK_BACKEND) }),
  },
  // The service of `errors` is only called once a request has failed.
  Middleware: fields(
    `addPrefix stripPrefix stripPrefixRegex replacePath replacePathRegex redirectRegex redirectScheme headers compress
    contentType encodedCharacters grpcWeb buffering retry circuitBreaker inFlightReq ipWhiteList ipAllowList basicAuth
    digestAuth passTLSClientCert errors plugin`,
    {
      chain: fields('middlewares'),
      forwardAuth: fields(`address tls trustForwardHeader authRequestHeaders authResponseHeaders headerField forwardBody
        authResponseHeadersRegex addAuthCookiesToResponse maxBodySize maxResponseBodySize preserveLocationHeader
        preserveRequestMethod authSigninURL`),
      rateLimit: fields('average period burst sourceCriterion', {
        redis: fields(
          'endpoints tls secret db poolSize minIdleConns maxActiveConns readTimeout writeTimeout dialTimeout',
        ),
      }),
    },
  ),
  IPAddressPool: fields('addresses autoAssign avoidBuggyIPs serviceAllocation'),
  L2Advertisement: fields(`${ADVERTISEMENT} interfaces preferredNodeSelectors`),
  BGPAdvertisement: fields(
    `${ADVERTISEMENT} peers aggregationLength aggregationLengthV6 localPref asPathPrepend communities`,
  ),
}

const MAX_PATH_LENGTH = 120

export function recordUnknownFields({ unknownFields }: Dump, kind: Kind, key: string, spec: unknown): void {
  const paths = uniq(listUnknownPaths(spec, KNOWN_FIELDS[kind] ?? true, 'spec'))
  const texts = paths.map(path => `${kind} ${key} (${toPlainText(path).slice(0, MAX_PATH_LENGTH)})`)
  if (texts.length > 0) unknownFields.set(`${kind}/${key}`, texts)
}

/** Each as the report names it: `Middleware shop/check (spec.tap)`. @param key `namespace/name` */
export const unknownFieldsOf = ({ unknownFields }: Dump, kind: Kind, key: string) =>
  unknownFields.get(`${kind}/${key}`) ?? []

function listUnknownPaths(value: unknown, known: Fields | undefined, path: string): string[] {
  if (known === true || value === null || value === undefined) return []
  if (Array.isArray(value)) return value.flatMap(item => listUnknownPaths(item, known, path))
  if (known instanceof RegExp) return typeof value === 'string' && known.test(value) ? [] : [path]
  if (known === undefined || typeof value !== 'object') return [path]
  return Object.entries(value).flatMap(([name, content]) =>
    listUnknownPaths(content, Object.hasOwn(known, name) ? known[name] : undefined, `${path}.${name}`),
  )
}
