/**
 * Turns the objects of a kubectl dump into the nodes and workloads that the audit simulates. What the simulator cannot
 * represent is recorded in each workload's `caveats`.
 */
import type { WorkloadDescription } from '../../worlds/platform/description.ts'
import { caveatsWhere } from '../wording/caveats.ts'
import { restartsEmpty } from './databases.ts'
import { INSTANCE, type Traits } from './products.ts'
import {
  findApiUse,
  isDataStore,
  matches,
  mayHoldData,
  membershipOf,
  NODE_HELPERS,
  productOf,
  QUORUM_PROGRAMS,
  roleOf,
} from './traits.ts'
import type { Cluster, ClusterNode, Workload } from '../types.ts'
import { findProof } from './find-proofs.ts'
import { importNodes, isSystemStaticPod } from './import-nodes.ts'
import { findApplications } from './installations.ts'
import { findOperators, findSelections } from '../graph/leaders.ts'
import { checkCount, LIMITS } from '../input/limits.ts'
import { findLinks } from '../graph/links.ts'
import { hasReadyCondition, type Dump, type Pod } from '../input/objects.ts'
import { CONTROLLER_KINDS, groupByOwner, PLAIN_OWNER_KINDS, type PodGroup } from './owners.ts'
import { findPlugins } from '../graph/plugins.ts'
import { findPlacementCaveats, toPodFields } from './pod-fields.ts'
import { findPooledReplicas } from '../graph/poolers.ts'
import { gatherProductSettings, isAsynchronous } from './product-settings.ts'
import { findEntries, findGates, ROUTE_KINDS } from '../graph/routes.ts'
import { indexBackends, isNodeLocalDns, type ImportedWorkload } from '../graph/services.ts'
import { settingsKeyOf } from '../input/settings.ts'
import { hasUnplacedCall } from '../graph/start-calls.ts'
import { findDriverLinks } from '../graph/start-links.ts'
import { doesLonghornDeletePods, importStorage, indexLonghornReplicas, type ReplicaIndex } from './storage.ts'
import { findTiebreakers } from './tiebreakers.ts'
import { hasInjectedContainers, importWebhooks } from '../graph/webhooks.ts'

const DATALESS_VOLUME = /^(?:configMap|projected|downwardAPI|emptyDir|)$/
const CLUSTER_NAME_LABEL = /(?:^|\/)cluster(?:-?name)?$/

export function importCluster(dump: Dump): Cluster {
  // A Terminating pod frees its room long before the first eviction.
  const pods = [...dump.Pod.values()].filter(
    ({ metadata, status }) => status.phase !== 'Succeeded' && status.phase !== 'Failed' && !metadata.deletionTimestamp,
  )
  const groups = groupByOwner(
    dump,
    pods.filter(pod => !isSystemStaticPod(pod)),
  ).filter(
    group =>
      !matches(NODE_HELPERS, traitsOf(dump, group)) &&
      (group.kind !== 'Job' || group.pods.some(pod => isServing(dump, pod))),
  )
  const perPodLabels = new Set(groups.flatMap(findPerPodLabels))
  const countedPods = new Set(groups.flatMap(group => group.pods.filter(pod => isServing(dump, pod))))
  const longhornReplicas = indexLonghornReplicas(dump)
  const nodes = importNodes(dump)
  const imported = groups
    .map(group => ({
      ...group,
      workload: toWorkload(dump, group, perPodLabels, longhornReplicas),
      settings: [...new Set(group.pods.map(settingsKeyOf))].flatMap(key => dump.settings.get(key) ?? []),
    }))
    .filter(({ workload }) => workload.desired > 0)
  const workloads = relateWorkloads(dump, imported, nodes)
  checkCount(
    workloads.reduce((sum, { desired }) => sum + desired, 0),
    LIMITS.pods,
    'pods',
  )
  const version = [...dump.Node.values()][0].status.nodeInfo?.kubeletVersion ?? ''
  return {
    name: Object.entries(nodes[0].nodeFields.labels ?? {}).find(([key]) => CLUSTER_NAME_LABEL.test(key))?.[1],
    hasServices: dump.Service.size > 0,
    hasOtherRoutes: [...ROUTE_KINDS, 'Route' as const].some(kind => dump[kind].size > 0),
    nodes,
    workloads,
    otherPods: pods
      .filter(pod => dump.Node.has(pod.spec.nodeName) && !countedPods.has(pod))
      .map(pod => ({ ...toPodFields([pod]), name: pod.metadata.name, kind: 'pod', on: [pod.spec.nodeName] })),
    webhooks: importWebhooks(dump, workloads, imported.map(hasInjectedContainers)),
    minorVersion: Number(/^v1\.(\d+)/.exec(version)?.[1]) || undefined,
    hasPods: pods.length > 0,
    gap: findGap(dump, pods),
  }
}

