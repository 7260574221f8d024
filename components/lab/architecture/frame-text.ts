/** Describes a frame that a visitor has made by hand, and that no card describes. */
import type { FleetView } from '../../../sim/ui/fleet.ts'
import { MINUTE, SECOND, spanText } from '../../../sim/ui/numbers.ts'
import { isStopped, type PlatformView } from '../../../sim/ui/platform.ts'
import { verdictText } from '../../player/verdict-text.ts'
import { runningOn } from '../../scene/fleet/running.ts'
import { areLinked } from '../../scene/platform/contents.ts'
import type { Verdict } from '../../scene/renderer.ts'
import { listText } from '../../scene/topology/labels.ts'
import { stoppedPartsOf, type LabView } from './drawn-parts.ts'

export function headlineText(view: LabView, verdict: Verdict): string {
  // « Tout va bien » would deny the loss that may follow it.
  if (verdict.tone === 'good' && stoppedPartsOf(view).length === 0) return 'Tout répond.'
  // So would « le service tient » deny the outage that came before.
  if (verdict.tone === 'good') return `${verdict.headline}.`
  // A verdict's own timer would disagree with the clock, which runs from the last gesture.
  return (!verdict.detail && verdict.spoken) || verdictText(verdict)
}

/** What has happened to parts that nobody touched, and what is due to chance. Empty if there is nothing. */
export function consequenceText(view: LabView): string {
  const sentences =
    'vms' in view
      ? [outageText, storageText, soleVoterText, movedText, databaseText, lossText, chanceText].map(text => text(view))
      : [...quorumTexts(view), ...shopTexts(view), ...remoteWriteTexts(view)]
  return sentences.filter(Boolean).join(' ')
}

const quorumTexts = ({ sites }: FleetView) =>
  sites
    .filter(({ up, cluster, decides }) => up && cluster && !decides)
    .map(({ name }) => `Sans quorum, l’API de ${name} ne répond plus.`)

/** The picture draws such a shop as running, which it is. */
const shopTexts = (view: FleetView) =>
  view.sites
    .filter(({ name }) => runningOn(view, name).app && !runningOn(view, name).answersUsers)
    .map(({ name }) => `Sans sa base, la boutique de ${name} ne sert personne.`)

/** The picture only joins a shop to the database of its own site. */
function remoteWriteTexts({ users, data: { primaries } }: FleetView): string[] {
  return users
    .filter(({ to, canWrite }) => canWrite && !primaries.includes(to))
    .map(
      ({ to }) =>
        `La boutique de ${to} lit sur place, et envoie ses écritures au primaire de ${primaries[0]}, par le lien.`,
    )
}

/** Rounded down, because a card also counts the time during which only some customers fail. */
function outageText({ service }: PlatformView): string {
  if (!service) return ''
  const { down, availability, served, degraded, failed } = service
  if (served + degraded === 0) return ''
  if (down < SECOND) return availability < 1 && failed === 0 ? 'Auparavant, des clients sont restés sans réponse.' : ''
  const unit = down < MINUTE ? SECOND : MINUTE
  return `Auparavant, aucun client n’a été servi pendant au moins ${spanText(down - (down % unit))}.`
}

function storageText({ stretchedStorage, sites, vms }: PlatformView): string {
  const deprived = sites.filter(
    site => stretchedStorage?.sites.includes(site.name) && !site.lost && !site.hasStretchedStorage,
  )
  const names = deprived.map(({ name }) => name).join(' et ')
  const hasWorkers = vms.some(({ role, disk }) => role === 'node' && disk === 'stretched')
  const owners = hasWorkers ? 'des control planes et des workers' : 'des seuls control planes'
  return names && `Le stockage étiré, qui porte les disques ${owners}, est arrêté sur ${names}.`
}

/** The same parts, stopped in another order or sooner, would stop the storage. */
function soleVoterText(view: PlatformView): string {
  const { stretchedStorage, sites } = view
  const [site, witness] = [stretchedStorage?.soleVoter, sites.find(each => each.witness)]
  if (!site || !witness || !sites.some(each => each.name === site && each.hasStretchedStorage)) return ''
  const isWitnessAway = !areLinked(view, site, witness.name) || isStopped(view, 'witness', witness.name)
  return isWitnessAway ? `Resté seul assez longtemps avec le témoin, le stockage de ${site} peut s’en passer.` : ''
}

function movedText({ vms, sites }: PlatformView): string {
  const restarted = vms.filter(
    vm => vm.role === 'control-plane' && vm.status === 'running' && vm.site !== vm.initialSite,
  )
  return sites
    .flatMap(({ name: site }) => {
      const names = restarted.filter(vm => vm.site === site).map(vm => vm.name)
      return names.length > 0
        ? `${listText(names)} ${names.length > 1 ? 'tournent' : 'tourne'} maintenant sur ${site}.`
        : []
    })
    .join(' ')
}

function databaseText(view: PlatformView): string {
  const { pods, managedDatabase: database, controlPlane } = view
  const primary = pods.find(({ name }) => name === database?.lastPrimary)
  if (!database || !primary) return ''
  if (primary.isRestarting || database.stopping.includes(primary.name))
    return 'Un primaire qui perd l’API et un réplica s’arrête de lui-même, et ne redémarre qu’avec l’API.'
  if (isStopped(view, 'pod', primary.name) && controlPlane.up < controlPlane.quorum)
    return 'Sans API, aucun réplica n’est promu.'
  const isAlone = pods.filter(({ workload, alive }) => workload === view.database && alive).length === 1
  return database.isSynchronous && isAlone ? 'Avec une seule instance, la base synchrone ne confirme rien.' : ''
}

const lossText = ({ managedDatabase: database }: PlatformView) =>
  database && !database.isSynchronous && database.promotionCount > 0
    ? 'Un réplica a été promu\u00A0: les achats qu’il n’avait pas reçus sont perdus.'
    : ''

function chanceText({ entryPoint, links, sites, vms, pods, nodes, managedDatabase }: PlatformView): string {
  const [a, b] = sites
  if (a.lost || b.lost || !links[0].cut) return ''
  const { holders, sites: entries } = entryPoint!.service
  if (holders.length > 1) return `A et B tiennent la VIP\u00A0: le routeur suit ici ${entries[0]}, par hasard.`
  const leader = pods.find(({ name }) => name === managedDatabase?.operatorLeader)
  const site = nodes.find(({ name }) => name === leader?.node)?.site
  const isApiShared =
    vms.some(vm => vm.site === sites[2]?.name && vm.status === 'running') && !links.slice(1).some(({ cut }) => cut)
  return site && isApiShared
    ? `L’opérateur de la base décide ici depuis ${site}\u00A0: de l’autre côté, l’issue peut changer.`
    : ''
}
