/**
 * Passes verdicts along links: an application stops with what it calls, and with the proxies that publish it. A link
 * that the dump only suggests passes a doubt, never a stop.
 */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import type { AssessedApplication } from './product-rules.ts'
import { CAVEATS, type Caveat } from '../wording/caveats.ts'
import { matches, needsDns, OPENSHIFT_DNS, productOf } from '../facts/traits.ts'
import type { Link, Outcome, Verdict, WorkloadId } from '../types.ts'
import { isSafe, isStopped, lossText, OUTCOMES, qualifiedName } from '../wording/text.ts'
import { appendCaveats, copiesOf, nodeFoldersOf, sum, type AssessedWorkload } from './workload-rules.ts'

/** What the callers of an application get. */
interface Service {
  readonly outcome: Extract<Outcome, 'down' | 'manual' | 'conditional' | 'recovers' | 'serving'>
  readonly outageSeconds: number
  /** It is `conditional` only because the link is not certain: the provider does stop. */
  readonly isProviderStopped?: boolean
  /** It is `conditional` only because a share of the calls goes to lost pods. */
  readonly isStale?: boolean
}

/** What a link does to the application at its start. */
export interface Effect extends Service {
  readonly provider: AssessedApplication
  /** The link is not certain. */
  readonly isGuess?: boolean
  /** The provider may serve, but the link leads to its replicas, and none is left. */
  readonly lacksReplicas?: boolean
}

export interface LinkContext {
  /** Every workload of the cluster, at the positions that links use. */
  readonly all: readonly AssessedWorkload[]
  readonly lostNodes: ReadonlySet<string>
  /** The DNS workloads that are left without a pod. Every call by name needs them. */
  readonly lostDns: readonly number[]
  /** Nothing takes the lost pods out of their Services. */
  readonly hasStaleEndpoints: boolean
}

const SERVING: Service = { outcome: 'serving', outageSeconds: 0 }
/** These concern the caller by themselves, or not at all. */
const PRIVATE_CAVEATS: readonly Caveat[] = ['ingress', 'dns', 'api-unknown', 'no-site', 'no-controller']
const STALE_CLAUSE = 'et des appels vont aux pods perdus'
const STALE_TEXT =
  'Ces pods restent derrière leur Service : une part des appels échoue, sauf si trafficDistribution les garde sur leur site.'

const compareWorstFirst = (a: Service, b: Service) =>
  OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome) ||
  Number(b.isProviderStopped ?? false) - Number(a.isProviderStopped ?? false) ||
  Number(a.isStale ?? false) - Number(b.isStale ?? false) ||
  b.outageSeconds - a.outageSeconds