/** Adds to each workload its application, what it calls and what publishes it. */
function relateWorkloads(dump: Dump, imported: readonly ImportedWorkload[], nodes: readonly ClusterNode[]): Workload[] {
  const backends = indexBackends(dump, imported)
  const tiebreakers = findTiebreakers(imported, backends)
  const applications = findApplications(imported, backends, nodes, tiebreakers)
  const grouped = imported.map((each, i) => {
    const application = applications.get(i)
    // An arbitrator of no known installation is an ordinary workload.
    const membership = application || !each.workload.membership?.isVoter ? each.workload.membership : undefined
    const lacksConfigMaps = each.settings.some(settings => settings.lacksConfigMaps)
    const missing = caveatsWhere({
      'missing-config': each.settings.some(settings => settings.hasMissingConfig),
      'start-call':
        each.workload.model.kind !== 'pod' && each.settings.some(settings => hasUnplacedCall(settings, backends)),
    })
    const caveats = [...each.workload.caveats, ...missing]
    const votesFor = tiebreakers.get(i)
    return { ...each, workload: { ...each.workload, application, membership, votesFor, lacksConfigMaps, caveats } }
  })
  const selections = findSelections(dump, grouped, backends)
  const leaderFields = new Map(
    [...selections].flatMap(([service, { pods, followsLeader, namesPrimary }]) =>
      followsLeader
        ? pods.map(
            pod => [`${service.split('/')[0]}/${pod}`, { isLeader: true, isNamedPrimary: namesPrimary }] as const,
          )
        : [],
    ),
  )
  const [entries, gates] = [findEntries(dump, grouped, backends), findGates(dump, grouped, backends)]
  const { links, startLinks, hasUnseenTarget } = findLinks(dump, grouped, backends, selections, entries)
  const driverLinks = findDriverLinks(dump, grouped)
  const exposed = new Set([...backends.values()].flat())
  const called = new Set(links.flat().flatMap(link => (link.isCertain ? link.backends : [])))
  const reached = new Set([
    ...[...links, ...gates.values()].flat().flatMap(link => link.backends),
    ...[...backends].flatMap(([key, positions]) =>
      ['LoadBalancer', 'NodePort'].includes(dump.Service.get(key)?.spec.type ?? '') ? positions : [],
    ),
  ])
  const productSettings = gatherProductSettings(dump, grouped, links)
  const workloads = grouped.map(each => each.workload)
  const related = grouped.map((each, i) => {
    const { namespace, pods } = each.workload
    const storeCaveats = exposed.has(i) && sharesDataAmongNodes(each) ? (['local-disk', 'quorum'] as const) : []
    const workload: Workload = {
      ...each.workload,
      pods: pods.map(pod => ({ ...pod, ...leaderFields.get(`${namespace}/${pod.name}`) })),
      caveats: [
        ...each.workload.caveats,
        ...storeCaveats,
        ...caveatsWhere({
          'ephemeral-data': exposed.has(i) && restartsEmpty(each.workload),
          'proxy': hasUnseenTarget[i],
        }),
      ],
      plugins: findPlugins(dump, each, backends),
      links: [...findPooledReplicas(dump, each.workload, workloads), ...links[i]],
      startLinks: [...startLinks[i], ...driverLinks[i]],
      entries: entries.get(i),
      gates: gates.get(i),
      isUnexposed: backends.size > 0 && !exposed.has(i),
      isNodeLocalDns: each.workload.role === 'dns' && isNodeLocalDns(dump, backends, i),
      listedVoterCount: Math.max(0, ...each.settings.map(({ listedVoterCount }) => listedVoterCount)),
      primaryNode: each.settings.at(0)?.primaryNode,
      replicationSettings: productSettings[i],
      isAsynchronous: isAsynchronous(dump, each.workload, productSettings[i].flat()),
    }
    const apiUse = findApiUse(workload, {
      electsLeaderInApi: each.settings.some(settings => settings.electsLeaderInApi),
      readsApi: each.settings.some(settings => settings.readsApi),
      hasOwnToken: each.settings.some(settings => settings.hasOwnToken),
      isCalled: called.has(i),
      isReached: reached.has(i),
    })
    return {
      ...each,
      workload: { ...workload, ...apiUse, hasIndependentPods: hasIndependentPods({ ...each, workload }) },
    }
  })
  return related.map((each, i) => ({
    ...each.workload,
    proof: findProof(i, related),
    operators: each.workload.pods.some(pod => pod.isLeader) ? findOperators(each, related) : undefined,
  }))
}

function sharesDataAmongNodes({ workload, settings }: ImportedWorkload): boolean {
  const { membership, role, desired, application, caveats, traits } = workload
  if (membership || role === 'ingress' || role === 'dns' || (desired === 1 && !application)) return false
  const claimsHostPath = caveats.includes('local-disk') && !traits.$volume.includes('hostPath')
  return claimsHostPath || settings.some(each => each.keepsFilesOnNode)
}

