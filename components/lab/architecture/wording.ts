/** The French of « Tester mon architecture »: its settings, outcomes and cures. */
import {
  hasThirdSite,
  type Architecture,
  type Change,
  type Cure,
  type EntryPoint,
  type missingFor,
  type Remedy,
} from '../../../sim/ui/architecture.ts'
import type { Failure, Outcome } from '../../../sim/ui/catalogue.ts'
import { durationText } from '../../figure/chart/architecture-rows.ts'
import { FAILURE_TITLES, outageOf, severityOf, type Cell } from '../../figure/chart/failure-cells.ts'
import { listText } from '../../scene/topology/labels.ts'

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

/** Names the links that are cut, since A's customers still reach it. The third site of two clusters is their hub. */
export function failureTitle(failure: Failure, architecture: Architecture): string {
  const hasHub = architecture.clusters === 2
  if (failure === 'lostC' && hasHub) return 'Le hub s’éteint'
  if (failure === 'linkCut') return 'Lien A–B coupé'
  if (failure !== 'isolatedA') return FAILURE_TITLES[failure]
  if (hasHub) return 'A coupé de B et du hub'
  return hasThirdSite(architecture) ? 'A coupé de B et\u00A0C' : 'A coupé de B'
}

/** Explains why two failures have the same outcome; empty for the others. */
export const sameFailureText = (failure: Failure | null, architecture: Architecture): string =>
  failure === 'isolatedA' && architecture.clusters === 1 && !hasThirdSite(architecture)
    ? 'À deux sites, c’est la même panne que le lien coupé.'
    : ''

type Line = Pick<Cell, 'tone' | 'text'>

/** Who repairs and how long it takes, then what is lost. */
export function outcomeLines(outcome: Outcome): [Line, Line] {
  return [{ tone: severityOf(outcome), text: outageText(outcome) }, lossLine(outcome)]
}

function outageText(outcome: Outcome): string {
  const outage = outageOf(outcome)
  if (outage === 0) return 'aucun arrêt'
  if (outage === Infinity) return 'il faut un humain'
  if (outcome.manual) return `un humain répare en ${durationText(outage)}`
  return `${outcome.shop === 0 ? 'seule l’API s’arrête,' : 'revient seul en'} ${durationText(outage)}`
}

function lossLine(outcome: Outcome): Line {
  const { lost, databaseLoss } = outcome
  if (databaseLoss === 'writes') return { tone: 'bad', text: 'achats perdus' }
  if (lost > 0) return { tone: 'bad', text: `etcd perd ${durationText(lost)}` }
  if (databaseLoss === 'lag') return { tone: 'warning', text: 'derniers achats perdus' }
  // What the repair would lose is not simulated.
  return outageOf(outcome) === Infinity
    ? { tone: 'bad', text: 'ne revient pas seul' }
    : { tone: 'good', text: 'rien de perdu' }
}

/** For a failure that needs nobody and loses nothing. */
export function recoveryText({ api, shop }: Outcome): string {
  const shopText =
    shop === 0 ? 'Tous les clients restent servis' : `Tous les clients sont servis après ${durationText(shop)}`
  return `${shopText}, et l’API ${api === 0 ? 'ne s’arrête pas' : `revient en ${durationText(api)}`}, sans rien réparer.`
}

export function cureText({ changes }: Cure): string {
  const text = listText(changes.map(change => CHANGE_TEXTS[change]))
  return text.charAt(0).toUpperCase() + text.slice(1)
}

const quotedTitles = (failures: readonly Failure[], architecture: Architecture) =>
  listText(failures.map(failure => `« ${failureTitle(failure, architecture)} »`.replaceAll(' ', '\u00A0')))

export const sideEffectText = ({ worsened, architecture }: Cure): string =>
  worsened.length === 0 ? '' : `Il faudra alors régler ${quotedTitles(worsened, architecture)}.`

/** Empty unless the cure gives a vote to a third site. */
export const thirdSiteText = ({ changes }: Cure): string =>
  changes.includes('threeZones') || changes.includes('witnessOnC')
    ? 'Sur deux sites, il y en a toujours un qu’on ne peut pas perdre.'
    : ''

/** Empty until every failure is measured. */
export function summaryText(outcomes: ReadonlyMap<Failure, Outcome | undefined>, architecture: Architecture): string {
  const measured = [...outcomes.values()].filter(each => each !== undefined)
  if (measured.length < outcomes.size) return ''
  const waking = [...outcomes.keys()].filter(failure => outcomes.get(failure)!.manual)
  const titles = quotedTitles(waking, architecture)
  if (waking.length === 1) return `La panne ${titles} vous réveille.`
  if (waking.length > 1) return `Les pannes ${titles} vous réveillent.`
  const losesData = measured.some(({ databaseLoss }) => databaseLoss !== 'none')
  return `Aucune de ces pannes ne vous réveille${losesData ? ', mais des achats peuvent se perdre' : ''}.`
}
