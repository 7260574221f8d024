/**
 * Reads the environment, the arguments and the mounted ConfigMaps of pods, and the annotations of Ingresses, once the
 * whole dump is known. Values may be secrets, so none is kept: only the names of objects of the dump, flags and counts.
 */
import * as v from 'valibot'
import type { Replication } from '../types.ts'
import { createResolver, findAddresses, indexPublicHosts, isDispensable, type Address } from './addresses.ts'
import { findHostsInFile, withoutComments } from './files.ts'
import type { Dump, NamedService, Pod } from './objects.ts'

/** Objects as they were parsed: a pod of each owner by `settingsKeyOf`, and the others by `namespace/name`. */
export interface RawObjects {
  readonly pods: Map<string, { readonly pod: Pod; readonly spec: unknown }>
  readonly configMaps: Map<string, unknown>
  readonly ingressAnnotations: Map<string, unknown>
}

interface Variable {
  readonly name?: unknown
  readonly value?: unknown
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath?: unknown }
    readonly secretKeyRef?: { readonly name?: unknown }
    readonly configMapKeyRef?: { readonly name?: unknown; readonly key?: unknown }
  }
}

interface Container {
  readonly env?: readonly (Variable | null)[]
  readonly envFrom?: readonly ({ configMapRef?: { name?: unknown }; secretRef?: { name?: unknown } } | null)[]
  readonly command?: readonly unknown[]
  readonly args?: readonly unknown[]
  readonly ports?: readonly ({ readonly name?: unknown } | null)[]
}

interface FileSource {
  readonly configMap?: { readonly name?: unknown; readonly items?: readonly ({ readonly key?: unknown } | null)[] }
  readonly projected?: { readonly sources?: readonly (FileSource | null)[] }
}

const VOTER_LIST_VARIABLE = /^(?:ETCD_INITIAL_CLUSTER|ZOO(?:KEEPER)?_SERVERS|\w*QUORUM_VOTERS|\w*CLUSTER_ADDRESS)$/
const HIDDEN_ADDRESS_VARIABLE = /host|addr|server|ur[il]|dsn|endpoint|connection|database|(?:^|_)db(?:_|$)/i
const LEADER_ELECTION = /leader.?elect(?:ion)?(?![\w-]*[= ]false)/i
const API_OPTION =
  /--(?:kube-?config|kubelet-|watch-?namespace|(?:source|resource|watch)s?[= ](?:ingress|service|pod|node|crd)(?:e?s)?(?![\w./:-]))/i
