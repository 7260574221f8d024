/** Runs the rules on the loss of one site, in their order: API, workloads, applications, links, then the witness. */
import { SECOND } from '../kernel/time.ts'
import type { Interruptions, SiteLoss, StorageOutages } from './facts/facts.ts'
import { findBlockedWorkloads } from './facts/interruptions.ts'
import { findLossFacts } from './facts/loss.ts'
import { findWorkloadFacts } from './facts/survival.ts'
import { isSystemVouchedFor } from './facts/volumes.ts'
import { isWitnessAssumed } from './model/infrastructure.ts'
import { isStopped, rankOf, sortWorstFirst } from './model/outcomes.ts'
import { indexSites, nodeNamesOn } from './model/sites.ts'
import type { Setup, Workload } from './model/types.ts'
import { keyOf } from './model/workload-id.ts'
import { applicationIdOf } from './products/traits.ts'
import { applyApplicationRules, judgeMembers } from './rules/application-rules.ts'
import { judgeApi } from './rules/control-plane.ts'
import { liftDnsDoubts } from './rules/dns-return.ts'
import {
  withFinding,
  type Application,
  type Judged,
  type JudgedApplication,
  type JudgedSite,
  type Members,
  type SiteFacts,
} from './rules/findings.ts'
import { groupApplications, podsOf } from './rules/members.ts'
import { findCertainOutages, followLinks } from './rules/propagation.ts'
import { findStorageOutages } from './rules/storage-outages.ts'
import { listStartLinks, settleWaits, type Waits } from './rules/waits.ts'
import { checkWayIn } from './rules/way-in.ts'
import { judgeWorkload } from './rules/workload-rules.ts'
import { searchOrders } from './simulation/search.ts'
import { restartSecondsOf } from './simulation/site-loss.ts'

/** The workloads as they are judged once the outages of their storage are known. */
interface Storage {
  readonly site: SiteFacts
  readonly outages: StorageOutages
  /** The workloads that serve the volumes of `outages`. */
  readonly stoppedStorage: ReadonlySet<Workload>
}

export function judgeSite(setup: Setup, site: string, onProgress?: (share: number) => void): JudgedSite {
  const best = judgeLoss(setup, site, onProgress)
  if (!isWitnessAssumed(setup)) return best
  const worst = judgeLoss({ ...setup, answers: { ...setup.answers, witness: site } }, site)
  const worstByKey = new Map(worst.applications.map(each => [keyOf(each.id), each]))
  const applications = best.applications.map(each => checkWitness(each, worstByKey.get(keyOf(each.id))!))
  return { ...best, api: checkWitness(best.api, worst.api), applications }
}

/** Compares the loss with the stretched storage's witness on a third site, and on the lost one. */
function checkWitness<T extends Judged & Pick<Application, 'whole'>>(best: T, worst: T): T {
  const courseOf = ({ verdict, whole }: T) =>
    [verdict.outcome, verdict.cause, verdict.outageSeconds, whole?.facts.worst.settledSeconds].join()
  const isSlower = worst.verdict.outcome === 'recovers' && courseOf(worst) !== courseOf(best)
  const matters = !isStopped(best.verdict) && (isSlower || rankOf(worst.verdict) < rankOf(best.verdict))
  return withFinding(best, matters ? { kind: 'witness', caveats: ['witness'] } : undefined)
}

