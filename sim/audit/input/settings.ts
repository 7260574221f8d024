/**
 * Reads the environment, the arguments, the probes and the mounted ConfigMaps of pods, and the gates of
 * routes, once the whole dump is known. Values may be secrets, so none is kept: only the names of objects of the
 * dump, flags and counts.
 */
import { uniq } from 'es-toolkit/array'
import { memoize } from 'es-toolkit/function'
import { KEY_SECRET } from '../guesses/names.ts'
import { VOTER_LIST_VARIABLE } from '../guesses/replication.ts'
import { API_OPTION, HIDDEN_ADDRESS_VARIABLE, LEADER_ELECTION } from '../guesses/settings.ts'
import { PROOFS } from '../products/proofs.ts'
import { hiddenTargetOf } from '../products/protocols.ts'
import { findAddresses, type Address } from '../text/addresses.ts'
import { decodeFile, findAddressesInFile, withoutComments } from '../text/files.ts'
import { findFixedPrimary, findReplication, findVaultStorage } from '../text/replication.ts'
import { listFileServers } from './claims.ts'
import type { Dump, NamedService, PodSettings } from './dump.ts'
import { createGateFinder } from './gates.ts'
import { createLocator, type Locator } from './locator.ts'
import { createNodeCallFinder } from './node-calls.ts'
import { hasReadyCondition, type Pod } from './objects.ts'
import * as podSpec from './pod-spec.ts'
import { createReplicationReader } from './pod-replication.ts'
import { createRegistryFinder, listRegistries } from './registries.ts'
import { readSpeakerSettings } from './speaker-settings.ts'
import { createStartCallFinder } from './start-calls.ts'
import { runsTool } from './tools.ts'

const STATELESS_OWNERS = ['ReplicaSet', 'DaemonSet', 'Job', 'Node']
/** MongoDB's option, the key of its file, and the variable of Bitnami's image. */
const REPLICA_SET = /--replSet\b|replSetName|^MONGODB_REPLICA_SET_MODE=\w/m

export function readSettings(dump: Dump, raw: podSpec.RawObjects): void {
  const locator = createLocator(dump)
  for (const route of createGateFinder(dump, raw, locator).listRoutes()) dump.gatedRoutes.push(route)
  const readPod = createPodReader(dump, raw, locator)
  for (const [key, { pod, spec }] of raw.pods) dump.settings.set(key, readPod(pod, spec))
}

