/**
 * Passes verdicts along the graph: an application stops with what it calls, and with the proxies that publish it. A
 * probable link passes a doubt, never a stop.
 */
import type { Caveat } from '../model/codes.ts'
import { isSafe, isStopped, OUTCOMES, rankOf } from '../model/outcomes.ts'
import type { Link, Outcome, WorkloadId } from '../model/types.ts'
import { isDataStore, needsDns } from '../products/traits.ts'
import { isLeaderServiceEmpty } from './application-rules.ts'
import { DATA_CAVEATS, subjectOf } from './doubt-rules.ts'
import {
  outageOf,
  withFinding,
  type Application,
  type Effect,
  type Finding,
  type JudgedWorkload,
  type SiteFacts,
} from './findings.ts'
import { copiesOf, podsOf, sum } from './members.ts'
import { createStaleCallFinder } from './stale-calls.ts'
import { checkWayIn } from './way-in.ts'

/** These concern the caller by themselves, or not at all. */
const PRIVATE_CAVEATS: Caveat[] = ['ingress', 'dns', 'api-unknown', 'no-site', 'no-controller', 'lost-endpoints']

/** What the caller gets. */
export const outcomeOf = ({ outcome, isProbable }: Effect): Outcome =>
  isProbable && isStopped({ outcome }) ? 'conditional' : outcome

/** Among doubts, a provider that does stop comes first, then lost data, calls to lost pods and unread settings. */
const compareEffects = (a: Effect, b: Effect) =>
  OUTCOMES.indexOf(outcomeOf(a)) - OUTCOMES.indexOf(outcomeOf(b)) ||
  Number(isStopped(b)) - Number(isStopped(a)) ||
  Number(a.kind === 'unread') - Number(b.kind === 'unread') ||
  Number(a.kind === 'stale') - Number(b.kind === 'stale') ||
  Number(a.emptied !== undefined) - Number(b.emptied !== undefined) ||
  b.outageSeconds - a.outageSeconds

const isCertain = ({ kind, outcome, isProbable }: Effect) =>
  kind === 'provider' && outcome !== 'conditional' && !isProbable

const linksOf = ({ members }: Application, kind: 'links' | 'entries' | 'gates') =>
  members.flatMap(({ workload }) => workload[kind] ?? [])

const prevails = (effect: Effect, { verdict }: Application) => OUTCOMES.indexOf(outcomeOf(effect)) <= rankOf(verdict)

interface LinkContext extends SiteFacts {
  /** The DNS workloads that are left without a pod. Every call by name needs them. */
  readonly lostDns: readonly number[]
  readonly services: readonly Link[]
  /** Only what is certain is passed on. */
  readonly skipsDoubts?: boolean
}

/** `worstEffectOf` tells how any other links fare, once every verdict has been passed on. */
export function followLinks(applications: readonly Application[], context: LinkContext) {
  const network = createNetwork(applications, context)
  const { inherited, serviceOf, callEffectsOf } = network
  // A service only gets worse, so this ends, and a cycle of links never blames the first failure on its victims.
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false
    for (const application of applications) {
      const worst = callEffectsOf(application).at(0)
      if (worst === undefined || compareEffects(worst, serviceOf(application)) >= 0) continue
      inherited.set(application, worst)
      hasChanged = true
    }
  }
  return {
    applications: applications.map(application => addLinkFindings(application, network)),
    worstEffectOf: (links: readonly Link[]) => network.effectsOf(links).at(0),
  }
}

/**
 * How long each application is out whatever its doubts turn out to be: null if that time is unknown, and undefined
 * without such an outage, or with a stop.
 * @param applications as they were before `followLinks`
 */
export function findCertainOutages(applications: readonly Application[], context: LinkContext) {
  return followLinks(applications, { ...context, skipsDoubts: true }).applications.map(each => {
    const { verdict, findings, members } = checkWayIn(each, context)
    const { votesFor, signs } = members[0].workload
    if (isStopped(verdict) || votesFor || signs.lacksPods) return undefined
    const losesAllPods = sum(members, 'before') > 0 && sum(members, 'afterLoss') === 0
    const isInterrupted = losesAllPods || findings.some(({ outcome }) => outcome === 'recovers')
    return verdict.outageSeconds || (isInterrupted ? null : undefined)
  })
}

