/** The fields that the audit keeps of Services, of routes, and of what lists or announces their addresses. */
import * as v from 'valibot'
import { object, optional } from 'valibot'
import {
  annotatedMetadata,
  count,
  keyIn,
  labels,
  labelSelector,
  list,
  metadata,
  reference,
  section,
  text,
} from './fields.ts'

/** The pool that MetalLB gave a Service, or else the one that it asks for. The prefix changed in MetalLB 0.14.9. */
export const POOL_ANNOTATIONS = [
  'metallb.io/ip-allocated-from-pool',
  'metallb.universe.tf/ip-allocated-from-pool',
  'metallb.io/address-pool',
  'metallb.universe.tf/address-pool',
] as const
export const SERVICE_MIDDLEWARES = 'traefik.ingress.kubernetes.io/service.middlewares'

/** `addresses` has the IP addresses. `published` also has the host name of each entry that has no IP address. */
const loadBalancerStatus = v.pipe(
  section({ loadBalancer: section({ ingress: list(object({ ip: optional(text), hostname: v.nullish(text) })) }) }),
  v.transform(({ loadBalancer }) => ({
    addresses: loadBalancer.ingress.flatMap(({ ip }) => ip ?? []),
    published: loadBalancer.ingress.flatMap(({ ip, hostname }) => ip ?? hostname ?? []),
  })),
)
const ingressBackend = optional(object({ service: optional(object({ name: text })) }))
const ingress = v.pipe(
  object({
    metadata: annotatedMetadata('kubernetes.io/ingress.class'),
    spec: object({
      ingressClassName: optional(text),
      defaultBackend: ingressBackend,
      rules: list(
        object({ host: optional(text), http: optional(object({ paths: list(object({ backend: ingressBackend })) })) }),
      ),
    }),
    status: loadBalancerStatus,
  }),
  v.transform(({ metadata, spec, status }) => ({
    metadata,
    className: spec.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'] ?? '',
    services: [spec.defaultBackend, ...spec.rules.flatMap(rule => rule.http?.paths.map(path => path.backend))].flatMap(
      backend => (backend?.service ? keyIn(metadata, backend.service) : []),
    ),
    hosts: spec.rules.flatMap(({ host }) => host ?? []),
    ...status,
  })),
)
const parent = object({ ...reference.entries, kind: optional(text, 'Gateway'), sectionName: optional(text) })

const filters = list(object({ extensionRef: v.nullish(object({ kind: text, name: text })) }))
const gatewayRoute = v.pipe(
  object({
    metadata,
    spec: object({
      parentRefs: list(parent),
      hostnames: list(text),
      rules: list(object({ backendRefs: list(reference), filters })),
    }),
  }),
  v.transform(({ metadata, spec }) => ({
    metadata,
    hosts: spec.hostnames,
    services: spec.rules.flatMap(rule => rule.backendRefs).map(backend => keyIn(metadata, backend)),
    rules: spec.rules.map(rule => ({
      services: rule.backendRefs.map(backend => keyIn(metadata, backend)),
      middlewares: rule.filters.flatMap(({ extensionRef }) =>
        extensionRef?.kind === 'Middleware' ? keyIn(metadata, extensionRef) : [],
      ),
    })),
    parents: spec.parentRefs.map(each => ({ ...each, key: keyIn(metadata, each) })),
  })),
)
const openShiftRoute = v.pipe(
  object({
    metadata,
    spec: object({ host: optional(text), to: reference, alternateBackends: list(reference) }),
    status: section({ ingress: list(object({ routerName: optional(text, '') })) }),
  }),
  v.transform(({ metadata, spec, status }) => ({
    metadata,
    hosts: spec.host ? [spec.host] : [],
    services: [spec.to, ...spec.alternateBackends].map(backend => keyIn(metadata, backend)),
    routers: status.ingress.map(each => each.routerName),
  })),
)

const ports = list(object({ port: v.nullish(count) }))
const targetRef = optional(reference)
/** It has the shape of a subset of Endpoints. */
const endpointSlice = v.pipe(
  object({
    metadata,
    ports,
    endpoints: list(
      object({ addresses: list(text), conditions: section({ ready: v.nullish(v.boolean()) }), targetRef }),
    ),
  }),
  v.transform(({ metadata, ports, endpoints }) => ({
    metadata,
    ports,
    service: `${metadata.namespace}/${metadata.labels['kubernetes.io/service-name']}`,
    addresses: endpoints
      .filter(({ conditions }) => conditions.ready !== false)
      .map(({ addresses, targetRef }) => ({ ip: addresses.at(0), targetRef })),
  })),
)

/** MetalLB's. */
const advertisement = object({
  metadata,
  spec: section({
    ipAddressPools: list(text),
    ipAddressPoolSelectors: list(labelSelector),
    serviceSelectors: list(labelSelector),
    nodeSelectors: list(labelSelector),
    interfaces: list(text),
    peers: list(text),
  }),
})

export const NETWORK_SCHEMAS = {
  Service: object({
    metadata: annotatedMetadata(...POOL_ANNOTATIONS, SERVICE_MIDDLEWARES),
    spec: object({
      selector: labels,
      type: optional(text),
      loadBalancerClass: v.nullish(text),
      clusterIP: optional(text),
      internalTrafficPolicy: optional(text),
      externalTrafficPolicy: optional(text),
      publishNotReadyAddresses: v.nullish(v.boolean()),
      externalIPs: list(text),
      externalName: optional(text),
      ports: list(object({ port: optional(count), nodePort: optional(count) })),
    }),
    status: loadBalancerStatus,
  }),
  Ingress: ingress,
  IngressClass: v.pipe(
    object({ metadata: annotatedMetadata('ingressclass.kubernetes.io/is-default-class') }),
    v.transform(({ metadata }) => ({
      metadata,
      isDefault: metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true',
    })),
  ),
  Gateway: object({
    metadata,
    spec: object({
      gatewayClassName: text,
      listeners: list(object({ name: optional(text), hostname: optional(text), protocol: optional(text, '') })),
    }),
    status: section({
      addresses: list(object({ value: text })),
      listeners: list(object({ name: optional(text), attachedRoutes: optional(count, 0) })),
    }),
  }),
  HTTPRoute: gatewayRoute,
  GRPCRoute: gatewayRoute,
  TLSRoute: gatewayRoute,
  TCPRoute: gatewayRoute,
  UDPRoute: gatewayRoute,
  Route: openShiftRoute,
  Endpoints: object({
    metadata,
    subsets: list(object({ addresses: list(object({ ip: optional(text), targetRef })), ports })),
  }),
  EndpointSlice: endpointSlice,
  IPAddressPool: object({ metadata }),
  L2Advertisement: advertisement,
  BGPAdvertisement: advertisement,
}
