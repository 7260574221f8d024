/** The French of an outcome: its card, and the sentence for a recovery. */
import {
  alwaysNeedsPerson,
  decidingChancesOf,
  everyEndingOf,
  worstOf,
  type Architecture,
  type Worsening,
} from '../../../sim/ui/architecture.ts'
import type { Outcome } from '../../../sim/ui/catalogue.ts'
import { SECOND } from '../../../sim/ui/numbers.ts'
import { durationText } from '../../figure/chart/architecture-rows.ts'
import { chancesText, outageOf, severityOf, type Cell } from '../../figure/chart/failure-cells.ts'

type Line = Pick<Cell, 'tone' | 'text'>

/** A shorter silence is etcd's election, during which the picture says that the API hesitates. */
const LONGEST_ELECTION = 10 * SECOND
const RISKY_REPAIR = 'réparer peut perdre des achats'

/** What the outcome depends on, who repairs and how long it takes, then each loss. They hold for every ending. */
export function outcomeLines(outcome: Outcome): Line[] {
  const chances = decidingChancesOf(outcome)
  const lines = [{ tone: severityOf(worstOf(outcome)), text: outageText(outcome) }, ...lossLines(outcome)]
  return chances.length === 0 ? lines : [{ tone: 'warning', text: `dépend ${chancesText(chances)}` }, ...lines]
}

const doesApiStop = ({ phases }: Outcome) =>
  phases.some(({ api, from }, i) => {
    const end = phases.slice(i).find(later => later.api !== 'down')?.from ?? Infinity
    return api === 'down' && end - from >= LONGEST_ELECTION
  })

function outageText(outcome: Outcome): string {
  const [worst, endings] = [worstOf(outcome), everyEndingOf(outcome)]
  const outage = outageOf(worst)
  if (outage === 0) return 'aucun arrêt'
  if (outage === Infinity) return alwaysNeedsPerson(outcome) ? 'il faut un humain' : 'au pire, il faut un humain'
  const duration = durationText(outage) + (endings.some(each => outageOf(each) < outage) ? ' au plus' : '')
  if (worst.manual) return `un humain répare en ${duration}`
  if (worst.shop !== 0) return `revient seul en ${duration}`
  return endings.some(doesApiStop) ? `seule l’API s’arrête, ${duration}` : `API perturbée ${duration}`
}

function purchasesText(outcome: Outcome): string {
  const { databaseLoss } = worstOf(outcome)
  const text = databaseLoss === 'writes' ? 'achats perdus' : 'derniers achats perdus'
  return everyEndingOf(outcome).every(each => each.databaseLoss === databaseLoss) ? text : `au pire, ${text}`
}

const etcdText = (outcome: Outcome) => `etcd perd ${durationText(worstOf(outcome).lost)}`

function lossLines(outcome: Outcome): Line[] {
  const worst = worstOf(outcome)
  const lines: Line[] = []
  if (worst.databaseLoss !== 'none')
    lines.push({ tone: worst.databaseLoss === 'writes' ? 'bad' : 'warning', text: purchasesText(outcome) })
  if (worst.lost > 0) lines.push({ tone: 'bad', text: etcdText(outcome) })
  if (worst.isRepairRisky) lines.push({ tone: 'bad', text: RISKY_REPAIR })
  // A repair that was not simulated gets no promise.
  return lines.length > 0 || outageOf(worst) === Infinity ? lines : [{ tone: 'good', text: 'rien de perdu' }]
}

/** In the words of the card that the visitor will get. */
export function worseningText(part: Worsening, former: Outcome, outcome: Outcome): string {
  const change = (of: 'api' | 'shop') => {
    const before = worstOf(former)[of]
    return durationText(worstOf(outcome)[of]) + (before ? ` au lieu de ${durationText(before)}` : '')
  }
  const texts: Record<Worsening, string> = {
    person: outageText(outcome),
    shop: `clients touchés pendant ${change('shop')}`,
    api: `API ${everyEndingOf(outcome).some(doesApiStop) ? 'de retour en' : 'perturbée'} ${change('api')}`,
    purchases: purchasesText(outcome),
    etcd: etcdText(outcome),
    repair: RISKY_REPAIR,
  }
  return texts[part]
}

/** For one ending, which needs nobody. */
export function recoveryText(outcome: Outcome, { clusters }: Architecture): string {
  const { api, shop } = outcome
  const shopText =
    shop === 0 ? 'Tous les clients restent servis' : `Tous les clients sont servis après ${durationText(shop)}`
  if (clusters === 2) return `${shopText}\u00A0: le cluster de A se passe de B. Mais sa base n’est plus copiée.`
  const apiText = `${doesApiStop(outcome) ? 'revient en' : 'n’est perturbée que'} ${durationText(api)}`
  return `${shopText}, et l’API ${api === 0 ? 'ne s’arrête pas' : apiText}.`
}
