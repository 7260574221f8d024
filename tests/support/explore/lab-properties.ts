/** What the lab's cards, causes and cures must agree with. Each function returns the contradictions that it finds. */
import { phaseAt } from '../../../components/article/comparison/lanes.ts'
import { failureTitle, outcomeLines, sideEffectText } from '../../../components/lab/architecture/wording.ts'
import { gatheredVotesOf } from '../../../components/scene/platform/votes.ts'
import type { Cause } from '../../../sim/architecture/cause.ts'
import type { Cure } from '../../../sim/architecture/cure.ts'
import { databaseLossOf } from '../../../sim/catalogue/health.ts'
import { FAULT_TIME, type Failure, type Outcome } from '../../../sim/catalogue/outcomes.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import { textsOf, type Picture } from './picture.ts'

const VOTE_CAUSES: Cause[] = ['noControlPlane', 'tooFewVotes', 'noMajoritySide', 'storageStopped']
const API_CAUSES: Cause[] = [...VOTE_CAUSES, 'loadBalancerCutOff', 'loadBalancerLost']
const SHOP_CAUSES: Cause[] = [
  'loadBalancerLost',
  'workersStopped',
  'primaryLost',
  'requestsCross',
  'workersCutOff',
  'vipOnBothSides',
  'entryCutOff',
  'noSynchronousReplica',
  'primaryStopsItself',
]
const LOSS_CAUSES: Cause[] = ['writesLost', 'lagLost', 'lagLostEarlier', 'repairLosesLag']

const API_WORDS = { up: /API répond/, slow: /API perturbée/, down: /API (arrêtée|injoignable|(est )?en attente)/ }
const CUSTOMER_WORDS = { all: /tous les clients|attendent/, some: /sans réponse/, none: /aucun client/ }

const broken = (rules: Record<string, boolean>) => Object.keys(rules).filter(rule => !rules[rule])
const cardOf = (outcome: Outcome) =>
  outcomeLines(outcome)
    .map(({ text }) => text)
    .join(', ')

/** @param played the ending of `outcome` that the picture comes from */
export function checkPicture(outcome: Outcome, played: Outcome, picture: Picture, at: number): string[] {
  const [card, drawn] = [cardOf(outcome), textsOf(picture, 'text').join(', ')]
  const { api, served } = phaseAt(played, at - FAULT_TIME)
  const isLossDrawn = /achats? perdu|perdus en tout/.test(drawn)
  return broken({
    'the API is drawn as measured': API_WORDS[api].test(drawn),
    'the customers are drawn as measured': CUSTOMER_WORDS[served].test(drawn),
    'the card has the loss that is drawn': !isLossDrawn || /achats perdus/.test(card),
    'a measured loss is drawn': isLossDrawn || at - FAULT_TIME < (played.databaseLossAt ?? Infinity),
    'the card admits that customers fail': CUSTOMER_WORDS.all.test(drawn) || /humain|revient/.test(card),
    'the card admits that the API stops':
      !/API (arrêtée|injoignable)/.test(drawn) || !/aucun arrêt|perturbée/.test(card),
  })
}

export function checkCauses({ outage, databaseLoss }: Outcome, causes: readonly Cause[]): string[] {
  const names = (kind: Cause[]) => causes.some(cause => kind.includes(cause))
  return broken({
    'a cause says what stops the API': names(API_CAUSES) === (outage !== undefined && outage.api !== 'up'),
    'a cause says what stops the shop': names(SHOP_CAUSES) === (outage !== undefined && outage.served !== 'all'),
    'a cause says why purchases are lost': names(LOSS_CAUSES) === (databaseLoss !== 'none'),
  })
}

/** @param view once the failure has settled */
export function checkVotes({ outage }: Outcome, causes: readonly Cause[], view: PlatformView): string[] {
  const blamesVotes = causes.some(cause => VOTE_CAUSES.includes(cause))
  return broken({
    'the votes are blamed when etcd has no leader': blamesVotes === (view.store!.leader === ''),
    'the cause counts the votes that are drawn': !blamesVotes || outage!.reachableVotes === gatheredVotesOf(view),
  })
}

export const checkRepair = (outcome: Outcome, repaired: PlatformView): string[] =>
  broken({
    'the card warns of what the repair loses': databaseLossOf(repaired) === 'none' || /achats/.test(cardOf(outcome)),
  })

/** @param before undefined if the cure adds this failure's card */
export function checkSideEffect(cure: Cure, failure: Failure, before: Outcome | undefined, after: Outcome): string[] {
  const plain = (text: string) => text.replaceAll(/\s/g, ' ')
  const said =
    plain(sideEffectText(cure))
      .split('«')
      .find(part => part.includes(plain(failureTitle(failure)))) ?? ''
  return [/humain/, /achats perdus/, /(?<!derniers )achats perdus/, /etcd/, /réparer/]
    .filter(harm => harm.test(cardOf(after)) && !(before && harm.test(cardOf(before))) && !harm.test(said))
    .map(harm => `the cure names ${harm} in ${failure}`)
}