/** `worstEffectOf` tells how any other links fare, once every verdict has been passed on. */
export function followLinks(applications: readonly AssessedApplication[], context: LinkContext) {
  const { all, lostNodes, lostDns, hasStaleEndpoints } = context
  const applicationOf = new Map(applications.flatMap(each => each.members.map(member => [member, each] as const)))
  const inherited = new Map<AssessedApplication, Effect>()
  const serviceOf = (application: AssessedApplication) => inherited.get(application) ?? ownServiceOf(application)

  /** The backends stand in for each other, so the one that fares best decides. Those already down do not count. */
  function effectOf(link: Link): Effect | undefined {
    const { backends, isCertain, isMentioned, pods, followsLeader, followsReplicas } = link
    const effects = backends
      .filter(i => all[i].counts.before > 0 || all[i].report.caveats.includes('no-pods'))
      .map((i): Effect => {
        const { workload, report, counts } = all[i]
        const provider = applicationOf.get(all[i])!
        const { outcome, outageSeconds, isStale } = serviceOf(provider)
        if (followsLeader && provider.isLeaderServiceEmpty && !isStopped({ outcome }))
          return { provider, outcome: 'manual', outageSeconds: 0 }
        const shortage = followsReplicas && !isStopped({ outcome }) && findReplicaShortage(provider, pods!, lostNodes)
        if (shortage) return { provider, outcome: shortage, outageSeconds, lacksReplicas: true }
        // A set may serve while the only member that the caller names is gone.
        if (isStopped(report) && counts.atEnd === 0 && !isStopped({ outcome }))
          return { provider, outcome: report.outcome as 'down' | 'manual', outageSeconds: 0 }
        const namedPods = workload.pods.filter(pod => pods?.includes(pod.name))
        const losesNamedPods = namedPods.length > 0 && namedPods.every(pod => lostNodes.has(pod.node))
        return losesNamedPods && !followsReplicas && (isStale || isSafe({ outcome })) && counts.atEnd < counts.before
          ? { provider, outcome: 'conditional', outageSeconds }
          : { provider, outcome, outageSeconds, isStale }
      })
    const best = effects.sort(compareWorstFirst).at(-1)
    if (best === undefined || isCertain) return best
    if (!isSafe(best)) return { ...best, outcome: 'conditional', isGuess: true, isProviderStopped: isStopped(best) }
    return isMentioned ? { ...best, isGuess: true } : { ...best, ...SERVING }
  }

  /** A Service that keeps some of its pods still sends a share of the calls to the others. */
  function staleEffectsOf({ backends, isCertain, endpoints = [] }: Link): Effect[] {
    if (!hasStaleEndpoints) return []
    return endpoints.flatMap((pods): Effect[] => {
      const lost = pods.filter(pod => lostNodes.has(pod.node))
      if (lost.length === 0 || lost.length === pods.length) return []
      const owner = backends.find(i => all[i].workload.pods.some(pod => pod.name === lost[0].name))!
      const provider = applicationOf.get(all[owner])!
      return [{ provider, outcome: 'conditional', outageSeconds: 0, isStale: true, isGuess: !isCertain }]
    })
  }
  const effectsOf = (links: readonly Link[]) =>
    links.flatMap(link => [effectOf(link) ?? [], staleEffectsOf(link)].flat()).sort(compareWorstFirst)

  const dns = [...all.keys()].filter(i => all[i].workload.role === 'dns' && !all[i].workload.isNodeLocalDns)
  const openShiftDns = dns.filter(i => matches(OPENSHIFT_DNS, all[i].workload.traits))
  const podsOf = (positions: readonly number[]) => positions.flatMap(i => all[i].workload.pods)
  const staleLookups = staleEffectsOf({
    backends: dns,
    isCertain: true,
    endpoints: [podsOf(openShiftDns), podsOf(dns.filter(i => !openShiftDns.includes(i)))],
  })
  const nodesWithDns = new Set(podsOf(openShiftDns).map(pod => pod.node))
  /** OpenShift's lost DNS pods get no lookup from a node that has its own, even if the caller names their Service. */
  const staysOnNode = ({ members }: AssessedApplication, { provider, isStale }: Effect) =>
    isStale &&
    openShiftDns.some(i => provider.members.includes(all[i])) &&
    members.every(({ workload }) => workload.pods.every(({ node }) => lostNodes.has(node) || nodesWithDns.has(node)))

  const callers = applications.flatMap(application => {
    const links = application.members.flatMap(({ workload }) => workload.links ?? [])
    const dnsLinks = needsDns(links) ? [{ backends: lostDns, isCertain: true }] : []
    const lookups = links.some(link => !link.isByIp)
      ? staleLookups.filter(each => each.provider !== application).map(each => ({ ...each, isGuess: !needsDns(links) }))
      : []
    return links.length > 0 ? { application, links: [...links, ...dnsLinks], lookups } : []
  })
  const halfLostProviders = new Map(
    callers.map(({ application, links, lookups }) => [
      application,
      [...links.flatMap(staleEffectsOf), ...lookups]
        .filter(effect => !staysOnNode(application, effect))
        .map(effect => effect.provider),
    ]),
  )
  const callEffects = new Map<AssessedApplication, Effect[]>()
  // A service only gets worse, so this ends, and a cycle of links never blames the first failure on its victims.
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false
    for (const { application, links, lookups } of callers) {
      const effects = [...effectsOf(links), ...lookups].filter(effect => !staysOnNode(application, effect))
      callEffects.set(application, effects)
      const worst = effects.sort(compareWorstFirst).at(0)
      if (worst === undefined || compareWorstFirst(worst, serviceOf(application)) >= 0) continue
      inherited.set(application, worst)
      hasChanged = true
    }
  }

  /** Each of these would be enough to put the caller in doubt, so a report on its namespace must keep them all. */
  function staleCausesOf(caller: AssessedApplication, effect: Effect): AssessedApplication[] {
    const direct = halfLostProviders.get(caller) ?? []
    const chain = new Set([effect.provider])
    // A reduced provider passes on a doubt that its own line does not name. The iterator visits what is added.
    for (const provider of chain) {
      const next = inherited.get(provider)
      if (next?.isStale && !prevails(next, provider) && !direct.includes(provider)) chain.add(next.provider)
    }
    return [...chain, ...direct]
  }

  // Callers inside the cluster do not go through an application's proxies, so these effects travel no further.
  const affected = applications.map(application => {
    const entries = effectsOf(application.members.flatMap(({ workload }) => workload.entries ?? []))
    const [worstEntry, bestEntry] = [entries.at(0), entries.at(-1)]
    const keepsAnEntry = worstEntry && isStopped(worstEntry) && !isStopped(bestEntry!)
    const entry = keepsAnEntry
      ? { ...worstEntry, outcome: 'conditional' as const, isGuess: true, isProviderStopped: true }
      : worstEntry
    const gates = effectsOf(application.members.flatMap(({ workload }) => workload.gates ?? []))
    const worst = [...(entry ? [entry] : []), ...gates].sort(compareWorstFirst).at(0)
    const effect = worst && compareWorstFirst(worst, serviceOf(application)) < 0 ? worst : inherited.get(application)
    if (effect?.isStale && prevails(effect, application))
      return applyEffect(application, effect, staleCausesOf(application, effect))
    const line = effect && !effect.isStale ? applyEffect(application, effect, [effect.provider]) : application
    // A guessed call adds nothing to a line that already depends on another.
    const staleCall = [...(callEffects.get(application) ?? []), ...gates].find(
      ({ isStale, isGuess }) => isStale && (!isGuess || line === application),
    )
    // Calls to lost pods bring a service that is already reduced no closer to a stop.
    if (!staleCall || !['conditional', 'unknown'].includes(line.application.outcome)) return line
    return addStaleCall(line, staleCall, staleCausesOf(application, staleCall))
  })
  return { applications: affected, worstEffectOf: (links: readonly Link[]) => effectsOf(links).at(0) }
}

