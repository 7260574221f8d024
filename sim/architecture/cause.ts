/** Says why one ending of a failure is bad: what stops the API, then what stops the shop, then what is lost. */
import type { LastingOutage } from '../catalogue/outcome.ts'
import { FAULT_TIME, type Failure, type Outcome } from '../catalogue/outcomes.ts'
import { spanText } from '../kernel/durations.ts'
import type { LabelledEvent } from '../kernel/labelled-event.ts'
import { MS, SECOND } from '../kernel/time.ts'
import { lostSiteOf } from './failures.ts'
import type { Architecture } from './settings.ts'

interface Evidence {
  readonly architecture: Architecture
  readonly failure: Failure
  readonly outcome: Outcome
  /** From the failure on, while nobody acts. They are only read if `needsEvents`. */
  readonly events: readonly LabelledEvent[]
}

const SENTENCES = {
  storageStopped: ({ architecture }) =>
    `Le stockage étiré perd à la fois une copie et son témoin, sur ${architecture.witness}\u00A0: il s’arrête, avec ses VM et l’API.`,
  noControlPlane: () => 'Tous les control planes étaient sur A\u00A0: il n’y a plus d’API.',
  tooFewVotes: ({ outcome: { outage } }) =>
    `Il reste ${outage!.reachableVotes} voix à etcd, et il en faut ${outage!.quorum}\u00A0: l’API s’arrête.`,
  noMajoritySide: ({ outcome }) =>
    `Aucun côté ne réunit les ${outcome.outage!.quorum} voix qu’il faut à etcd\u00A0: l’API s’arrête.`,
  loadBalancerCutOff: () => 'Le load balancer est coupé de la majorité d’etcd\u00A0: l’API est injoignable.',
  loadBalancerLost: ({ architecture }) =>
    `Le seul load balancer était sur ${architecture.entrySite}\u00A0: plus personne ne joint ni l’API ni la boutique.`,
  workersStopped: () => 'La boutique et sa base tournaient sur ces VM.',
  primaryLost: () => 'Le primaire de la base était sur A, et sans API, rien ne promeut son réplica.',
  requestsCross: () =>
    'Les workers des deux côtés restent Ready\u00A0: des requêtes partent toujours en face, et se perdent sur le lien coupé.',
  workersCutOff: ({ architecture }) =>
    `L’adresse de l’API reste sur ${architecture.entrySite}, que les workers ne joignent plus\u00A0: ceux qui redémarrent ne relancent pas leurs pods, et le Service leur envoie toujours des requêtes.`,
  vipOnBothSides: ({ outcome: { outage } }) =>
    `${entryOf(outage!)} garde la VIP et reçoit les clients, mais ne joint pas le primaire de la base, sur ${outage!.primarySite}.`,
  entryCutOff: ({ outcome: { outage } }) =>
    `Les clients arrivent sur ${entryOf(outage!)}, qui ne joint pas le primaire de la base, sur ${outage!.primarySite}.`,
  noSynchronousReplica: () => 'Coupé de ses réplicas, le primaire synchrone ne confirme plus aucun achat.',
  primaryStopsItself: evidence =>
    `Privé de l’API et d’un réplica, le primaire s’arrête de lui-même après ${spanText(selfStopOf(evidence)!)}\u00A0: plus aucun achat n’est possible.`,
  nobodyPromotes: () =>
    'Les clients passent sur B, dont l’API répond, mais sa base reste en lecture seule jusqu’à ce qu’une personne la promeuve.',
  writesLost: () =>
    'L’ancien primaire a confirmé des achats que son réplica ne recevait plus\u00A0: ils sont perdus quand l’opérateur promeut ce réplica.',
  lagLost: () =>
    'L’opérateur remplace le primaire par son réplica asynchrone, qui n’avait pas reçu les derniers achats.',
  lagLostEarlier: () => 'Le réplica promu n’avait pas reçu les derniers achats.',
  repairLosesLag: () => 'La reprise perd les achats que B n’avait pas reçus.',
  backupRestored: () => 'etcd, lui, repart de sa sauvegarde.',
  survivorLags: () => 'etcd peut aussi perdre ses dernières écritures.',
  riskyRepair: ({ failure }) =>
    `Attention en rétablissant ${lostSiteOf(failure) ?? 'le lien'}\u00A0: l’opérateur peut promouvoir le réplica en retard, et perdre des achats.`,
} satisfies Record<string, (evidence: Evidence) => string>

