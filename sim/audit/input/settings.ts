/**
 * Reads the environment, the arguments, the probes and the mounted ConfigMaps of pods, and the annotations of
 * Ingresses, once the whole dump is known. Values may be secrets, so none is kept: only the names of objects of the
 * dump, flags and counts.
 */
import { memoize } from 'es-toolkit/function'
import * as v from 'valibot'
import { PROOFS } from '../facts/proofs.ts'
import { listFileServers } from '../facts/storage.ts'
import { createLocator, type Locator } from '../graph/absent-services.ts'
import { findAddresses, indexPublicHosts, isDispensable, type Address } from '../graph/addresses.ts'
import { createStartCallFinder } from '../graph/start-calls.ts'
import { createRegistryFinder } from '../graph/start-links.ts'
import { VOTER_LIST_VARIABLE } from '../guesses/replication.ts'
import { API_OPTION, AUTHENTICATION_ANNOTATION, LEADER_ELECTION, PASSIVE_ANNOTATION } from '../guesses/settings.ts'
import type { Dump, NamedService } from './dump.ts'
import { decodeFile, findAddressesInFile, withoutComments } from './files.ts'
import { hasReadyCondition } from './objects.ts'
import {
  containersOf,
  findAbsentObjects,
  findMainContainer,
  keepsDataInScratch,
  keepsFilesOnNode,
  listOf,
  readEnvironment,
  readFiles,
  TEXT_RECORD,
  withoutSidecarVolumes,
  type RawObjects,
  type RawSpec,
} from './pod-spec.ts'
import { findReplicationSettings } from './replication-settings.ts'
import { findFixedPrimary, findReplication, findVaultStorage } from './replication.ts'
import { runsTool } from './tools.ts'

const STATELESS_OWNERS = ['ReplicaSet', 'DaemonSet', 'Job', 'Node']
/** MongoDB's option, the key of its file, and the variable of Bitnami's image. */
const REPLICA_SET = /--replSet\b|replSetName|^MONGODB_REPLICA_SET_MODE=\w/m

/** A variable or, under an empty name, a command line. */
interface Setting {
  readonly name: string
  readonly value: string
  readonly isInit: boolean
  /** An init container runs only when the pod starts, unless it is a sidecar. */
  readonly isRunning: boolean
}

export function readSettings(dump: Dump, raw: RawObjects): void {
  const locate = createLocator(dump)
  readGates(dump, raw, locate)
  const [findServices, findRegistries] = [createServiceFinder(dump, locate), createRegistryFinder(dump, locate)]
  const findStartCalls = createStartCallFinder(dump, locate)
  const replicationSettingsIn = memoize(findReplicationSettings)
  const classes = new Set([...dump.Ingress.values()].map(ingress => ingress.className))
  for (const [key, { pod, spec: rawSpec }] of raw.pods) {
    const [{ namespace, name: podName, ownerReferences }, spec] = [pod.metadata, rawSpec as RawSpec]
    const environments = containersOf(spec).map(container => readEnvironment(container, namespace, raw.configMaps))
    const values = environments.flatMap(({ values }, i): Setting[] => {
      const isInit = i >= pod.spec.containers.length
      const isRunning =
        !isInit || pod.spec.initContainers.at(i - pod.spec.containers.length)?.restartPolicy === 'Always'
      return [...values].map(([name, value]) => ({ name, value, isInit, isRunning }))
    })
    const mounted = readFiles(spec, namespace, raw.configMaps)
    const files = mounted.map(file => file.content)
    const { services, initServices } = findServices(values, files, namespace)
    const calls = findStartCalls({
      namespace,
      environments,
      files: mounted,
      commands: values.filter(({ name }) => name === ''),
    })
    const absentServers = listFileServers(dump, pod).flatMap(host => {
      const server = locate({ host, isCertain: false }, '')
      return server && !dump.Service.has(server.service) ? { ...server, setting: 0 } : []
    })
    const hiddenLines = environments.flatMap(each => each.hiddenNames.map(name => `${name}=*`))
    const lines = values.map(({ name, value }) => `${name}=${value}`)
    const mayHoldData = !STATELESS_OWNERS.includes(ownerReferences.at(0)?.kind ?? '') || keepsFilesOnNode(pod, spec)
    const portNames = listOf(spec.containers).flatMap(({ ports }) => listOf(ports).map(port => String(port?.name)))
    const main = findMainContainer(pod, spec)
    const program = pod.spec.containers[main]?.image.split(':')[0] ?? ''
    const servers = pod.spec.containers.map((container, i) => {
      const isTool = runsTool(container, environments[i].values.get('')!, { isSidecar: i !== Math.max(main, 0) })
      // A hook may start the server.
      return isTool && !containersOf(spec)[i].lifecycle?.postStart ? '' : container.image.split(':')[0]
    })
    const ownLines = [
      ...Array.from(environments[main]?.values ?? [], ([name, value]) => `${name}=${value}`),
      ...(mayHoldData ? readFiles(withoutSidecarVolumes(spec, main), namespace, raw.configMaps) : []).map(
        file => file.content,
      ),
    ]
    const ownText = toText(ownLines)
    const initText = toText(lines.filter((_, i) => !values[i].isRunning))
    const primary = findFixedPrimary(podName, `${ownText}\n${initText}`)
    const primaryPod = dump.Pod.get(`${namespace}/${primary}`)
    const voterLists = values.filter(({ name }) => VOTER_LIST_VARIABLE.test(name))
    const { serviceAccountName, automountServiceAccountToken } = spec
    dump.settings.set(key, {
      ...findAbsentObjects(spec, namespace, raw),
      services: [...services, ...calls.whileRunning, ...absentServers],
      startServices: [...initServices, ...calls.atStart, ...findRegistries(spec)],
      hasScratchData: pod.spec.containers.some(
        (_, i) =>
          (main < 0 || i === main) && keepsDataInScratch(pod, spec, containersOf(spec)[i], environments[i].values),
      ),
      callsOutsideAtStart: calls.goesOutside,
      secrets: environments.flatMap(({ secrets }) => secrets),
      hasHiddenAddresses: environments.some(({ hasHiddenAddresses }) => hasHiddenAddresses),
      electsLeaderInApi: lines.some(line => LEADER_ELECTION.test(line)),
      readsApi: values.some(({ name, value, isRunning }) => name === '' && isRunning && API_OPTION.test(value)),
      hasOwnToken:
        Boolean(serviceAccountName) && serviceAccountName !== 'default' && automountServiceAccountToken !== false,
      traits: {
        $program: program,
        $server: servers.join('\n'),
        $replication: mayHoldData ? findReplication(podName, toText([...lines, ...portNames, ...files]), ownText) : '',
        $replicaSet: String(REPLICA_SET.test(ownText)),
        $storage: findVaultStorage(pod, ownText),
      },
      keepsFilesOnNode: keepsFilesOnNode(pod, spec),
      lossesByProof: PROOFS.map(({ losses }) => (losses ? losses(ownText, program) : Infinity)),
      primaryNode: primaryPod && hasReadyCondition(primaryPod) ? primaryPod.spec.nodeName : undefined,
      // A rule that looks up another setting takes the first.
      replicationSettings: [...new Set([...ownLines, ...lines, ...hiddenLines, ...files])].flatMap(
        replicationSettingsIn,
      ),
      listedVoterCount: Math.max(0, ...voterLists.map(({ value }) => countVoters(value))),
      ingressClasses: values
        .flatMap(({ name, value }) => (name === '' ? (/ingress[.-]?class[= ]([\w.-]+)/i.exec(value)?.[1] ?? []) : []))
        .filter(name => classes.has(name)),
    })
  }
}

