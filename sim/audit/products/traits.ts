/** Recognises a workload by its traits: which product it is a member of, and what it does for the others. */
import * as names from '../guesses/names.ts'
import type { Essential, Matcher, Product, Traits } from '../model/product.ts'
import type { Link, Membership, Role, Workload } from '../model/types.ts'
import { keyOf, toWorkloadId } from '../model/workload-id.ts'
import { anyTrait, COMPONENT, NAME, PRODUCTS } from './products.ts'

/** Helpers that an operator runs on each node without a DaemonSet. They take room, but have no verdict. */
export const NODE_HELPERS: Matcher = [
  { 'longhorn.io/component': /^instance-manager$/ },
  { app: /^rook-ceph-(?:crashcollector|exporter)$/ },
  { $namespace: /^openshift-/, app: /^guard$/ },
]

/** Programs that usually have a quorum, however they were installed. */
export const QUORUM_PROGRAMS: Matcher = [
  { $server: /^(?:elasticsearch|opensearch|(?:cp-)?zookeeper|etcd|(?:redis|valkey)-sentinel|mariadb-galera)$/m },
  { $image: /^(?:redis|valkey)$/m, $container: /sentinel/ },
]

/** Programs that others keep their data in. This only says who may call whom: it gives them no verdict of their own. */
const DATA_STORES = anyTrait(['$image', NAME], names.DATA_STORE)

const DATABASE_PROXIES: Matcher = [
  ...anyTrait(['$image', '$container', '$name', NAME, COMPONENT, 'component'], names.DATABASE_PROXY),
  { 'cnpg.io/poolerName': /./ },
  { [NAME]: /percona|postgres|mysql|mariadb|mongo|redis|valkey/, [COMPONENT]: /proxy$|router$/ },
  {
    '$image': /proxy$|^(?:envoy|nginx|socat)$/,
    '$port': /^(?:[56]432|3306|6379|27017)$/m,
    'gateway.envoyproxy.io/owning-gateway-name': /^$/,
  },
]

export const PROXIES_WITH_OWN_ROUTES: Matcher = [
  ...anyTrait(['$name', '$image', NAME], names.PROXY_WITH_OWN_ROUTES),
  { istio: /./ },
]

/** The proxies of one Gateway, and OpenShift's routers. The audit reads their routes if they are exported. */
export const PROXIES_OF_OTHER_ROUTES: Matcher = [
  { 'gateway.networking.k8s.io/gateway-name': /./ },
  { 'gateway.envoyproxy.io/owning-gateway-name': /./ },
  { 'ingresscontroller.operator.openshift.io/deployment-ingresscontroller': /./ },
]

/** A lookup goes to the pod of its own node, or to any pod if that node has none (openshift/kubernetes, PR 574). */
export const OPENSHIFT_DNS: Matcher = [{ 'dns.operator.openshift.io/daemonset-dns': /./ }]

export const METALLB_SPEAKERS: Matcher = [
  { $kind: /^DaemonSet$/, $image: /^(?:metallb-)?speaker$/m },
  ...anyTrait(['$namespace', '$name', 'app', NAME], /metallb/, { $kind: /^DaemonSet$/, $name: /speaker/ }),
]

/** What announces the address of a LoadBalancer Service, the likeliest first. `name` is in its `loadBalancerClass`. */
export const ANNOUNCERS: readonly { name: string; of: Matcher; hasOtherUse?: boolean }[] = [
  { name: 'metallb', of: METALLB_SPEAKERS },
  { name: 'purelb', of: [{ $image: /^lbnodeagent$/m }] },
  // It may only hold the address of the API.
  { name: 'kube-vip', of: [{ $image: /^kube-vip(?:-iptables)?$/m }], hasOtherUse: true },
]

/** The agents that give the pods of their node a network. */
export const NETWORK_AGENTS = anyTrait(
  ['$name', 'k8s-app'],
  /^(?:calico-node|(?:rke2-)?canal|cilium|(?:kube-)?flannel(?:-ds)?|weave-net|antrea-agent|ovnkube-node|kube-ovn-cni|kube-router)$/,
  { $kind: /^DaemonSet$/ },
)

export const API_CLIENTS: Matcher = [{ $name: names.API_CLIENT_NAME }]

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
      ...OPENSHIFT_DNS,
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
      { $name: /^istio-ingressgateway$/ },
      { 'gateway.networking.k8s.io/gateway-name': /./, 'gateway.istio.io/managed': /^(?!.*mesh)/ },
      // By their usual names: these proxies have kinds of route that are not read.
      { $image: /^(?:apisix|emissary|gloo-envoy-wrapper|cloudflared)$/ },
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
      { $name: names.OPERATOR_NAME },
      { $namespace: /^(?:kyverno|cert-manager|metallb-system)$/, $name: /(?:controller|cainjector)$/ },
    ],
  ],
  ['platform', [{ $kind: /^(?:DaemonSet|Node)$/ }, { $namespace: names.PLATFORM_NAMESPACE }]],
]

export const matches = (matcher: Matcher | undefined, traits: Traits) =>
  matcher?.some(patterns => Object.keys(patterns).every(key => patterns[key].test(traits[key] ?? ''))) ?? false