function createPodReader(dump: Dump, raw: podSpec.RawObjects, locator: Locator) {
  const [findServices, findRegistries] = [createServiceFinder(dump, locator), createRegistryFinder(dump, locator)]
  const findStartCalls = createStartCallFinder(dump, locator)
  const { findSharedGates } = createGateFinder(dump, raw, locator)
  const { findNodeCalls, isNode } = createNodeCallFinder(dump, locator)
  const readReplication = createReplicationReader()
  const classes = new Set([...dump.Ingress.values()].map(ingress => ingress.className))
  return (pod: Pod, spec: podSpec.RawSpec): PodSettings => {
    const { namespace, name: podName, ownerReferences } = pod.metadata
    const containers = podSpec.readContainers(spec, namespace, raw.configMaps)
    const mounted = podSpec.readFiles(spec, namespace, raw.configMaps)
    const files = mounted.map(file => file.content)
    const { services, initServices, running } = findServices(containers, files, namespace)
    const calls = findStartCalls(containers, mounted, namespace)
    const fileServers = listFileServers(dump, pod)
    const mounts = fileServers.map(host => ({ name: '', addresses: [{ host, isCertain: true, isExplicit: true }] }))
    const absentServers = fileServers.flatMap(host => {
      const server = locator.locate({ host, isCertain: false }, '')
      return server && !dump.Service.has(server.service) ? { ...server, setting: 0 } : []
    })
    const lines = containers.flatMap(linesOf)
    const hiddenLines = containers.flatMap(each => each.hiddenNames.map(name => `${name}=*`))
    const keepsFilesOnNode = podSpec.keepsFilesOnNode(pod, spec)
    const mayHoldData = keepsFilesOnNode || !STATELESS_OWNERS.includes(ownerReferences.at(0)?.kind ?? '')
    const ports = podSpec.listOf(spec.containers).flatMap(container => podSpec.listOf(container.ports))
    const main = podSpec.findMainContainer(pod, spec)
    const program = pod.spec.containers[main]?.image.split(':')[0] ?? ''
    const servers = pod.spec.containers.map((container, i) => {
      const isTool = runsTool(container, containers[i].command, { isSidecar: i !== Math.max(main, 0) })
      // A hook may start the server.
      return isTool && !containers[i].container.lifecycle?.postStart ? '' : container.image.split(':')[0]
    })
    const ownSpec = mayHoldData ? podSpec.withoutSidecarVolumes(spec, main) : {}
    const ownFiles = podSpec.readFiles(ownSpec, namespace, raw.configMaps).map(file => file.content)
    const ownLines = [...(main < 0 ? [] : linesOf(containers[main])), ...ownFiles]
    const ownText = toText(ownLines)
    const allText = mayHoldData && toText([...lines, ...ports.map(port => String(port?.name)), ...files])
    const initText = toText(containers.filter(each => !each.isRunning).flatMap(linesOf))
    const primary = dump.Pod.get(`${namespace}/${findFixedPrimary(podName, `${ownText}\n${initText}`)}`)
    const voterLists = containers.flatMap(each => [...each.values]).filter(([name]) => VOTER_LIST_VARIABLE.test(name))
    const holders = containers.filter((each, i) => (main < 0 ? !each.isInit : i === main))
    const claims = pod.spec.volumes.flatMap(({ claim }) => claim?.replace(podName, '') ?? [])
    const account = spec.automountServiceAccountToken !== false && spec.serviceAccountName
    return {
      ...podSpec.findAbsentObjects(spec, namespace, raw),
      ...readSpeakerSettings(containers),
      services: [...services, ...calls.whileRunning, ...absentServers],
      startServices: [...initServices, ...calls.atStart, ...findRegistries(spec)],
      callsOutsideAtStart: calls.goesOutside || listRegistries(spec).some(isNode),
      nodeCalls: findNodeCalls(pod, [...running, ...mounts], containers.flatMap(portsOf)),
      sharedGates: containers.flatMap(({ command }) => findSharedGates(command, namespace)),
      mountsSettings: podSpec.mountsSettings(spec, namespace, raw.configMaps),
      hasSecretFiles: podSpec.listMountedSecrets(spec).some(name => !KEY_SECRET.test(name)),
      hiddenTargets: uniq(containers.flatMap(hiddenTargetsOf)),
      hasScratchData: holders.some(container => podSpec.keepsDataInScratch(pod, spec, container)),
      secrets: containers.flatMap(({ secrets }) => secrets),
      hasHiddenAddresses: containers.some(hasHiddenAddresses),
      electsLeaderInApi: lines.some(line => LEADER_ELECTION.test(line)),
      readsApi: containers.some(({ command, isRunning }) => isRunning && API_OPTION.test(command)),
      hasOwnToken: Boolean(account) && account !== 'default',
      traits: {
        $program: program,
        $server: servers.join('\n'),
        $replication: allText === false ? '' : findReplication(podName, allText, ownText),
        $replicaSet: String(REPLICA_SET.test(ownText)),
        $storage: findVaultStorage(claims, ownText),
      },
      keepsFilesOnNode,
      lossesByProof: PROOFS.map(({ losses }) => (losses ? losses(ownText, program) : Infinity)),
      primaryNode: primary && hasReadyCondition(primary) ? primary.spec.nodeName : undefined,
      // A rule that looks up another setting takes the first.
      replicationSettings: readReplication([...ownLines, ...lines, ...hiddenLines, ...files], containers, mounted),
      listedVoterCount: Math.max(0, ...voterLists.map(([, list]) => countVoters(list))),
      ingressClasses: containers
        .flatMap(({ command }) => /ingress[.-]?class[= ]([\w.-]+)/i.exec(command)?.[1] ?? [])
        .filter(name => classes.has(name)),
    }
  }
}