type Network = ReturnType<typeof createNetwork>

/** Tells what links lead to, given the worst effect that each application has `inherited` so far. */
function createNetwork(applications: readonly Application[], context: LinkContext) {
  const { all, lostDns, skipsDoubts = false } = context
  const applicationOf = new Map(applications.flatMap(each => each.members.map(member => [member, each] as const)))
  const providerAt = (i: number) => applicationOf.get(all[i])!
  const own = new Map(applications.map(application => [application, findOwnService(application, skipsDoubts)]))
  const inherited = new Map<Application, Effect>()
  const serviceOf = (application: Application) => inherited.get(application) ?? own.get(application)!
  const { staleEffectsOf, withLookups } = createStaleCallFinder(context, providerAt)

  /** A doubt on an agent of the network would reach every workload, so it must come from what this agent calls. */
  function serviceFor(link: Link, provider: Application): Effect {
    const service = serviceOf(provider)
    const isCalledFor = inherited.get(provider)?.kind === 'provider'
    return link.isNetwork && service.outcome === 'conditional' && !isCalledFor
      ? { ...service, kind: 'provider', outcome: 'serving' }
      : service
  }

  /** The backends stand in for each other, so the one that fares best decides. Those already down do not count. */
  function effectOf(link: Link): Effect | never[] {
    const best = link.backends
      .filter(i => all[i].counts.before > 0 || all[i].workload.signs.lacksPods)
      .map(i => findEffect(link, all[i], { ...serviceFor(link, providerAt(i)), provider: providerAt(i) }, context))
      .sort(compareEffects)
      .at(-1)
    return best ? { ...best, isProbable: !link.isCertain } : []
  }
  const worstFirst = (effects: Effect[]) => effects.filter(each => !skipsDoubts || isCertain(each)).sort(compareEffects)
  const effectsOf = (links: readonly Link[]) =>
    worstFirst(links.flatMap(link => [effectOf(link), staleEffectsOf(link)].flat()))

  function callEffectsOf(caller: Application): Effect[] {
    const links = linksOf(caller, 'links')
    const dns = lostDns.length > 0 && needsDns(links) ? [{ backends: lostDns, isCertain: true }] : []
    return worstFirst(withLookups(caller, links, [...effectsOf([...links, ...dns]), ...unreadEffectsOf(caller)]))
  }

  const isUnread = ({ workload }: JudgedWorkload) =>
    (workload.signs.lacksConfigMap || workload.signs.callsUnknownHost) && !['dns', 'ingress'].includes(workload.role)
  const troubles = all.some(isUnread) ? effectsOf(context.services).filter(({ outcome }) => outcome !== 'serving') : []
  /** An absent ConfigMap or ExternalName may name any Service. The platform's files hardly leave its namespace. */
  function unreadEffectsOf(caller: Application): Effect[] {
    if (!caller.members.some(isUnread)) return []
    const isNeighbour = ({ provider }: Effect) => provider.id.namespace === caller.id.namespace
    const goesFar = caller.members.some(
      ({ workload }) => workload.role === 'application' || workload.signs.callsUnknownHost,
    )
    const candidates = troubles.filter(each => each.provider !== caller && (goesFar || isNeighbour(each)))
    const doubt = candidates.find(each => !isSafe(each) && isNeighbour(each)) ?? candidates.find(each => !isSafe(each))
    if (doubt) return [{ ...doubt, kind: 'unread', outcome: 'conditional', outageSeconds: 0 }]
    // Nearly every loss interrupts something, so only a store or a neighbour is worth naming.
    return candidates.filter(each => isNeighbour(each) || isDataStore(each.provider.members[0].workload)).slice(0, 1)
  }
  const halfLostProvidersOf = (caller: Application, links = linksOf(caller, 'links')) =>
    withLookups(caller, links, links.flatMap(staleEffectsOf)).map(effect => effect.provider)
  return { inherited, serviceOf, effectsOf, callEffectsOf, halfLostProvidersOf }
}