function ownServiceOf({ application, members, workloads }: AssessedApplication): Service {
  const { outcome, caveats } = application
  if (outcome === 'down' || outcome === 'manual') return { outcome, outageSeconds: 0 }
  const needsNewPods = sum(members, 'afterLoss') === 0 || productOf(members[0].workload) !== undefined
  const outageSeconds = Math.min(...workloads.map(report => report.outageSeconds ?? Infinity))
  const knownSeconds = Number.isFinite(outageSeconds) ? outageSeconds : 0
  const shared = caveats.filter(each => !PRIVATE_CAVEATS.includes(each))
  if (shared.some(caveat => needsNewPods || !CAVEATS[caveat].isAboutNewPods))
    return { outcome: 'conditional', outageSeconds: knownSeconds }
  return outcome === 'recovers' || knownSeconds > 0 ? { outcome: 'recovers', outageSeconds: knownSeconds } : SERVING
}

/** What the callers of a Service of replicas get, if it is left empty. A failover takes one replica out of it. */
function findReplicaShortage(
  { members }: AssessedApplication,
  names: readonly string[],
  lostNodes: ReadonlySet<string>,
) {
  const copies = copiesOf(members).length > 0 ? copiesOf(members) : members
  const pods = copies.flatMap(({ workload }) => workload.pods)
  const survivors = pods.filter(pod => !lostNodes.has(pod.node))
  const replicaCount = survivors.filter(pod => names.includes(pod.name)).length
  const promotedCount = replicaCount === survivors.length ? 1 : 0
  if (replicaCount > promotedCount || !pods.some(pod => names.includes(pod.name))) return undefined
  if (sum(copies, 'atEnd') > survivors.length) return 'conditional'
  return sum(copies, 'afterFencing') > survivors.length ? 'manual' : 'down'
}

const prevails = ({ outcome }: Effect, { application }: AssessedApplication) =>
  OUTCOMES.indexOf(outcome) <= OUTCOMES.indexOf(application.outcome)

