/** What the loss or the isolation of a site does to the API, the controller manager and the scheduler. */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import { SECOND } from '../../kernel/time.ts'
import { createEngine } from '../../kernel/world.ts'
import { canReachApi } from '../../worlds/platform/reachability.ts'
import { majorityOf } from '../../worlds/platform/rules.ts'
import type { PlatformState } from '../../worlds/platform/state.ts'
import { platform } from '../../worlds/platform/world.ts'
import type { Cause } from '../wording/causes.ts'
import { CAVEATS, caveatsWhere } from '../wording/caveats.ts'
import {
  apiServers,
  describeInfrastructure,
  etcdMembers,
  failoverOf,
  isControlPlaneKnown,
  isEtcdAssumed,
  isLoadBalancerAssumed,
  loadBalancerSite,
  stopsStorage,
} from '../infrastructure.ts'
import { siteOfNode } from '../sites.ts'
import type { ApplicationReport, CutReport, Outcome, Setup, ZoneReport } from '../types.ts'
import { countBySiteText, listText } from '../wording/text.ts'
import { appendCaveats } from './workload-rules.ts'

const UNKNOWN_ETCD_TEXT =
  'L’export ne dit pas où tourne etcd : sur les control planes hors d’un pod (Kubespray, Talos), sur d’autres machines, ou chez un fournisseur.'
const LOST_WITNESS_TEXT =
  'Sans ce site ni son témoin, le stockage étiré s’arrête : aucune VM ne redémarre, et celles de l’autre site perdent leur disque.'

/** Whether the dump shows controller managers or schedulers, and none that is Ready outlives the site. */
export function losesControllers(setup: Setup, site: string): boolean {
  const { nodes } = setup.cluster
  if (setup.fixes?.includes('third-zone')) return false
  const restarts = failoverOf(setup, site) !== 'none' && !stopsStorage(setup, site)
  const survivors = nodes.filter(node => restarts || siteOfNode(setup, node) !== site)
  return (['kube-controller-manager', 'kube-scheduler'] as const).some(
    component =>
      nodes.some(node => component in node.components) && !survivors.some(node => node.components[component]),
  )
}