function findOwnService(provider: Application, skipsDoubts: boolean): Effect {
  const { verdict, members, installation } = provider
  const service = { kind: 'provider', provider } as const
  if (isStopped(verdict)) return { ...service, outcome: verdict.outcome, outageSeconds: 0 }
  const shortest = Math.min(...members.map(member => outageOf(provider, member) ?? Infinity))
  const outageSeconds = Number.isFinite(shortest) ? shortest : 0
  const needsNewPods = sum(members, 'afterLoss') === 0 || installation !== undefined
  const isShared = (caveat: Caveat) =>
    !PRIVATE_CAVEATS.includes(caveat) && (needsNewPods || subjectOf(caveat) !== 'new-pods')
  const doubts = skipsDoubts ? [] : verdict.caveats.filter(isShared)
  const emptied = doubts.every(caveat => DATA_CAVEATS.includes(caveat)) ? provider.id : undefined
  if (doubts.length > 0) return { ...service, outcome: 'conditional', outageSeconds, emptied }
  const isInterrupted =
    outageSeconds > 0 || (skipsDoubts ? provider.findings : [verdict]).some(each => each.outcome === 'recovers')
  return { ...service, outcome: isInterrupted ? 'recovers' : 'serving', outageSeconds }
}

/** What one backend of a link gives. A set may serve while the only members that the caller reaches are gone. */
function findEffect(link: Link, backend: JudgedWorkload, service: Effect, { lostNodes: lost }: SiteFacts): Effect {
  const { provider } = service
  const [outcome, isStale] = [outcomeOf(service), service.kind === 'stale']
  const effect = { kind: 'provider', provider, outcome, outageSeconds: service.outageSeconds } as const
  if (isStopped(effect)) return effect
  if (link.followsLeader && isLeaderServiceEmpty(provider)) return { ...effect, outcome: 'manual', outageSeconds: 0 }
  const shortage = link.followsReplicas && findReplicaShortage(provider, link.pods!, lost)
  if (shortage) return { ...effect, kind: 'replicas', outcome: shortage }
  const { workload, verdict, counts } = backend
  if (isStopped(verdict) && counts.atEnd === 0) return { ...effect, outcome: verdict.outcome, outageSeconds: 0 }
  const named = link.followsReplicas ? [] : workload.pods.filter(pod => link.pods?.includes(pod.name))
  const losesNamedPods = named.length > 0 && named.every(pod => lost.has(pod.node))
  if (losesNamedPods && counts.atEnd < counts.before) return { ...effect, outcome: 'conditional' }
  const gap = findSelectedOutage(link, backend, provider, losesNamedPods, lost)
  const passed: Effect = isStale
    ? { ...effect, kind: 'stale' }
    : { ...effect, emptied: service.emptied, isEmptiedProbable: service.isProbable || service.isEmptiedProbable }
  if (gap === undefined) return passed
  return {
    ...passed,
    outcome: isSafe(passed) ? 'recovers' : outcome,
    outageSeconds: Math.max(gap, passed.outageSeconds),
  }
}

/** How long the pods that a link leads to are all gone, while their set may serve. Undefined if one is left. */
function findSelectedOutage(
  link: Link,
  backend: JudgedWorkload,
  provider: Application,
  losesNamedPods: boolean,
  lost: ReadonlySet<string>,
) {
  if (link.followsLeader) {
    const losesLeader = podsOf(provider.members).every(pod => !pod.isLeader || lost.has(pod.node))
    const failover = provider.findings.find(each => each.kind === 'leader-service')
    return losesLeader ? (failover?.outageSeconds ?? 0) : undefined
  }
  if (provider.installation?.product.promotedBy) return undefined
  if (backend.counts.afterLoss === 0) return backend.verdict.outageSeconds ?? undefined
  return losesNamedPods ? backend.facts.worst.settledSeconds : undefined
}