function idOf({ application: { namespace, kind, name } }: AssessedApplication): WorkloadId {
  return { namespace, kind, name }
}

function applyEffect(
  assessed: AssessedApplication,
  effect: Effect,
  causes: readonly AssessedApplication[],
): AssessedApplication {
  const { application, workloads } = assessed
  const provider = idOf(effect.provider)
  const { namespace, name } = provider
  const clause = describeEffect(effect, namespace === application.namespace ? name : qualifiedName(provider))
  const isDoubt = effect.outcome === 'conditional'
  const isWorst = prevails(effect, assessed)
  const question = effect.isGuess && isDoubt ? ` ${CAVEATS.dependency.text}` : ''
  const consequence = effect.isStale ? ` ${STALE_TEXT}` : ''
  const cause = effect.lacksReplicas && isStopped(effect) ? 'no-replica' : 'dependency'
  const verdict: Verdict = {
    outcome: isWorst ? effect.outcome : application.outcome,
    cause: isWorst && !isStopped(application) ? cause : application.cause,
    caveats: isStopped(effect) ? [] : [...(isDoubt ? (['dependency'] as const) : []), ...application.caveats],
    reason: `${application.name} ${clause}.${consequence}${question} ${ownReasonOf(assessed, effect)}`.trim(),
  }
  const summary = isWorst ? clause : isDoubt ? `${application.summary}, ${clause}` : application.summary
  const dependsOn = [...causes.map(idOf), ...(application.dependsOn ?? [])]
  return {
    ...assessed,
    application: { ...application, ...verdict, summary, dependsOn },
    workloads: workloads.map(report => ({
      ...report,
      ...verdict,
      outageSeconds:
        isStopped(verdict) || report.outageSeconds === null
          ? null
          : Math.max(report.outageSeconds, effect.outageSeconds),
    })),
  }
}

/** These calls would still fail once the line's other doubt is settled. That doubt stays its cause. */
function addStaleCall({ application, ...line }: AssessedApplication, effect: Effect, causes: AssessedApplication[]) {
  const clause = describeEffect(effect, qualifiedName(idOf(effect.provider)))
  const summary = `${application.summary}, ${effect.isGuess ? clause : STALE_CLAUSE}`
  const reason = `${application.reason} ${application.name} ${clause}. ${STALE_TEXT}`
  const caveats = [...new Set([...application.caveats, 'dependency' as const])]
  const dependsOn = [...(application.dependsOn ?? []), ...causes.map(idOf)]
  const workloads = line.workloads.map(report => ({ ...report, caveats, reason }))
  return { ...line, application: { ...application, summary, reason, caveats, dependsOn }, workloads }
}

/** What its own pods do is no longer the answer, and « Continue de servir » would contradict it. */
function ownReasonOf({ application, members, workloads }: AssessedApplication, effect: Effect): string {
  if (isSafe(application) || (isStopped(effect) && !isStopped(application))) return ''
  return application.outcome === 'degraded' && effect.outcome === 'conditional'
    ? appendCaveats(lossText(workloads), application.caveats, nodeFoldersOf(members))
    : application.reason
}

function describeEffect(effect: Effect, provider: string): string {
  const { outcome, outageSeconds, isGuess, isProviderStopped } = effect
  const { assumption, caveats } = effect.provider.application
  const subject = `dépend ${isGuess ? 'peut-être ' : ''}${effect.lacksReplicas ? 'des réplicas ' : ''}de ${provider}`
  if (effect.isStale) return `${subject}, ${STALE_CLAUSE}`
  if (effect.lacksReplicas)
    return `${subject}, ${outcome === 'conditional' && !isProviderStopped ? 'qui doivent redémarrer' : 'et il n’en reste aucun'}`
  const isOnlyAssumed = assumption && caveats.length === 1 && CAVEATS[caveats[0]].assumption === assumption
  if (outcome === 'conditional' && !isProviderStopped)
    return `${subject}, qui ${isOnlyAssumed ? `tient si ${assumption}` : 'risque de s’arrêter'}`
  if (outcome !== 'recovers') return `${subject}, qui s’arrête`
  return `${subject}, qui ${outageSeconds > 0 ? `revient après ${spanTextOfSeconds(outageSeconds)}` : 'bascule'}`
}
