/** Recognises a workload by its traits: which product it is a member of, and what it does for the others. */
import { COMPONENT, NAME, PRODUCTS, type Essential, type Matcher, type Traits } from './products.ts'
import type { Membership, Role } from './types.ts'

/** Helpers that an operator runs on each node without a DaemonSet. They take room, but have no verdict. */
export const NODE_HELPERS: Matcher = [
  { 'longhorn.io/component': /^instance-manager$/ },
  { app: /^rook-ceph-(?:crashcollector|exporter)$/ },
  { $namespace: /^openshift-/, app: /^guard$/ },
]

/** Programs that usually have a quorum, however they were installed. */
export const QUORUM_PROGRAMS: Matcher = [
  { $image: /^(?:elasticsearch|opensearch|(?:cp-)?zookeeper|etcd|(?:redis|valkey)-sentinel|mariadb-galera)$/m },
  { $image: /^(?:redis|valkey)$/m, $container: /sentinel/ },
]

/**
 * The first role that matches wins. Beyond `dns`, `ingress` and `admission`, a role changes no exit code. Each comment
 * names the repositories in whose charts or manifests the next line was read.
 */
const ROLES: readonly (readonly [Role, Matcher])[] = [
  ['platform', [{ $kind: /^Job$/ }, { [NAME]: /ingress/, [COMPONENT]: /^default-backend$/ }]],
  [
    'dns',
    [
      // k3s-io/k3s, coredns/helm, rancher/rke2-charts
      { 'k8s-app': /^(?:kube-dns|coredns)$/ },
      { [NAME]: /^(?:rke2-)?coredns$/ },
      { $image: /(?:^|-)coredns$/m },
      { $name: /^(?:coredns|kube-dns)$/ },
      // openshift/cluster-dns-operator
      { 'dns.operator.openshift.io/daemonset-dns': /./ },
    ],
  ],
  [
    'ingress',
    [
      // kubernetes/ingress-nginx, traefik/traefik-helm-chart, rancher/rke2-charts
      { [NAME]: /^(?:rke2-)?(?:ingress-nginx|traefik)$/ },
      { $name: /(?:ingress-nginx|nginx-ingress)-controller$|^traefik$/ },
      { $namespace: /^ingress-nginx$/, $name: /controller$/ },
      // nginx/kubernetes-ingress, bitnami/charts, haproxy-ingress/charts, haproxytech/helm-charts
      { [NAME]: /^(?:nginx-ingress(?:-controller)?|haproxy-ingress|kubernetes-ingress)$/ },
      // Kong/charts, whose `ingress` chart names its pods `gateway`
      { $image: /^kong(?:-gateway)?$/m },
      { [NAME]: /^kong$/ },
      // envoyproxy/gateway
      { [NAME]: /^envoy$/ },
      // projectcontour/contour, bitnami/charts
      { $namespace: /^projectcontour$/, $name: /envoy$/ },
      { [NAME]: /^contour$/, [COMPONENT]: /^envoy$/ },
      // istio/istio, whose waypoints are gateways inside the mesh
      { istio: /^(?:ingress|gateway$)/ },
      { 'gateway.networking.k8s.io/gateway-name': /./, 'gateway.istio.io/managed': /^(?!.*mesh)/ },
      // openshift/cluster-ingress-operator
      { 'ingresscontroller.operator.openshift.io/deployment-ingresscontroller': /./ },
    ],
  ],
  [
    'admission',
    [
      // kyverno/kyverno, open-policy-agent/gatekeeper
      { 'app.kubernetes.io/part-of': /kyverno/, [COMPONENT]: /^admission-controller$/ },
      { $name: /^(?:kyverno|.*kyverno-admission-controller|gatekeeper-controller-manager|istiod)$/ },
      // istio/istio, which adds its revision to the name
      { app: /^istiod$/ },
    ],
  ],
  [
    'controller',
    [
      { $name: /-(?:operator|controller-manager)$/ },
      { $namespace: /^(?:kyverno|cert-manager|metallb-system)$/, $name: /(?:controller|cainjector)$/ },
    ],
  ],
  [
    'platform',
    [
      { $kind: /^(?:DaemonSet|Node)$/ },
      { $namespace: /^(?:kube|openshift|cattle|calico|tigera)-|-system$/ },
      { $namespace: /^(?:argocd|cert-manager|ingress-nginx|kyverno|monitoring|rook-ceph|traefik|velero)$/ },
    ],
  ],
]

export const matches = (matcher: Matcher | undefined, traits: Traits) =>
  matcher?.some(patterns => Object.keys(patterns).every(key => patterns[key].test(traits[key] ?? ''))) ?? false

export const isEssential = ({ members, except }: Essential, traits: Traits) =>
  matches(members, traits) && !matches(except, traits)

export const roleOf = (traits: Traits): Role =>
  ROLES.find(([, matcher]) => matches(matcher, traits))?.[0] ?? 'application'

export function membershipOf(traits: Traits): Membership | undefined {
  const product = PRODUCTS.find(({ members }) => matches(members, traits))
  if (product === undefined) return undefined
  const [isVoter, holdsData] = [matches(product.voters, traits), matches(product.copies, traits)]
  // A node that only routes requests must not borrow the verdict of those that vote or hold data.
  if ((product.voters || product.copies) && !isVoter && !holdsData && !matches(product.observers, traits))
    return undefined
  const names = product.groupBy?.map(key => traits[key]).filter(Boolean) ?? []
  return {
    product,
    installation: names.join('-') || traits.$name.replace(product.nameSuffix ?? '', ''),
    isVoter,
    holdsData,
  }
}
