/** The French of « Tester mon architecture »: its settings, outcomes and cures. */
import { upperFirst } from 'es-toolkit/string'
import {
  hasThirdSite,
  hasVoteOnC,
  worstOf,
  type Architecture,
  type Change,
  type Cure,
  type EntryPoint,
  type missingFor,
  type Remedy,
} from '../../../sim/ui/architecture.ts'
import type { Failure, Outcome } from '../../../sim/ui/catalogue.ts'
import { FAILURE_TITLES } from '../../figure/chart/failure-cells.ts'
import { listText } from '../../scene/topology/labels.ts'
import { outcomeLines, worseningText } from './outcome-wording.ts'

export { outcomeLines, recoveryText } from './outcome-wording.ts'

export const ENTRY_LABELS: Record<EntryPoint, string> = {
  single: 'Un seul',
  vip: 'Un par site, avec une VIP',
  dns: 'Un par site, avec le DNS',
}

export const REMEDY_LABELS: Record<Remedy, string> = {
  sameZone: 'Chaque requête dans sa zone',
  synchronous: 'Base synchrone, sur trois sites',
  releaseVip: 'Le côté en panne lâche la VIP',
  stretchedWorkers: 'Workers et volumes étirés',
  failoverDelay: 'La base attend son primaire',
}

export const MISSING_LABELS: Record<NonNullable<ReturnType<typeof missingFor>>, string> = {
  voteOnC: 'demande un control plane sur C',
  siteVolumes: 'exclut les volumes étirés',
  vip: 'demande une VIP',
  stretchedStorage: 'demande le stockage étiré',
  asynchronous: 'exclut la base synchrone',
  stretchedWorkers: 'demande les workers étirés',
}

const CHANGE_TEXTS: Record<Change, string> = {
  oneCluster: 'comparer avec trois zones et leurs réglages',
  threeZones: 'répartir les voix sur trois sites',
  siteStorage: 'renoncer au stockage étiré',
  witnessOnC: 'étirer le stockage avec un témoin sur C',
  vip: 'mettre une VIP devant deux load balancers',
  sameZone: 'garder chaque requête dans sa zone',
  synchronous: 'rendre la base synchrone sur trois sites',
  releaseVip: 'faire lâcher la VIP au côté en panne',
  stretchedWorkers: 'étirer aussi les workers et les volumes',
  failoverDelay: 'laisser au primaire le temps de redémarrer',
}

/** What no card shows, and a visitor finds by stopping the database's pods. */
const OTHER_COSTS: Partial<Record<Change, string>> = {
  synchronous: 'Sans aucun réplica, les achats attendront.',
  failoverDelay: 'Si le primaire tombe seul, sa bascule attendra aussi.',
}

/** Names the links that are cut, since A's customers still reach it. */
export function failureTitle(failure: Failure): string {
  if (failure === 'linkCut') return 'Lien A–B coupé'
  return failure === 'isolatedA' ? 'A coupé de B et\u00A0C' : FAILURE_TITLES[failure]
}

export function cureText({ changes, architecture }: Cure): string {
  const noteOn = (change: Change) => (change === 'threeZones' && architecture.witness ? ' (témoin sur\u00A0C)' : '')
  return upperFirst(listText(changes.map(change => CHANGE_TEXTS[change] + noteOn(change))))
}

const quotedTitle = (failure: Failure) => `« ${failureTitle(failure)} »`.replaceAll(' ', '\u00A0')

/** The card that the cured failure will have. */
export const cureResultText = ({ outcome }: Cure): string =>
  `Simulé\u00A0: ${outcomeLines(outcome)
    .map(({ text }) => text)
    .join(', ')}.`

export function sideEffectText({ worsened, changes }: Cure): string {
  const effects = worsened.map(
    ({ failure, former, outcome, parts }) =>
      `${quotedTitle(failure)} (${parts.map(part => worseningText(part, former, outcome)).join('\u202F; ')})`,
  )
  const cards = effects.length === 0 ? [] : [`En contrepartie\u00A0: ${listText(effects)}.`]
  return [...cards, ...changes.flatMap(change => OTHER_COSTS[change] ?? [])].join(' ')
}

/** Empty unless the cure needs a third site that the architecture lacks. */
export function thirdSiteText(cure: Cure, architecture: Architecture): string {
  if (hasThirdSite(architecture) || !hasThirdSite(cure.architecture)) return ''
  return architecture.clusters === 2
    ? 'Sans troisième site, gardez vos deux clusters, et répétez cette bascule\u00A0: «\u00A0Mes durées\u00A0» montre ce que vous y gagnez.'
    : 'Sur deux sites, au moins une panne vous réveille\u00A0: il faut un troisième site. À défaut, voyez «\u00A0Deux clusters\u00A0».'
}

/** What real programs did worse than the simulation of this failure. Empty if no trial did. */
export function realTrialText(architecture: Architecture, failure: Failure | null): string {
  const { remedies } = architecture
  if (failure === 'isolatedA' && remedies.includes('synchronous'))
    return 'Avec le vrai opérateur, comptez environ deux minutes. Et un achat se perd si l’application annule sa validation en attente, puis la croit réussie.'
  if (failure === 'linkCut' && hasVoteOnC(architecture) && !remedies.includes('releaseVip'))
    return 'Sur un vrai cluster, sans le réglage de HAProxy, des workers sont aussi passés NotReady pendant une minute.'
  return ''
}

/** Empty if a failure may wake somebody, which its card already says. */
export function summaryText(outcomes: ReadonlyMap<Failure, Outcome | undefined>): string {
  const all = [...outcomes.values()]
  if (!all.every(outcome => outcome !== undefined)) return 'Calcul…'
  if (all.some(outcome => worstOf(outcome).manual)) return ''
  const mayLose = all.map(worstOf).some(({ databaseLoss, isRepairRisky }) => databaseLoss !== 'none' || isRepairRisky)
  return `Aucune de ces pannes ne vous réveille${mayLose ? ', mais vous pouvez perdre des achats' : ''}.`
}