function judgeLoss(setup: Setup, site: string, onProgress?: (share: number) => void): JudgedSite {
  const { workloads, services } = setup.cluster
  const blocked = findBlockedWorkloads(setup, site)
  const { state, runs } = searchOrders(setup, { site, blocked }, onProgress)
  const api = judgeApi(setup, site, state)
  const [lostNodes, siteByNode] = [nodeNamesOn(setup, site), indexSites(setup)]
  const withoutControllers = api.verdict.cause === 'controllers' ? 'controllers' : undefined
  const siteFactsOf = (all: Members): SiteFacts => ({
    all,
    tiebreakers: all.filter(({ workload }) => workload.votesFor),
    site,
    lostNodes,
    siteOfPod: pod => siteByNode.get(pod.node)!,
    controlPlaneObstacle: api.status === 'down' ? 'api' : withoutControllers,
    detectionSeconds: (api.verdict.outageSeconds ?? 0) + state.settings.nodeMonitorGracePeriod / SECOND,
    restartSecondsOf: nodes => restartSecondsOf(state, nodes),
    isVouchedFor: member => isSystemVouchedFor(setup, member),
  })
  const restarting = [...workloads.keys()].filter(
    i => api.status !== 'down' && !blocked.has(i) && workloads[i].pods.some(pod => lostNodes.has(pod.node)),
  )
  const facts = findLossFacts(setup, { site, blocked, api: api.status, results: runs.map(run => run.results) })
  const lostDns = facts.interrupted.lostDns.map(workload => workloads.indexOf(workload))
  function settle(loss: SiteLoss) {
    const judged = settleWaits(listStartLinks(setup.cluster, restarting), waits => {
      const { applications, ...rest } = judgeApplications(loss, waits, siteFactsOf)
      return { ...rest, unlinked: applications, ...followLinks(applications, { ...rest.site, lostDns, services }) }
    })
    return { ...judged, certainOutages: findCertainOutages(judged.unlinked, { ...judged.site, lostDns, services }) }
  }
  // Only a first judgement tells when the DNS returns, and what is out until then.
  const first = settle(facts)
  const dns = first.worstEffectOf(lostDns.map(i => ({ backends: [i], isCertain: true })))
  const lifted = liftDnsDoubts(facts, dns, first.unlinked, first.certainOutages)
  const settled = lifted ? settle(lifted) : first
  const applications = settled.applications
    .map((each, i) => ({ ...checkWayIn(each, settled.site), certainOutageSeconds: settled.certainOutages[i] }))
    .flatMap(each => addRoles(each, facts.interrupted, settled))
  return { site: settled.site, api, applications: applications.sort((a, b) => rankOf(a.verdict) - rankOf(b.verdict)) }
}

function judgeApplications(facts: SiteLoss, waits: Waits, siteOf: (all: Members) => SiteFacts) {
  const judgeAll = (outages: StorageOutages) =>
    siteOf(facts.workloads.map((each, i) => judgeWorkload(findWorkloadFacts(each, outages, waits.get(i)))))
  // Pods stop with what serves their volumes, which may be a file server whose own volume is on Ceph or Longhorn.
  const first = judgeAll(new Map())
  const direct = findStorageOutages(first)
  const outages = direct.size > 0 ? findStorageOutages(judgeAll(direct)) : direct
  const site = direct.size > 0 ? judgeAll(outages) : first
  const sets = new Map(
    facts.sets.map(({ positions, facts: set }) => {
      const wait = sortWorstFirst(positions.flatMap(i => waits.get(i) ?? [])).at(0)
      return [site.all[positions[0]], judgeWorkload(findWorkloadFacts(set, outages, wait))]
    }),
  )
  const applications = groupApplications(site.all).map(members =>
    applyApplicationRules(judgeMembers(members, site, sets.get(members[0])), site),
  )
  const stoppedStorage = new Set([...outages.values()].flat().map(({ server }) => server))
  return { site, outages, stoppedStorage, applications }
}

/** Adds what an application is to the others, and the storage that it stops with. */
function addRoles(
  application: Application,
  { lostDns, lostIngresses, webhooks }: Interruptions,
  { site, outages, stoppedStorage }: Storage,
): JudgedApplication | JudgedApplication[] {
  const { members, verdict } = application
  if (members.every(({ workload }) => workload.pods.length === 0 && !workload.signs.lacksPods))
    return members.map(whole => ({ ...whole, id: whole.workload, members: [whole], whole, isAlreadyDown: true }))
  const [first] = members
  const services = {
    dns: lostDns.includes(first.workload),
    ingress: lostIngresses.includes(first.workload),
    webhook: first.counts.afterLoss === 0 && webhooks.some(({ backends }) => backends.some(i => site.all[i] === first)),
    storage:
      (first.workload.membership?.product.csiDriver && isStopped(verdict)) ||
      members.some(({ workload }) => stoppedStorage.has(workload)),
  }
  const service = (['dns', 'ingress', 'webhook', 'storage'] as const).find(each => services[each])
  const volumes = podsOf(members).flatMap(pod => pod.volumes)
  const providers = volumes.flatMap(volume => outages.get(volume) ?? []).map(({ server }) => applicationIdOf(server))
  const finding = { kind: 'storage-provider', dependsOn: providers } as const
  return { ...withFinding(application, providers.length > 0 ? finding : undefined), service }
}