/** @param state the settled simulation of the loss */
export function assessControlPlane(
  setup: Setup,
  site: string,
  state: PlatformState,
): Pick<ZoneReport, 'api' | 'apiReason' | 'controlPlane'> {
  const members = etcdMembers(setup)
  const description = members.length > 0 ? `etcd : ${countBySiteText(members.map(member => member.site))}` : ''
  function verdict(
    outcome: Outcome,
    cause: Cause,
    summary: string,
    reason: string,
    details: Partial<ApplicationReport> = {},
  ) {
    const identity = { namespace: '', kind: 'API', name: 'API Kubernetes', isPlatform: true, description }
    const api = !state.apiUp ? 'down' : outcome === 'unknown' ? 'unknown' : 'up'
    return {
      api,
      apiReason: reason,
      controlPlane: { ...identity, outcome, cause, caveats: [], summary, reason, ...details },
    } as const
  }
  /** The API outlives the site, which is green only if the dump or the user placed etcd and the load balancer. */
  function survival(summary: string, reason: string, outageSeconds?: number) {
    const caveats = caveatsWhere({
      'stacked-etcd': isEtcdAssumed(setup),
      'arbiter': dependsOnArbiter(setup, site),
      'load-balancer': isLoadBalancerAssumed(setup),
    })
    if (caveats.length === 0)
      return verdict(outageSeconds === undefined ? 'serving' : 'recovers', 'none', summary, reason, { outageSeconds })
    const assumption = caveats.map(caveat => CAVEATS[caveat].assumption).join(', et ')
    return verdict(
      'conditional',
      'none',
      `${summary}, ${listText(caveats.map(caveat => CAVEATS[caveat].short))}`,
      `${appendCaveats(reason, caveats)} Hypothèse : ${assumption}. Le remplacement des pods perdus en dépend aussi.`,
      { caveats, assumption, outageSeconds },
    )
  }
  const voteCount = members.filter(member => member.isUp && member.site !== site).length
  const votesText = `Il reste ${voteCount} voix sur ${members.length}, il en faut ${majorityOf(members.length)}.`
  if (!state.apiUp) {
    if (stopsStorage(setup, site)) return verdict('down', 'witness', 'témoin du stockage perdu', LOST_WITNESS_TEXT)
    if (members.length > 0 && voteCount < majorityOf(members.length))
      return verdict('down', 'quorum', `quorum perdu : ${voteCount} sur ${members.length}`, votesText)
    return loadBalancerSite(setup) === site
      ? verdict('down', 'load-balancer', 'load balancer perdu', 'Son seul load balancer est sur ce site.')
      : verdict('down', 'api', 'aucun API server', 'Il ne reste aucun API server prêt.')
  }
  if (!isControlPlaneKnown(setup)) return verdict('unknown', 'not-modelled', 'où tourne etcd ?', UNKNOWN_ETCD_TEXT)
  if (losesControllers(setup, site)) {
    const reason = `${votesText} Mais sans controller-manager ou sans scheduler prêt, aucun pod n’est remplacé.`
    return verdict('degraded', 'controllers', 'répond, sans rien remplacer', reason)
  }
  if (setup.answers.etcd === 'managed')
    return verdict('serving', 'none', 'gérée', 'Selon votre réponse, le fournisseur l’assure.')
  // -1: the API never went down.
  if (state.apiLostAt < 0) return survival(`${voteCount} sur ${members.length}`, votesText)
  const outageSeconds = Math.round((state.apiRestoredAt - state.apiLostAt) / SECOND)
  const outageText = spanTextOfSeconds(outageSeconds)
  const reason = `Elle revient après environ ${outageText} d’arrêt, par la bascule des VM.`
  return survival(`coupure de ${outageText}`, reason, outageSeconds)
}

/** Whether the quorum would be lost if the guess on the arbiters' votes were wrong. */
function dependsOnArbiter(setup: Setup, site: string): boolean {
  const nodes = setup.cluster.nodes.map(node =>
    node.hasUnsureVote
      ? { ...node, isArbiter: !node.isArbiter, runsEtcd: node.isEtcdAssumed ? !node.isArbiter : node.runsEtcd }
      : node,
  )
  const keepsQuorum = (members: ReturnType<typeof etcdMembers>) =>
    members.filter(member => member.isUp && member.site !== site).length >= majorityOf(members.length)
  return (
    keepsQuorum(etcdMembers(setup)) && !keepsQuorum(etcdMembers({ ...setup, cluster: { ...setup.cluster, nodes } }))
  )
}

/** Cuts the links between the site `zone` and all others, and finds the sites that can still reach the API. */
export function auditIsolation(setup: Setup, zone: string): CutReport {
  // With VM failover, the winner is the storage's preferred site, which is unknown.
  if (!isControlPlaneKnown(setup) || setup.answers.etcd === 'managed' || failoverOf(setup) !== 'none')
    return { zone, apiZones: null }
  const { description, initialActions } = describeInfrastructure(setup)
  const { state, kernel } = createEngine(platform, description, { seed: 1 })
  for (const action of initialActions) platform.act(state, kernel, action)
  for (const to of state.sites) if (to !== zone) platform.act(state, kernel, { type: 'cut', from: zone, to })
  const sitesWithQuorum = state.sites.filter((_, site) => canReachApi(state, site))
  const balancerSite = loadBalancerSite(setup)
  const isServed =
    apiServers(setup).some(server => sitesWithQuorum.includes(server.site)) &&
    (balancerSite === undefined || sitesWithQuorum.includes(balancerSite))
  return { zone, apiZones: isServed ? sitesWithQuorum : [] }
}