/** Settings that the dump does not show, in a Secret or a missing ConfigMap, could still describe a quorum. */
function hasIndependentPods({ workload, settings }: ImportedWorkload): boolean {
  const { kind, application, membership, traits, pods } = workload
  return (
    kind === 'StatefulSet' &&
    !(application ?? membership ?? traits.$replication) &&
    !mayHoldData(workload) &&
    !isDataStore(workload) &&
    !pods.some(pod => pod.isLeader) &&
    traits.$volume.split('\n').every(type => DATALESS_VOLUME.test(type)) &&
    !settings.some(each => each.lacksConfigMaps || each.hasHiddenAddresses)
  )
}

/** Every cluster runs pods in a system namespace, and a bound volume's claim exists in some namespace. */
function findGap(dump: Dump, pods: readonly Pod[]): Cluster['gap'] {
  const namespaces = [...new Set(pods.map(pod => pod.metadata.namespace))]
  if (namespaces.length === 1 && ['default', 'kube-system'].includes(namespaces[0])) return 'unscoped'
  const hasSystemPods = namespaces.some(namespace => /^(?:kube-system$|openshift-)/.test(namespace))
  const lacksClaims = [...dump.PersistentVolume.values()].some(
    ({ spec: { claimRef }, status }) =>
      status.phase === 'Bound' &&
      claimRef &&
      !namespaces.includes(claimRef.namespace) &&
      !dump.PersistentVolumeClaim.has(`${claimRef.namespace}/${claimRef.name}`),
  )
  return pods.length > 0 && (!hasSystemPods || lacksClaims) ? 'partial' : undefined
}

function isOnReadyNode(dump: Dump, pod: Pod): boolean {
  const node = dump.Node.get(pod.spec.nodeName)
  return node !== undefined && hasReadyCondition(node)
}

/** A sealed Vault neither votes nor serves, even if its probe keeps it Ready. */
const isSealed = ({ metadata: { labels } }: Pod) => (labels['vault-sealed'] ?? labels['openbao-sealed']) === 'true'
const isServing = (dump: Dump, pod: Pod) => hasReadyCondition(pod) && !isSealed(pod) && isOnReadyNode(dump, pod)

function findPerPodLabels({ namespace, pods }: PodGroup): string[] {
  return [...new Set(pods.flatMap(pod => Object.keys(pod.metadata.labels)))]
    .filter(key => pods.some(pod => pod.metadata.labels[key] !== pods[0].metadata.labels[key]))
    .map(key => `${namespace}/${key}`)
}

/** Read from the first pod or, if there is none, from the template. */
function traitsOf(dump: Dump, { namespace, kind, name, controller, pods }: PodGroup): Traits {
  const { metadata, spec } = pods.at(0) ?? controller?.spec.template ?? {}
  const containers = spec?.containers ?? []
  const images = containers.map(container => container.image.split(':')[0]).join('\n')
  return {
    ...metadata?.labels,
    ...Object.fromEntries(containers.flatMap(({ env }) => env.map(variable => [`$${variable.name}`, variable.value]))),
    $program: '',
    $server: images,
    ...(pods.length > 0 && dump.settings.get(settingsKeyOf(pods[0]))?.traits),
    $namespace: namespace,
    $kind: kind,
    $name: name,
    $owner: controller?.metadata.ownerReferences.at(0)?.kind ?? '',
    $image: images,
    $tag: containers.at(0)?.image.split(':')[1] ?? '',
    $container: containers.map(container => container.name).join('\n'),
    $port: containers.flatMap(({ ports }) => ports.map(port => port.containerPort)).join('\n'),
    $volume: spec?.volumes.map(volume => volume.type).join('\n') ?? '',
  }
}

function releaseOf({ controller }: PodGroup, traits: Traits): string | undefined {
  const { annotations, ownerReferences = [], labels = {} } = controller?.metadata ?? {}
  const helmRelease = annotations?.['meta.helm.sh/release-name']
  // The `release` label may also mean `stable` or `canary`, or only be there for Prometheus to select the pod.
  const legacyRelease = [traits.release, labels.release].find(
    name => name && !/^(?:stable|canary|latest)$|prom/.test(name),
  )
  const owner = ownerReferences.at(0)?.name
  return [helmRelease, owner, traits[INSTANCE], labels[INSTANCE], legacyRelease].find(Boolean)
}

