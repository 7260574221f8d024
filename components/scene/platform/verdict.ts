/** Builds the verdict of the platform: whether users are served and the API is up. */
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import type { Verdict } from '../../stage/renderer.ts'
import { DESPITE_FAILURE, servingVerdict } from '../serving-verdict.ts'
import { etcdRecovery, siteLossRemedy } from '../topology/site-loss-remedy.ts'

export function verdictOf(view: PlatformView): Verdict {
  return { ...describeHealth(view), ...remedyForLostSites(view) }
}

function remedyForLostSites({ sites, vms, controlPlane }: PlatformView): Pick<Verdict, 'remedy'> {
  const { members: voterCount, quorum: needed, up } = controlPlane
  const lostVoters = vms
    .filter(vm => vm.role === 'control-plane' && sites.some(site => site.name === vm.site && site.lost))
    .map(({ site }) => ({ site, hasData: true }))
  const survivor = vms.find(vm => vm.role === 'control-plane' && vm.status === 'running')?.name
  return siteLossRemedy({ lostVoters, voterCount, needed, missing: needed - up }, etcdRecovery(lostVoters, survivor))
}

function failureOf({ sites, hosts, vms, pods }: PlatformView): string | false {
  if (pods.some(pod => pod.node === '' && pod.why !== 'none')) return 'des pods restent pourtant Pending'
  const hasFailure =
    sites.some(site => site.lost) ||
    hosts.some(host => !host.up || host.isolated) ||
    vms.some(vm => vm.status !== 'running') ||
    pods.some(pod => !pod.alive)
  return hasFailure && DESPITE_FAILURE
}

function describeHealth(view: PlatformView): Verdict {
  const { service, controlPlane, workloads, links } = view
  const serving = (headline: string, healthyDetail: string) =>
    servingVerdict({ headline, healthyDetail, failure: failureOf(view), links })
  const { members: memberCount, up: runningCount, quorum } = controlPlane
  // A scenario with VMs but no Kubernetes has no API to lose.
  const isApiAvailable = memberCount === 0 || controlPlane.answers
  // With a majority running, an election restores the API. Otherwise someone must restart a member.
  const apiOutageText = runningCount < quorum ? 'personne ne décide' : 'l’API ne répond pas'
  const detail =
    !isApiAvailable && runningCount < quorum
      ? `${runningCount} voix sur ${memberCount}, il en faut ${quorum}`
      : undefined
  const tone = runningCount < quorum ? 'bad' : 'waiting'
  const stoppedWorkloads = workloads.filter(w => w.alive === 0 && w.replicas > 0).map(w => `« ${w.name} »`)
  const stoppedText = `${new Intl.ListFormat('fr').format(stoppedWorkloads)} ${stoppedWorkloads.length > 1 ? 'ne tournent plus' : 'ne tourne plus'}`
  const disruptedVerdict = {
    tone: 'waiting',
    headline: 'L’API répond, mais le control plane se remet de la panne',
  } as const
  if (service === null) {
    if (!isApiAvailable) return { tone, headline: capitalize(apiOutageText), detail }
    if (stoppedWorkloads.length > 0) return { tone: 'bad', headline: `L’API répond, mais ${stoppedText}` }
    return controlPlane.isDisrupted
      ? disruptedVerdict
      : memberCount > 0
        ? serving('L’API répond', 'l’API répond')
        : serving('Les machines tournent', '')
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
    return { tone, headline: `${serviceText}, ${failed > 0 ? 'et' : 'mais'} ${apiOutageText}`, detail }
  if (failed > 0) return { tone: 'waiting', headline: serviceText }
  if (stoppedWorkloads.length > 0)
    return { tone: 'bad', headline: `${serviceText}, mais ${stoppedText}`, isPartialOutage: true }
  if (degraded > 0) return { tone: 'waiting', headline: `« ${name} » répond à tous, mais lentement` }
  if (controlPlane.isDisrupted) return disruptedVerdict
  const text = `${serviceText}${memberCount > 0 ? ', l’API aussi' : ''}`
  return serving(text, text)
}

const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)
