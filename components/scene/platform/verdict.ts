/** Builds the verdict of the platform: whether users are served, the API is up and data was lost. */
import { sum } from 'es-toolkit/math'
import { upperFirst } from 'es-toolkit/string'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { FROM_SURVIVOR } from '../etcd/last-resorts.ts'
import type { LastResort, Loss, Verdict } from '../renderer.ts'
import { DESPITE_FAILURE, missingVotesText, servingVerdict } from '../serving-verdict.ts'
import { listText } from '../topology/labels.ts'
import { apiStatusOf, etcdRollbacksOf, lossText, lostRequestsOf } from './labels.ts'

export function verdictOf(view: PlatformView): Verdict {
  if (view.store?.isSplit)
    return { tone: 'bad', headline: 'Deux clusters etcd', detail: 'les anciens membres sont repartis', isSplit: true }
  const verdict = describeHealth(view)
  const heldVm = view.vms.find(vm => vm.why === 'must-rule')
  if (heldVm && verdict.tone !== 'good')
    return { ...verdict, detail: `une règle «\u00A0must\u00A0» retient ${heldVm.name} sur ${heldVm.initialSite}` }
  const loss = lossText(view)
  return verdict.tone === 'good' && loss
    ? { tone: 'bad', headline: 'Tout répond, mais il manque des données', detail: loss, over: 'loss' }
    : verdict
}

/** The picture gives etcd's loss as a duration, so only the customers' requests are counted if some are lost. */
export const lossOf = (view: PlatformView): Loss => ({
  count: lostRequestsOf(view) || (view.store?.lostWrites ?? 0),
  erasedCount: view.managedDatabase?.erased ?? 0,
  uncounted: sum(etcdRollbacksOf(view)) + (view.store?.lostWrites ?? 0),
  text: lossText(view),
})

export const hasUncopiedWrites = ({ managedDatabase }: PlatformView) =>
  managedDatabase !== undefined && managedDatabase.uncopied > 0 && managedDatabase.primaries.length > 0

export function losesFutureWrites({ managedDatabase, service }: PlatformView, later: PlatformView): boolean {
  if (!managedDatabase || !service) return false
  const newlyLost = later.service!.lost - service.lost
  // Beside a new primary, the writes of the former one already count as lost.
  const atRisk = managedDatabase.primaries.length > 1 ? 0 : managedDatabase.uncopied
  return newlyLost > atRisk
}

export function lastResortOf({ store }: PlatformView): LastResort | undefined {
  if (store?.isSplit) return { text: 'Un opérateur éteindrait les anciens membres, puis effacerait leurs données.' }
  return store?.members.some(member => member.panicked) ? FROM_SURVIVOR : undefined
}

/** Whether requests fail across a cut link although Kubernetes, which only watches its nodes, sees nothing wrong. */
const isCutUnnoticed = ({ links, nodes, controlPlane }: PlatformView) =>
  links.some(link => link.cut) &&
  controlPlane.answers &&
  nodes.length > 0 &&
  nodes.every(node => node.ready && node.running)

function failureOf({ sites, links, hosts, vms, pods, store, stoppedParts }: PlatformView): string | false {
  if (pods.some(pod => pod.node === '' && pod.why !== 'none')) return 'des pods restent pourtant Pending'
  const hasFailure =
    stoppedParts.length > 0 ||
    sites.some(site => site.lost) ||
    hosts.some(host => !host.up || host.isolated) ||
    vms.some(vm => vm.status !== 'running' && vm.status !== 'booting') ||
    (store?.members.some(member => member.panicked) ?? false)
  if (hasFailure) return DESPITE_FAILURE
  if (vms.some(vm => vm.status === 'booting')) return 'des machines redémarrent'
  // `servingVerdict` names a cut link, which keeps the pods behind it from being ready.
  return !links.some(link => link.cut) && pods.some(pod => !pod.alive) && 'des pods ne sont pas encore prêts'
}