export const isEssential = ({ members, except }: Essential, traits: Traits) =>
  matches(members, traits) && !matches(except, traits)

export const roleOf = (traits: Traits, except?: Role): Role =>
  ROLES.find(([role, matcher]) => role !== except && matches(matcher, traits))?.[0] ?? 'application'

/** Undefined for a product whose replicas are independent, which is judged like any workload. */
export function productOf({ membership }: Pick<Workload, 'membership'>): Product | undefined {
  return membership?.product.voters || membership?.product.copies ? membership.product : undefined
}

export const applicationIdOf = (workload: Workload) => workload.application ?? toWorkloadId(workload)

export const applicationKeyOf = (workload: Workload) => keyOf(workload.application ?? workload)

/** Whether a workload serves what the storage system of `member` holds, as Ceph's S3 gateway does. */
export const isDaemonOf = ({ namespace, traits }: Workload, member: Workload) =>
  namespace === member.namespace && matches(member.membership?.product.daemons, traits)

/** Whether it calls something by name, for certain. */
export const needsDns = (links: readonly Link[]) => links.some(link => link.isCertain && !link.isByIp)

/** Only the first container counts, since a database or an application may have a pooler as a sidecar. */
export function isDatabaseProxy({ membership, kind, traits }: Workload): boolean {
  const [$image, $container] = [traits.$image, traits.$container].map(lines => lines.split('\n')[0])
  return !membership && kind !== 'Job' && matches(DATABASE_PROXIES, { ...traits, $image, $container })
}

/** An unknown program with volumes may be the database of its own release. */
export const isOwnStore = ({ kind, membership, role, pods }: Workload) =>
  kind === 'StatefulSet' && !membership && role === 'application' && pods.some(pod => pod.volumes.length > 0)

/** To its clients, the proxy of a database is one too. */
export function isDataStore(workload: Workload): boolean {
  if (isDatabaseProxy(workload)) return true
  const product = productOf(workload)
  return product ? product.csiDriver === undefined : workload.kind !== 'Job' && matches(DATA_STORES, workload.traits)
}

export const selectsNodes = ({ model: { nodeSelector = {}, affinity } }: Workload) =>
  Object.keys(nodeSelector).length > 0 || affinity?.nodeAffinity !== undefined

export const usesNodeFolder = ({ signs }: Pick<Workload, 'signs'>) =>
  Boolean(signs.claimsNodeFolder || signs.mountsNodeFolder || signs.sharesNodeData)

const SIGNS_OF_DATA: Matcher = [
  { $server: names.VENDOR_DATABASE },
  { $replication: /shards|drives/ },
  { $replication: /peers/, $volume: /emptyDir/ },
]

/** Without a claim, data may still be in memory, in an `emptyDir` or in a folder of the node. */
export const mayHoldData = ({ pods, traits, signs }: Workload) =>
  pods.some(pod => pod.volumes.length > 0) ||
  usesNodeFolder({ signs }) ||
  matches([...DATA_STORES, ...QUORUM_PROGRAMS, ...SIGNS_OF_DATA], traits)

/** Its program, its settings or a claim for each pod suggest that its pods vote or copy each other. */
export const hasSignOfMajority = ({ kind, pods, traits, proof }: Workload) =>
  proof !== undefined ||
  (!['Deployment', 'DaemonSet'].includes(kind) && pods.some(pod => pod.volumes.length > 0)) ||
  matches([...DATA_STORES, ...QUORUM_PROGRAMS, { $replication: /./ }], traits)

/** The DNS reads its records from the API. The kubelets keep a DaemonSet's pods, and nothing else is asked of it. */
export const needsApi = ({ role, kind, traits, isController = false, mayNeedApi = false }: Workload) =>
  kind !== 'DaemonSet' &&
  (isController ||
    mayNeedApi ||
    ['controller', 'admission', 'dns'].includes(role) ||
    (role === 'platform' && matches(API_CLIENTS, traits)))

export function membershipOf(traits: Traits): Membership | undefined {
  const labelled = PRODUCTS.find(({ members }) => matches(members, traits))
  const product = labelled ?? PRODUCTS.find(({ images }) => matches(images, traits))
  if (product === undefined) return undefined
  const [isVoter, holdsData] = [matches(product.voters, traits), matches(product.copies, traits)]
  // A node that only routes requests must not borrow the verdict of those that vote or hold data.
  if ((product.voters || product.copies) && !isVoter && !holdsData && !matches(product.observers, traits))
    return undefined
  const labels = product.groupBy?.map(key => traits[key]).filter(Boolean) ?? []
  return {
    product,
    installation: labels.join('-') || traits.$name.replace(product.nameSuffix ?? '', ''),
    isVoter,
    holdsData,
    isUnlabelled: !labelled,
  }
}

/** Routes that the dump does not show may lead to any application that has a Service, but hardly to a database. */
export const mayBePublished = (workload: Workload) =>
  workload.role === 'application' && !workload.entries && !workload.isUnexposed && !isDataStore(workload)