/** What the callers of a Service of replicas get, if it is left empty. A failover takes one replica out of it. */
function findReplicaShortage({ members }: Application, names: readonly string[], lostNodes: ReadonlySet<string>) {
  const copies = copiesOf(members).length > 0 ? copiesOf(members) : members
  const survivors = podsOf(copies).filter(pod => !lostNodes.has(pod.node))
  const replicaCount = survivors.filter(pod => names.includes(pod.name)).length
  const promotedCount = replicaCount === survivors.length ? 1 : 0
  if (replicaCount > promotedCount || !podsOf(copies).some(pod => names.includes(pod.name))) return undefined
  if (sum(copies, 'atEnd') > survivors.length) return 'conditional'
  return sum(copies, 'afterFencing') > survivors.length ? 'manual' : 'down'
}

function addLinkFindings(application: Application, network: Network): Application {
  const gates = network.effectsOf(linksOf(application, 'gates'))
  // Callers inside the cluster do not go through an application's proxies, so these effects travel no further.
  const wayIn = [...findEntryEffect(application, network), ...gates].sort(compareEffects).at(0)
  const isWayInWorse = wayIn && compareEffects(wayIn, network.serviceOf(application)) < 0
  const effect = isWayInWorse ? wayIn : network.inherited.get(application)
  const causesOf = (each: Effect) =>
    (each.kind === 'stale' ? listStaleCauses(application, each, network) : [each.provider]).map(({ id }) => id)
  // Calls to lost pods bring a service that is already reduced no closer to a stop.
  const applies = effect !== undefined && (effect.kind !== 'stale' || prevails(effect, application))
  const judged = applies ? withFinding(application, toFinding(application, effect, causesOf(effect))) : application
  if ((applies && effect.kind === 'stale') || !['conditional', 'unknown'].includes(judged.verdict.outcome))
    return judged
  // These calls would still fail once the other doubt is settled. A probable one adds nothing to another provider.
  const call = [...network.callEffectsOf(application), ...gates].find(
    ({ kind, isProbable }) => kind === 'stale' && !(isProbable && applies),
  )
  return withFinding(
    judged,
    call && { kind: 'stale-call', effect: call, caveats: ['dependency'], dependsOn: causesOf(call) },
  )
}

/** If another proxy still leads to the application, the stop of one is only a doubt. */
function findEntryEffect(application: Application, { effectsOf }: Network): Effect[] {
  const effects = effectsOf(linksOf(application, 'entries'))
  const keepsAnEntry = effects.some(effect => !isStopped({ outcome: outcomeOf(effect) }))
  return effects.slice(0, 1).map(worst => (isStopped(worst) && keepsAnEntry ? { ...worst, isProbable: true } : worst))
}

function toFinding({ members }: Application, effect: Effect, dependsOn: readonly WorkloadId[]): Finding {
  const outcome = outcomeOf(effect)
  const cause = effect.kind === 'replicas' && isStopped({ outcome }) ? 'no-replica' : 'dependency'
  const absent = members.some(({ workload }) => workload.signs.lacksConfigMap) ? 'no-config' : 'no-service'
  if (effect.kind === 'unread') return { kind: 'unread-settings', provider: effect.provider.id, caveats: [absent] }
  const caveats = outcome === 'conditional' ? ([effect.emptied ? 'dependency-data' : 'dependency'] as const) : []
  return { kind: 'dependency', effect, outcome, cause, caveats, dependsOn, outageSeconds: effect.outageSeconds }
}

/** Each of these would be enough to put the caller in doubt, so a report on its namespace must keep them all. */
function listStaleCauses(caller: Application, effect: Effect, network: Network): Application[] {
  const direct = network.halfLostProvidersOf(caller)
  const chain = new Set([effect.provider])
  // A reduced provider passes on a doubt that its own line does not name. The iterator visits what is added.
  for (const provider of chain) {
    const next = network.inherited.get(provider)
    if (next?.kind === 'stale' && !prevails(next, provider) && !direct.includes(provider)) chain.add(next.provider)
  }
  return [...chain, ...direct]
}