const toText = (settings: readonly string[]) => settings.flatMap(withoutComments).join('\n')

/** Returns a function that finds the Services that a pod names, and those that its init containers need. */
function createServiceFinder(dump: Dump, locate: Locator) {
  const publicHosts = indexPublicHosts(dump)
  const findersByName = memoize((name: string) => memoize((value: string) => findAddresses(name, value)))
  const addressesOf = ({ name, value }: Setting) => findersByName(name)(value)
  const addressesIn = memoize(findAddressesInFile)

  return (values: readonly Setting[], files: readonly string[], namespace: string) => {
    function servicesAt(named: Address, setting: number, isMentioned = false): NamedService[] {
      const address = locate(named, namespace)
      if (address === undefined) {
        // A public address may only be there to build links, and one that several Services share names none of them.
        const published = publicHosts.get(named.host) ?? []
        return named.isCertain && published.length === 1
          ? [{ service: published[0], isCertain: false, isMentioned: true, setting }]
          : []
      }
      const pod = dump.Pod.has(`${address.service.split('/')[0]}/${address.pod}`) ? address.pod : undefined
      return [{ ...address, pod, isCertain: address.isCertain && !isMentioned, isMentioned, setting }]
    }
    const initAddressesOf = (each: Setting) =>
      each.isInit ? [...addressesOf(each), ...addressesIn(decodeFile(each.value))] : []
    return {
      services: [
        ...values.flatMap((each, i) =>
          addressesOf(each).flatMap(address =>
            servicesAt({ ...address, isCertain: address.isCertain && each.isRunning }, i),
          ),
        ),
        ...files.flatMap((file, i) =>
          addressesIn(file).flatMap(address => servicesAt(address, values.length + i, true)),
        ),
      ],
      initServices: values.flatMap((each, i) => initAddressesOf(each).flatMap(address => servicesAt(address, i))),
    }
  }
}

/** A proxy fails each request whose authentication service does not answer. Other annotations only suggest a need. */
function readGates(dump: Dump, { ingressAnnotations }: RawObjects, locate: Locator): void {
  const publicHosts = indexPublicHosts(dump)
  for (const [key, annotations] of ingressAnnotations) {
    if (!v.is(TEXT_RECORD, annotations)) continue
    const { hosts, services: own } = dump.Ingress.get(key)!
    const gates = Object.entries(annotations).flatMap(([name, value]) => {
      if (PASSIVE_ANNOTATION.test(name) || isDispensable(name)) return []
      const isAuthentication = AUTHENTICATION_ANNOTATION.test(name)
      // A proxy runs in another namespace, so a short name is not one of this Ingress's neighbours.
      return findAddressesInFile(value.replaceAll(/\$(?:http_)?host\b/g, () => hosts.at(0) ?? '')).flatMap(
        ({ host, isExplicit }) => {
          const { service: internal, mayBeAlias } = locate({ host, isCertain: true, isExplicit }, '') ?? {}
          const published = isAuthentication ? (publicHosts.get(host) ?? []) : []
          const named = (internal ? [internal] : published).filter(service => !own.includes(service))
          return named.map(service => ({ service, mayBeAlias, isCertain: isAuthentication && named.length === 1 }))
        },
      )
    })
    dump.gates.set(key, gates)
  }
}

/** ZooKeeper separates its servers with spaces or semicolons. A server has two ports, and its client address one. */
const CLIENT_ADDRESS = /;[\w.-]+:\d+(?![\d:])/g

const countVoters = (list: string) =>
  list
    .replace(CLIENT_ADDRESS, '')
    .split(/[\s,;]+/)
    .filter(entry => /[a-z]|\d\.\d/i.test(entry)).length
