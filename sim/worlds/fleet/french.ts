/**
 * French text of the multi-cluster (fleet) simulation: captions for failed requests and database promotions, the
 * message for each code of refused action (`explainRefusal`), and the note on what the model leaves out
 * (`modelLimits`).
 */
import { createExplainer } from '../../kernel/refusals.ts'
import { spanText } from '../../kernel/durations.ts'
import { plural } from '../../kernel/plural.ts'
import type { Failover } from './description.ts'
import type { FleetState } from './state.ts'

export type Names = ReturnType<typeof namesOf>

export const namesOf = ({ sites, clusters, userGroups, epoch }: FleetState) => ({
  site: (index: number) => sites[index].name,
  cluster: (index: number) => clusters[index].name,
  users: (index: number) => userGroups[index].name,
  epoch,
})

/** Narrates a failed request. Returns null for a successful one, since those are too frequent. */
export function narrateRequestEnd(result: string, isWrite: boolean, users: string): string | null {
  const subject = isWrite ? 'Une écriture' : 'Une lecture'
  if (result === 'timeout') return `${subject} de ${users} reste sans réponse.`
  if (result === 'overload') return `${subject} de ${users} est refusée : le site est plein.`
  return result === 'no-primary' ? `${subject} de ${users} est refusée : pas de primaire ici.` : null
}

export function narratePromotion(site: string, lostWrites: number, rpo: number, strategy: Failover): string {
  const decision = {
    person: `Quelqu’un décide : ${site} devient primaire`,
    operator: `L’opérateur du cluster, qui décide encore, promeut ${site}`,
    probe: `${site} se promeut seul, sur un silence`,
    fencing: `L’autre est éteint, c’est sûr : ${site} se promeut`,
    arbiter: `Deux voix sur trois : ${site} devient primaire`,
  }[strategy]
  return lostWrites > 0
    ? `${decision}. ${plural(lostWrites, 'écriture confirmée manque', 'écritures confirmées manquent')} à sa copie : ${spanText(rpo)} de travail.`
    : `${decision}. Sa copie avait tout.`
}

/** In the order of `PARTS`. */
export const PART_TEXTS = ['un control plane', 'l’application', 'la base']

export const explainRefusal = createExplainer({
  'unknown-cluster': s => `Il n’y a pas de cluster « ${s} ».`,
  'unknown-users': s => `Il n’y a pas d’utilisateurs « ${s} ».`,
  'unknown-part': s => `Il n’y a pas d’élément « ${s} ».`,
  'same-site': s => `${s} n’a pas de lien avec lui-même.`,
  'site-down': s => `${s} est arrêté.`,
  'no-hub': () => 'Il n’y a pas de méta-cluster.',
  'hub-down': () => 'Le méta-cluster ne répond pas : rien ne s’administre sans lui.',
  'hub-up': () => 'Le méta-cluster tourne déjà.',
  'no-quorum': s => `L’API du cluster ${s} ne répond pas : il n’a pas de majorité.`,
  'already-registered': s => `Le cluster ${s} est déjà enregistré.`,
  'no-copy': s => `${s} n’a pas de copie des données.`,
  'already-primary': s => `${s} est déjà primaire.`,
  'operator-decides': s => `Dans un cluster, c’est l’opérateur qui promeut ${s}, dès que l’API décide.`,
  'proof-decides': s => `Ici, une preuve ou un arbitre promeut ${s}, pas une personne.`,
  'no-member': s => `Le cluster n’a pas de control plane sur ${s}.`,
  'decides': s => `Le cluster ${s} décide encore : il n’y a rien à restaurer.`,
  'others-alive': s =>
    `Le cluster ${s} a des membres en vie ailleurs : en restaurer un à part en ferait deux clusters.`,
})

export const modelLimits =
  'Simulé : des clusters qui votent, un méta-cluster, des utilisateurs, une base, ses copies et leur bascule. RPO, RTO et requêtes sont lus sur la simulation ; les cadences sont celles d’un exemple. ' +
  'Laissé de côté : l’intérieur des clusters, les caches du DNS, le rejeu du journal de la base, la reconstruction d’un ancien primaire, le temps de décider. ' +
  'Dans les vrais produits, un opérateur peut arrêter un primaire coupé de tout, la machine éteinte par l’autre redémarre seule, et de deux primaires c’est parfois le dernier à avoir écrit qui l’emporte. ' +
  'Rien n’y empêche de restaurer un quorum à côté de membres en marche.'