function toWorkload(
  dump: Dump,
  group: PodGroup,
  perPodLabels: ReadonlySet<string>,
  longhornReplicas: ReplicaIndex,
): Workload {
  const { namespace, kind, name, controller } = group
  const declaredPodCount = kind === 'DaemonSet' ? controller?.status.desiredNumberScheduled : controller?.spec.replicas
  const desired = declaredPodCount ?? Math.max(1, group.pods.length)
  const traits = traitsOf(dump, group)
  const membership = membershipOf(traits)
  const cannotCreatePods = controller?.status.conditions.some(
    ({ type, status }) => type === 'ReplicaFailure' && status === 'True',
  )
  const identity = {
    namespace,
    kind,
    name,
    desired,
    traits,
    membership,
    role: roleOf(traits),
    release: releaseOf(group, traits),
    cannotCreatePods,
  }
  if (group.pods.length === 0) {
    const model = { name, kind: 'pod', replicas: 0, on: [] } as const
    return {
      ...identity,
      isStateful: kind === 'StatefulSet',
      priority: 0,
      model,
      pods: [],
      caveats: caveatsWhere({ 'no-pods': !cannotCreatePods }),
    }
  }
  const ordinalOf = (pod: Pod) => (kind === 'StatefulSet' ? Number(pod.metadata.name.split('-').at(-1)) : 0)
  const servingPods = group.pods.filter(pod => isServing(dump, pod)).sort((a, b) => ordinalOf(a) - ordinalOf(b))
  const pendingPods = group.pods.filter(pod => !pod.spec.nodeName)
  const pods = [...new Set([...servingPods, ...pendingPods, ...group.pods])]
  const storage = importStorage(dump, pods, servingPods, longhornReplicas)
  const isRead = CONTROLLER_KINDS.some(readKind => readKind === kind)
  const hasOperator = !isRead && ![...PLAIN_OWNER_KINDS, 'Pod', 'Node'].includes(kind)
  const isQuorumProgram = kind !== 'Job' && matches(QUORUM_PROGRAMS, traits)
  const isDeletedByLonghorn = storage.isOnLonghorn && isRead && doesLonghornDeletePods(dump, kind)
  // Once Longhorn has deleted the old pod, nothing holds its name or its volume, as for a Deployment without one.
  const modelKind = isDeletedByLonghorn
    ? 'deployment'
    : modelKindOf(
        kind,
        hasOperator && (storage.volume !== undefined || (storage.hasClaims && membership !== undefined)),
      )
  const isReplaced = modelKind !== 'pod'
  return {
    ...identity,
    isStateful: kind === 'StatefulSet' || storage.volume !== undefined || isQuorumProgram,
    priority: pods[0].spec.priority,
    nodeFolders: storage.nodeFolders,
    pods: servingPods.map(({ metadata, spec }, i) => ({
      name: metadata.name,
      node: spec.nodeName,
      isPrimary: matches(membership?.product.primary, metadata.labels),
      labels: metadata.labels,
      volumes: storage.volumesByPod[i],
    })),
    model: {
      ...toPodFields(pods),
      name,
      kind: modelKind,
      // A pod that has a node but is not ready is left out: nothing says that its replacement would work.
      replicas: Math.max(
        servingPods.length,
        isReplaced ? Math.min(desired, servingPods.length + pendingPods.length) : 0,
      ),
      on: servingPods.map(pod => pod.spec.nodeName),
      podNames: servingPods.map(pod => pod.metadata.name),
      podManagementPolicy: hasOperator ? 'Parallel' : controller?.spec.podManagementPolicy,
      ...(isReplaced && {
        volume: isDeletedByLonghorn ? undefined : storage.volume,
        persistentVolumes: storage.persistentVolumes,
      }),
    },
    caveats: [
      ...storage.caveats,
      ...(isReplaced ? findPlacementCaveats(pods, controller?.spec.template?.spec, perPodLabels) : []),
      ...caveatsWhere({
        'no-pods': pods.some(({ spec }) => spec.nodeName !== '' && !dump.Node.has(spec.nodeName)),
        'no-controller': isRead && !controller,
        'unreadable': [controller, ...pods].some(object => object?.hasUnreadField),
        'owner': hasOperator,
        'quorum':
          !productOf({ membership }) && (((kind === 'StatefulSet' || hasOperator) && desired > 1) || isQuorumProgram),
        'longhorn-policy': isDeletedByLonghorn === undefined,
        'mixed': servingPods.length > desired,
        'unready': isReplaced && servingPods.length < desired,
      }),
    ],
  }
}

/**
 * Pods that exist once per node never move, so they are imported as they are. Those of an operator are replaced like a
 * StatefulSet's if each has its volume, and otherwise like a Deployment's.
 */
function modelKindOf(kind: string, isStateful: boolean): WorkloadDescription['kind'] {
  if (kind === 'Pod' || kind === 'Node' || kind === 'DaemonSet') return 'pod'
  return kind.startsWith('StatefulSet') || isStateful ? 'statefulset' : 'deployment'
}