const REPLICATION_FACTOR = /replication.?factor\W{1,4}(\d)\b/i
const AUTHENTICATION_ANNOTATION = /auth-url$|forward-?auth/
/** These name hosts that no request waits for. */
const PASSIVE_ANNOTATION = /last-applied|mirror|default-backend|redirect|alias|vhost|link|monitor|homepage|external-dns/
/** The first that matches the settings of a stateful workload wins. */
const REPLICATION_SIGNS: readonly (readonly [Replication, RegExp])[] = [
  ['shards', /replication.?factor\W{1,4}1\b/i],
  ['peers', /replication.?factor\W{1,4}[3-9]\b/i],
  ['shards', /shard|slots|hash.?ring|cluster-enabled\W+yes|(?:redis|valkey).cluster/i],
  // A list of several masters names no fixed one.
  ['peers', /master.{0,80}-0\b[^\s,]{0,120},[^\s,]{0,80}-1\b/i],
  ['fixed-primary', /(?:master|primary|replicaof|slaveof).{0,80}-0\b/i],
  // A way to find the other members, or the address of a second one.
  ['peers', /(?<![a-z])(?:join|peers?|seeds?|raft|gossip|serf|p2p|quorum|memberlist|replication)(?![a-z])/i],
  [
    'peers',
    /bootstrap(?!.?servers?|\.\w)|(?<![a-z.])cluster(?:ing)?(?!.?(?:local|domain))|[a-z]-(?:1\.[a-z]|\{0\.\.)/i,
  ],
]
const STATELESS_OWNERS = ['ReplicaSet', 'DaemonSet', 'Job', 'Node']
/** `$(NAME)` as Kubernetes expands it, or `${NAME}` and `$NAME` as a shell does. */
const REFERENCE_PATTERN = /\$(?:\(([\w.-]+)\)|\{(\w+)\}|(\w+))/g
/** Variables that repeat each other could otherwise grow exponentially. */
const MAX_EXPANDED_CHARACTERS = 2_000

/** The pods of one owner have the same settings. */
export const settingsKeyOf = ({ metadata: { namespace, name, ownerReferences } }: Pod) =>
  `${namespace}/${ownerReferences.at(0)?.kind}/${ownerReferences.find(({ kind }) => kind !== 'Node')?.name ?? name}`

export function readSettings(dump: Dump, { pods, configMaps }: RawObjects): void {
  const resolve = createResolver(dump)
  // Many workloads have the same variables.
  const addressesBySetting = new Map<string, Address[]>()
  function addressesOf(name: string, value: string): Address[] {
    const key = `${name}=${value}`
    if (!addressesBySetting.has(key)) addressesBySetting.set(key, findAddresses(name, value))
    return addressesBySetting.get(key)!
  }
  const hostsByFile = new Map<string, string[]>()
  function hostsOf(file: string): string[] {
    if (!hostsByFile.has(file)) hostsByFile.set(file, findHostsInFile(file))
    return hostsByFile.get(file)!
  }
  const publicHosts = indexPublicHosts(dump)
  const classes = new Set([...dump.Ingress.values()].map(ingress => ingress.className))
  for (const [key, { pod, spec }] of pods) {
    const { namespace } = pod.metadata
    const { containers, initContainers } = spec as Record<string, readonly Container[] | undefined>
    const environments = [...listOf(containers), ...listOf(initContainers)].map(container =>
      readEnvironment(container, namespace, configMaps),
    )
    const values = environments.flatMap(({ values }, i) => {
      // An init container runs only when the pod starts, unless it is a sidecar.
      const init =
        i < pod.spec.containers.length ? undefined : pod.spec.initContainers.at(i - pod.spec.containers.length)
      return [...values].map(([name, value]) => ({ name, value, isRunning: !init || init.restartPolicy === 'Always' }))
    })
    const { files, lacksFiles } = readFiles(spec, namespace, configMaps)
    function servicesAt({ host, isCertain }: Address, setting: number, isMentioned: boolean): NamedService[] {
      const address = resolve(host, namespace)
      if (address === undefined) {
        // A public address may only be there to build links, and one that several Services share names none of them.
        const published = publicHosts.get(host) ?? []
        return isCertain && published.length === 1
          ? [{ service: published[0], isCertain: false, isMentioned: true, setting }]
          : []
      }
      const pod = dump.Pod.has(`${address.service.split('/')[0]}/${address.pod}`) ? address.pod : undefined
      return [{ ...address, pod, isCertain: isCertain && !isMentioned, isMentioned, setting }]
    }
    const services = [
      ...(dump.Service.size > 0 ? values : []).flatMap(({ name, value, isRunning }, i) =>
        addressesOf(name, value).flatMap(({ host, isCertain }) =>
          servicesAt({ host, isCertain: isCertain && isRunning }, i, false),
        ),
      ),
      ...files.flatMap((file, i) =>
        hostsOf(file).flatMap(host => servicesAt({ host, isCertain: true }, values.length + i, true)),
      ),
    ]
    const lines = values.map(({ name, value }) => `${name}=${value}`)
    const mayHoldData = !STATELESS_OWNERS.includes(pod.metadata.ownerReferences.at(0)?.kind ?? '')
    const portNames = listOf(containers).flatMap(container => listOf(container.ports).map(port => port?.name))
    const voterLists = values.filter(({ name }) => VOTER_LIST_VARIABLE.test(name))
    const factors = lines.flatMap(line => REPLICATION_FACTOR.exec(line)?.[1] ?? []).map(Number)
    const { serviceAccountName, automountServiceAccountToken } = spec as Record<string, unknown>
    dump.settings.set(key, {
      services,
      secrets: environments.flatMap(({ secrets }) => secrets),
      hasHiddenAddresses: environments.some(({ hasHiddenAddresses }) => hasHiddenAddresses),
      lacksConfigMaps: lacksFiles || environments.some(({ lacksConfigMaps }) => lacksConfigMaps),
      electsLeaderInApi: lines.some(line => LEADER_ELECTION.test(line)),
      readsApi: values.some(({ name, value, isRunning }) => name === '' && isRunning && API_OPTION.test(value)),
      hasOwnToken:
        Boolean(serviceAccountName) && serviceAccountName !== 'default' && automountServiceAccountToken !== false,
      replicationFactor: factors.length > 0 ? Math.min(...factors) : undefined,
      replication: mayHoldData
        ? findReplication(pod.metadata.name, [...lines, ...portNames, ...files.flatMap(withoutComments)].join('\n'))
        : undefined,
      listedVoterCount: Math.max(0, ...voterLists.map(({ value }) => countVoters(value))),
      ingressClasses: values
        .flatMap(({ name, value }) => (name === '' ? (/ingress[.-]?class[= ]([\w.-]+)/i.exec(value)?.[1] ?? []) : []))
        .filter(name => classes.has(name)),
    })
  }
}

/** A name may reveal shards, but `cluster` in a name does not show that the pods copy each other. */
const findReplication = (name: string, settings: string) =>
  REPLICATION_SIGNS.find(([kind, sign]) => sign.test(settings) || (kind === 'shards' && sign.test(name)))?.[0]

/** A proxy fails each request whose authentication service does not answer. Other annotations only suggest a need. */
export function readGates(dump: Dump, { ingressAnnotations }: RawObjects): void {
  const [resolve, publicHosts] = [createResolver(dump), indexPublicHosts(dump)]
  for (const [key, annotations] of ingressAnnotations) {
    if (!v.is(TEXT_RECORD, annotations)) continue
    const { metadata, hosts, services } = dump.Ingress.get(key)!
    const own = services.map(({ name }) => `${metadata.namespace}/${name}`)
    const gates = Object.entries(annotations).flatMap(([name, value]) => {
      if (PASSIVE_ANNOTATION.test(name) || isDispensable(name)) return []
      const isAuthentication = AUTHENTICATION_ANNOTATION.test(name)
      // A proxy runs in another namespace, so a short name is not one of this Ingress's neighbours.
      return findHostsInFile(value.replaceAll(/\$(?:http_)?host\b/g, () => hosts.at(0) ?? '')).flatMap(host => {
        const internal = resolve(host, '')?.service
        const published = isAuthentication ? (publicHosts.get(host) ?? []) : []
        const named = (internal ? [internal] : published).filter(service => !own.includes(service))
        return named.map(service => ({ service, isCertain: isAuthentication && named.length === 1 }))
      })
    })
    dump.gates.set(key, gates)
  }
}

/** The contents of the ConfigMaps that a pod mounts. */
function readFiles(spec: unknown, namespace: string, configMaps: RawObjects['configMaps']) {
  const sources = listOf((spec as { volumes?: readonly (FileSource | null)[] }).volumes)
    .flatMap(volume => [volume, ...listOf(volume?.projected?.sources)])
    .flatMap(source => source?.configMap ?? [])
    // Every pod mounts the certificate of the API.
    .filter(({ name }) => !String(name).endsWith('-ca.crt'))
    .map(({ name, items }) => ({ key: `${namespace}/${String(name)}`, items: listOf(items) }))
  const files = sources.flatMap(({ key, items }) => {
    const data = configMaps.get(key)
    return Object.entries(v.is(TEXT_RECORD, data) ? data : {})
      .filter(([name]) => items.length === 0 || items.some(item => item?.key === name))
      .map(([, file]) => file)
  })
  return { files, lacksFiles: configMaps.size === 0 && sources.length > 0 }
}

/** ZooKeeper separates its servers with spaces or with semicolons, which may also precede a client port. */
const countVoters = (list: string) => list.split(/[\s,;]+/).filter(entry => /[a-z]|\d\.\d/i.test(entry)).length

const listOf = <T>(items: readonly T[] | undefined): readonly T[] => (Array.isArray(items) ? (items as T[]) : [])

const TEXT_RECORD = v.record(v.string(), v.string())

/** `values` holds the expanded variables by name, and the command line under an empty name. */
function readEnvironment(container: Container, namespace: string, configMaps: RawObjects['configMaps']) {
  const values = new Map<string, string>()
  const secrets: string[] = []
  let hasHiddenAddresses = false
  let lacksConfigMaps = false
  function dataOf(name: unknown): Record<string, string> | undefined {
    const data = configMaps.get(`${namespace}/${String(name)}`)
    lacksConfigMaps ||= configMaps.size === 0
    return v.is(TEXT_RECORD, data) ? data : undefined
  }
  // Kubernetes gives each pod a variable with the address of each Service of its namespace.
  const valueOf = (name: string) =>
    values.get(name)?.slice(0, MAX_EXPANDED_CHARACTERS) ??
    /^(\w+)_SERVICE_HOST$/.exec(name)?.[1].replaceAll('_', '-').concat(`.${namespace}`) ??
    (name.endsWith('PORT') ? '0' : undefined)
  const expand = (text: string) =>
    text.replace(
      REFERENCE_PATTERN,
      (_, ...names: (string | undefined)[]) => valueOf(names[0] ?? names[1] ?? names[2]!) ?? '*',
    )

  for (const source of listOf(container.envFrom)) {
    const data = source?.configMapRef && dataOf(source.configMapRef.name)
    for (const [name, value] of Object.entries(data ?? {})) values.set(name, value)
    if (source?.secretRef) secrets.push(String(source.secretRef.name))
    hasHiddenAddresses ||= !data
  }
  for (const variable of listOf(container.env)) {
    const name = String(variable?.name)
    const { fieldRef, secretKeyRef, configMapKeyRef } = variable?.valueFrom ?? {}
    const value = configMapKeyRef ? dataOf(configMapKeyRef.name)?.[String(configMapKeyRef.key)] : variable?.value
    if (typeof value === 'string') values.set(name, value.includes('$') ? expand(value) : value)
    else if (fieldRef?.fieldPath === 'metadata.namespace') values.set(name, namespace)
    else if (secretKeyRef ?? configMapKeyRef) hasHiddenAddresses ||= HIDDEN_ADDRESS_VARIABLE.test(name)
    if (secretKeyRef) secrets.push(String(secretKeyRef.name))
  }
  values.set('', expand([...listOf(container.command), ...listOf(container.args)].join(' ')))
  return { values, secrets, hasHiddenAddresses, lacksConfigMaps }
}