const linesOf = ({ values }: podSpec.ReadContainer) => Array.from(values, ([name, value]) => `${name}=${value}`)
const portsOf = ({ values }: podSpec.ReadContainer) =>
  [...values].flatMap(([name, value]) => (/port$/i.test(name) && /^\d{2,5}$/.test(value) ? Number(value) : []))
const hasHiddenAddresses = ({ hasHiddenSource, hiddenNames }: podSpec.ReadContainer) =>
  hasHiddenSource || hiddenNames.some(name => HIDDEN_ADDRESS_VARIABLE.test(name))

const hiddenTargetsOf = ({ hasHiddenSource, hiddenNames }: podSpec.ReadContainer) =>
  hasHiddenSource ? (['any'] as const) : hiddenNames.flatMap(name => hiddenTargetOf(name) ?? [])
const toText = (settings: readonly string[]) => settings.flatMap(withoutComments).join('\n')

/** Returns a function that finds the addresses and Services that a pod names, and what its init containers need. */
function createServiceFinder(dump: Dump, { locate, publishedAt }: Locator) {
  const findersByName = memoize((name: string) => memoize((value: string) => findAddresses(name, value)))
  const addressesIn = memoize(findAddressesInFile)

  return (containers: readonly podSpec.ReadContainer[], files: readonly string[], namespace: string) => {
    function servicesAt(named: Address, setting: number, isMentioned = false): NamedService[] {
      const address = locate(named, namespace)
      if (address === undefined) {
        // A public address may only be there to build links, and one that several Services share names none of them.
        const published = named.isCertain ? publishedAt(named.host) : []
        return published.length === 1 ? [{ service: published[0], isCertain: false, isMentioned: true, setting }] : []
      }
      const pod = dump.Pod.has(`${address.service.split('/')[0]}/${address.pod}`) ? address.pod : undefined
      // A file may list addresses that the program never calls.
      if (isMentioned && address.absentNamespace) return []
      return [{ ...address, pod, isCertain: address.isCertain && !isMentioned, isMentioned, setting }]
    }
    const settings = containers.flatMap(({ values, isInit, isRunning }) =>
      Array.from(values, ([name, value]) => ({
        name,
        value,
        isInit,
        isRunning,
        addresses: findersByName(name)(value),
      })),
    )
    const named = settings.flatMap(({ addresses, isRunning }, i) =>
      addresses.flatMap(address => servicesAt({ ...address, isCertain: address.isCertain && isRunning }, i)),
    )
    const mentioned = files.flatMap((file, i) =>
      addressesIn(file).flatMap(each => servicesAt(each, settings.length + i, true)),
    )
    const initServices = settings.flatMap(({ addresses, value, isInit }, i) =>
      isInit ? [...addresses, ...addressesIn(decodeFile(value))].flatMap(address => servicesAt(address, i)) : [],
    )
    const running = [
      ...settings.filter(each => each.isRunning),
      ...files.map(file => ({ name: '', addresses: addressesIn(file) })),
    ]
    return { services: [...named, ...mentioned], initServices, running }
  }
}

/** ZooKeeper separates its servers with spaces or semicolons. A server has two ports, and its client address one. */
const CLIENT_ADDRESS = /;[\w.-]+:\d+(?![\d:])/g

const countVoters = (list: string) =>
  list
    .replace(CLIENT_ADDRESS, '')
    .split(/[\s,;]+/)
    .filter(entry => /[a-z]|\d\.\d/i.test(entry)).length