function describeHealth(view: PlatformView): Verdict {
  const { service, controlPlane, workloads, links } = view
  const serving = (headline: string, healthyDetail: string) =>
    servingVerdict({ headline, healthyDetail, failure: failureOf(view), links })
  const { members: memberCount, up: runningCount, quorum } = controlPlane
  // A scenario with VMs but no Kubernetes has no API to lose.
  const isApiAvailable = memberCount === 0 || controlPlane.answers
  // With a majority running, an election restores the API. Otherwise someone must restart a member.
  const apiText = apiStatusOf(view).tone === 'warning' ? 'l’API est en attente' : 'l’API ne répond pas'
  const apiOutageText = runningCount < quorum ? 'personne ne décide' : apiText
  const detail =
    !isApiAvailable && runningCount < quorum
      ? missingVotesText(runningCount, memberCount, quorum, 'le seul control plane')
      : undefined
  // Nothing goes around a cut link or a lost load balancer, unless the look-ahead finds otherwise.
  const isCut = links.some(link => link.cut)
  const tone = runningCount < quorum || isCut || view.entryPoint?.isDown ? 'bad' : 'waiting'
  const stoppedWorkloads = workloads.filter(w => w.alive === 0 && w.replicas > 0).map(w => `« ${w.name} »`)
  const stoppedText = `${listText(stoppedWorkloads)} ${stoppedWorkloads.length > 1 ? 'ne tournent plus' : 'ne tourne plus'}`
  const disruptedVerdict = {
    tone: 'waiting',
    headline: 'L’API répond, mais le control plane se remet de la panne',
  } as const
  if (service === null) {
    if (!isApiAvailable) return { tone, headline: upperFirst(apiOutageText), detail }
    if (stoppedWorkloads.length > 0) return { tone: 'bad', headline: `L’API répond, mais ${stoppedText}` }
    if (memberCount === 0) return stoppedMachinesVerdict(view) ?? serving('Les machines tournent', '')
    return controlPlane.isDisrupted ? disruptedVerdict : serving('L’API répond', 'l’API répond')
  }
  const { name, served, degraded, failed } = service
  const requestRate = served + degraded + failed
  const servedPercent = Math.round((100 * (served + degraded)) / (requestRate || 1))
  if (requestRate > 0 && servedPercent === 0)
    return {
      tone: 'bad',
      headline: `« ${name} » ne répond plus${isApiAvailable ? '' : `, et ${apiOutageText}`}`,
      detail,
    }
  const serviceText = failed > 0 ? `« ${name} » ne répond qu’à ${servedPercent} % des demandes` : `« ${name} » répond`
  if (!isApiAvailable)
    return {
      tone,
      headline: `${serviceText}, ${failed > 0 ? 'et' : 'mais'} ${apiOutageText}`,
      detail,
      omen: 'l’API va s’arrêter',
    }
  if (failed > 0)
    return {
      tone: isCut ? 'bad' : 'waiting',
      headline: serviceText,
      ...(isCutUnnoticed(view) && { detail: 'tous les workers sont Ready' }),
    }
  if (stoppedWorkloads.length > 0)
    return { tone: 'bad', headline: `${serviceText}, mais ${stoppedText}`, isPartialOutage: true }
  if (degraded > 0)
    return {
      tone: 'waiting',
      headline: `« ${name} » répond à tous, mais lentement`,
      omen: 'il va ralentir',
      isDegraded: true,
    }
  if (controlPlane.isDisrupted) return disruptedVerdict
  const text = `${serviceText}${memberCount > 0 ? ', l’API aussi' : ''}`
  return serving(text, text)
}

/** For a scenario with neither Kubernetes nor a service. Null if every VM runs, and has its disk. */
function stoppedMachinesVerdict({ vms, sites, stretchedStorage }: PlatformView): Verdict | null {
  if (stretchedStorage && !sites.some(site => site.hasStretchedStorage))
    return { tone: 'bad', headline: 'Le stockage étiré est arrêté' }
  const stoppedVms = vms.filter(vm => vm.status !== 'running')
  if (stoppedVms.length === 0) return null
  const names = listText(stoppedVms.map(vm => `« ${vm.name} »`))
  return {
    tone: stoppedVms.some(vm => vm.status === 'stuck') ? 'bad' : 'waiting',
    headline: `${names} ${stoppedVms.length > 1 ? 'sont à l’arrêt' : 'est à l’arrêt'}`,
  }
}
