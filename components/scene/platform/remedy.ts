/** Says what a person must do about an outage that does not end by itself. The first cause that applies decides. */
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { etcdRecovery, repairRemedy, siteLossRemedy } from '../topology/site-loss-remedy.ts'
import { listText } from '../topology/labels.ts'
import { areLinked, isSiteLost } from './contents.ts'

export const remedyOf = (view: PlatformView): string | undefined =>
  storageRemedy(view) ??
  quorumRemedy(view) ??
  copyRemedy(view) ??
  entryPointRemedy(view) ??
  restoreAll(view) ??
  remedyOnceRestored(view)

/** Whether requests fail across a cut link although Kubernetes, which only watches its nodes, sees nothing wrong. */
export const isCutUnnoticed = ({ links, nodes, controlPlane, service }: PlatformView) =>
  links.some(link => link.cut) &&
  controlPlane.answers &&
  (service?.failed ?? 0) > 0 &&
  nodes.length > 0 &&
  nodes.every(node => node.ready && node.running)

/** « Rétablissez… », with all that is broken but empty hosts, which no picture shows; undefined if nothing is. */
function restoreAll({ sites, links, hosts, vms }: PlatformView): string | undefined {
  const lostSites = sites.filter(site => site.lost).map(site => site.name)
  const usedHosts = hosts.filter(host => vms.some(vm => vm.host === host.name))
  const stoppedHosts = usedHosts.filter(host => !lostSites.includes(host.site) && (!host.up || host.isolated))
  return repairRemedy([...lostSites, ...stoppedHosts.map(host => host.name)], links).remedy
}

function storageRemedy(view: PlatformView): string | undefined {
  const heldVm = view.vms.find(vm => vm.why === 'must-rule')
  if (heldVm) return `Une règle « must » retient ${heldVm.name} sur ${heldVm.initialSite}. Il fallait « should ».`
  if (view.stretchedStorage === undefined || view.sites.some(site => site.hasStretchedStorage)) return undefined
  const { sites, staleSite } = view.stretchedStorage
  if (!view.sites.some(({ name, witness }) => witness && staleSite && areLinked(view, name, staleSite)))
    return `Aucun site n’a deux voix pour le stockage. ${restoreAll(view) ?? ''}`.trim()
  const currentSite = sites.find(site => site !== staleSite)!
  const itsLinks = view.links.filter(({ from, to }) => from === currentSite || to === currentSite)
  const { remedy = '' } = repairRemedy(isSiteLost(view, currentSite) ? [currentSite] : [], itsLinks)
  return `Seul ${currentSite} a les dernières écritures. ${remedy}`.trim()
}

function quorumRemedy(view: PlatformView): string | undefined {
  const { members: voterCount, quorum: needed, up } = view.controlPlane
  const isRemoved = (name: string) => view.store?.members.some(member => member.name === name && !member.votes)
  const controlPlanes = view.vms.filter(vm => vm.role === 'control-plane' && !isRemoved(vm.name))
  const lostVoters = controlPlanes.filter(vm => isSiteLost(view, vm.site)).map(({ site }) => ({ site, hasData: true }))
  const survivor = controlPlanes.find(vm => vm.status === 'running')?.name
  const loss = { lostVoters, voterCount, needed, missing: needed - up, links: view.links }
  const stoppedMembers = view.store?.members.filter(member => member.panicked).map(member => member.name) ?? []
  if (stoppedMembers.length > 0 && !restoreAll(view) && !view.controlPlane.answers)
    return `etcd ne redémarre pas sur ${listText(stoppedMembers)} : repartez d’un survivant, ou de la sauvegarde.`
  return siteLossRemedy(loss, etcdRecovery(lostVoters, survivor)).remedy
}

function copyRemedy(view: PlatformView): string | undefined {
  for (const { name, site, host, status, copies } of view.vms) {
    const copy = copies.find(({ kind, usable }) => usable && kind !== 'snapshot')
    if (status !== 'stuck' || copy === undefined) continue
    const isOnlyHostDown = !isSiteLost(view, site) && view.hosts.some(each => each.name === host && !each.up)
    return `Rétablissez ${isOnlyHostDown ? host : site}, sinon ${copy.kind === 'replica' ? 'démarrez la réplique' : 'restaurez la sauvegarde'} de ${name}.`
  }
}

function entryPointRemedy(view: PlatformView): string | undefined {
  const { entryPoint, service } = view
  if (entryPoint === undefined) return undefined
  if (entryPoint.sites.every(site => isSiteLost(view, site)))
    return `Il ne reste aucun load balancer : rétablissez ${entryPoint.sites.join(' ou ')}.`
  const { holders, sites } = entryPoint.service
  const isOnIsolatedSide = view.nodes.some(node => node.site === sites[0] && node.running && !node.ready)
  if (holders.length > 1 && isOnIsolatedSide && (service?.failed ?? 0) > 0)
    return `La VIP est des deux côtés, et les clients arrivent sur ${sites[0]} : éteignez-le, ou rétablissez ses liens.`
}

function remedyOnceRestored(view: PlatformView): string | undefined {
  const taintedNodes = view.nodes.filter(node => node.outOfService).map(node => node.name)
  if (taintedNodes.length > 0) return `Retirez le taint out-of-service de ${listText(taintedNodes)}.`
  if (view.service?.loads.some(load => load.inflow > load.capacity))
    return 'La charge dépasse la capacité : baissez-la, ou ajoutez de quoi la servir.'
}