export type Cause = keyof typeof SENTENCES
export const CAUSES = Object.keys(SENTENCES) as Cause[]

/** Null if nobody is needed and nothing is lost. */
export const causeOf = (evidence: Evidence): string | null =>
  causesOf(evidence)
    .map(cause => SENTENCES[cause](evidence))
    .join(' ') || null

export function causesOf(evidence: Evidence): Cause[] {
  const { outage, manual } = evidence.outcome
  if (evidence.architecture.clusters === 2) return manual ? ['nobodyPromotes', ...lossCauses(evidence)] : []
  const outageCauses = outage ? [...apiCauses(evidence, outage), ...shopCauses(evidence, outage)] : []
  return [...outageCauses, ...lossCauses(evidence)]
}

/** The events cost another run, and only tell whether and when a primary stopped itself. */
export const needsEvents = ({ outage }: Outcome) => outage?.primary === 'exited'

const entryOf = ({ failingPaths }: LastingOutage) => failingPaths[0]?.entry

/** Since the failure, µs; null if the primary never found itself isolated. */
function selfStopOf({ outcome, events }: Evidence): number | null {
  if (!needsEvents(outcome) || !events.some(({ event }) => event === 'primary-isolated')) return null
  const stop = events.find(({ event }) => event === 'primary-stopped')
  return stop ? Math.round((stop.ms * MS - FAULT_TIME) / SECOND) * SECOND : null
}

function apiCauses({ failure }: Evidence, { api, isStorageStopped, reachableVotes, quorum }: LastingOutage): Cause[] {
  if (api !== 'down') return []
  if (isStorageStopped) return ['storageStopped']
  const isCut = lostSiteOf(failure) === null
  if (reachableVotes >= quorum) return isCut ? ['loadBalancerCutOff'] : []
  if (isCut) return ['noMajoritySide']
  return [reachableVotes === 0 ? 'noControlPlane' : 'tooFewVotes']
}

function shopCauses(evidence: Evidence, outage: LastingOutage): Cause[] {
  const { entryPoint, entrySite, remedies } = evidence.architecture
  const lostSite = lostSiteOf(evidence.failure)
  if (outage.served === 'all') return []
  if (entryPoint === 'single' && entrySite === lostSite) return ['loadBalancerLost']
  if (outage.isStorageStopped && remedies.includes('stretchedWorkers')) return ['workersStopped']
  if (outage.primarySite === lostSite) return ['primaryLost']
  if (outage.served === 'some') {
    if (outage.areWorkersReady) return ['requestsCross']
    const haveWorkersMoved = remedies.includes('stretchedWorkers') && outage.primarySite !== entrySite
    return entryPoint === 'dns' && haveWorkersMoved ? ['workersCutOff'] : []
  }

  const causes: Cause[] = []
  const entry = entryOf(outage)
  if (lostSite === null && entry !== outage.primarySite && outage.holders.includes(entry))
    causes.push(outage.holders.length > 1 ? 'vipOnBothSides' : 'entryCutOff')
  const hasStopped = selfStopOf(evidence) !== null
  const lacksReplica = remedies.includes('synchronous') && evidence.failure === 'isolatedA'
  // With a majority of the votes on A, its primary keeps the API and runs on.
  if (lacksReplica && (hasStopped || outage.primarySite === 'A')) causes.push('noSynchronousReplica')
  else if (hasStopped) causes.push('primaryStopsItself')
  return causes
}

function lossCauses({ outcome: { databaseLoss, manual, shop, lost, losesLag, outage } }: Evidence): Cause[] {
  const causes: Cause[] = []
  if (databaseLoss === 'writes') causes.push('writesLost')
  if (databaseLoss === 'lag' && !manual) causes.push('lagLost')
  if (databaseLoss === 'lag' && manual) causes.push(shop === null ? 'lagLostEarlier' : 'repairLosesLag')
  if (lost > 0) causes.push('backupRestored')
  if (losesLag) causes.push('survivorLags')
  if (outage?.isRepairRisky) causes.push('riskyRepair')
  return causes
}
