/** Words the verdict of a known product. */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import { plural } from '../../kernel/plural.ts'
import { majorityOf } from '../../worlds/platform/rules.ts'
import { isSafe, isStopped } from '../model/outcomes.ts'
import { qualifiedName } from '../model/workload-id.ts'
import type { Finding, Impact, InstallationFacts, Members, ProductFinding, Votes } from '../rules/findings.ts'
import { lossesOf, podsOf, sum } from '../rules/members.ts'
import { findSettingDoubt, settingOf, type SettingDoubt } from '../rules/setting-doubts.ts'
import { CAVEATS } from './caveats.ts'
import {
  appendCaveats,
  countBySiteText,
  doubtText,
  lossText,
  OUTCOME_LABELS,
  soleAssumptionOf,
  type Text,
} from './text.ts'

const UNLESS_TEXTS = {
  'outside-voter': CAVEATS['outside-voter'].text,
  'replica-elsewhere':
    'Une intervention ne ramène les membres perdus que si Longhorn a une copie de leurs volumes ailleurs : l’export ne le montre pas.',
}

/** cloudnative-pg, docs/src/replication.md. */
const PREFERRED_TEXT = ' Avec dataDurability à preferred, elle devient asynchrone dès que les réplicas manquent.'

export function describeProduct(finding: Finding<ProductFinding>, facts: InstallationFacts): Text {
  const { caveats = [], assumed, unless } = finding
  const { members } = facts
  const [short, explanation] = describeFinding(finding, facts)
  if (finding.kind === 'not-evaluated') return { summary: short, reason: appendCaveats(explanation, caveats) }
  const reason = [lossText(members), explanation, unless && UNLESS_TEXTS[unless]].filter(Boolean).join(' ')
  if (isStopped(finding))
    return {
      summary: finding.cause === 'fencing' ? OUTCOME_LABELS.manual : short,
      reason: appendCaveats(reason, caveats),
    }
  const setting = settingText(findSettingDoubt(facts))
  const assumption = soleAssumptionOf(finding)
  const doubt = assumption ? `si ${assumption}` : caveats.length > 0 && doubtText(caveats[0], members)
  const summary = doubt && lossesOf(members) === 0 ? doubt : [short, doubt].filter(Boolean).join(', ')
  const remark = setting ? ` Mais ${setting}.` : assumed ? ` Hypothèse : ${CAVEATS[assumed].assumption}.` : ''
  return {
    summary: setting && isSafe(finding) ? setting : summary,
    reason: appendCaveats(reason + remark, caveats, members),
  }
}

function settingText(doubt?: SettingDoubt): string | undefined {
  if (doubt?.threat === 'outside-voters') return 'sa majorité dépend de votants absents de l’export'
  const effects = {
    unknown: 'n’est pas évalué',
    failover: 'peut bloquer la bascule',
    writes: 'peut bloquer les écritures',
  }
  return doubt && `le réglage ${doubt.name} ${effects[doubt.threat]}`
}

export function noFailoverText({ cause, dependsOn }: Impact): string {
  if (cause === 'plugin') return `pas de bascule sans le plugin ${dependsOn![0].name}`
  if (cause === 'primary') return 'pas de bascule sans opérateur'
  return cause === 'api' ? 'pas de bascule sans API' : 'pas de bascule'
}

export const votesText = ({ left, total, holder }: Votes) =>
  `Il reste ${left} voix sur ${total}${holder ? ` au ${holder.kind} ${holder.name}` : ''}, il en faut ${majorityOf(total)}.`

type Words = [summary: string, reason: string]

function describeFinding(finding: Finding<ProductFinding>, facts: InstallationFacts): Words {
  switch (finding.kind) {
    case 'not-evaluated':
      return [`non évalué : ${CAVEATS[finding.blockers[0]].short}`, 'Non évalué.']
    case 'holds':
      return describeSurvival(facts)
    case 'restarts':
      return ['coupure', 'S’arrête, puis ses membres redémarrent.']
    case 'storage-down':
      return ['stockage arrêté', 'Ses volumes ne répondent plus.']
    case 'few-copies':
      return [
        `trop peu de copies : ${finding.left} nœud sur ${finding.total}`,
        `Les données ne restent que sur ${finding.left} nœud. Il en faut ${facts.product.minCopyNodes}, sauf si min_size a été abaissé.`,
      ]
    case 'no-copy': {
      const areVolumesLost = facts.copies.every(({ facts: loss }) => loss.lostVolumes >= loss.lostPods)
      const summary = `toutes les ${areVolumesLost ? 'copies' : 'instances'} perdues`
      return [summary, 'Aucune instance qui porte les données ne reste en service.']
    }
    case 'no-essential':
      return [finding.essential.summary, `Il ne reste ${finding.essential.summary}.`]
    case 'had-no-quorum':
      return ['déjà sans quorum', 'N’a déjà plus de quorum.']
    case 'no-quorum':
      return [`quorum perdu : ${finding.votes.left} sur ${finding.votes.total}`, votesText(finding.votes)]
    case 'needs-outside-voter':
      return [`${finding.votes.left} sur ${finding.votes.total}`, votesText(finding.votes)]
    case 'cannot-promote':
      return [
        `pas de bascule : ${finding.votes.left} sur ${finding.votes.total}`,
        `${votesText(finding.votes)} ${isStopped(finding) ? 'Si le primaire est sur ce site, rien ne le remplace.' : 'Le primaire reste en service.'}`,
      ]
    case 'read-only':
      return [
        'lecture seule sans API',
        'Sans API, Patroni rétrograde son primaire, sauf avec failsafe_mode si tous ses membres répondent.',
      ]
    case 'isolated-primary':
      return [
        'le primaire s’arrête de lui-même',
        'Le primaire ne joint plus ni l’API ni certaines instances : il s’arrête de lui-même, sauf si isolationCheck est désactivé ou si l’opérateur est antérieur à la version 1.27.',
      ]
    case 'no-failover':
      return [noFailoverText(finding), 'Le primaire est perdu, et rien ne promeut un réplica : plus d’écritures.']
    case 'primary-restart': {
      const outage = spanTextOfSeconds(finding.outageSeconds!)
      const reason = `Le primaire redémarre après environ ${outage}, sans perte, si sa VM revient avec son volume avant la fin de failoverDelay.`
      return [`redémarre après ${outage}`, reason]
    }
    case 'failover':
      return describeFailover(finding, facts)
  }
}

function describeSurvival({ product, members, voters, copies, hasUnseenVoters }: InstallationFacts): Words {
  const survival = hasUnseenVoters ? 'Des pods restent en marche.' : 'Reste en service.'
  if (lossesOf(members) === 0) return ['pas touchée', survival]
  const counted = voters.length > 0 ? voters : members
  const count = `${sum(counted, 'afterLoss')} sur ${sum(counted, 'desired')}`
  const [left, total] = [sum(copies, 'afterLoss'), sum(copies, 'desired')]
  // Otherwise, one broker left of three would read like two.
  const summary = product.copyNouns && 2 * left < total ? `${plural(left, ...product.copyNouns)} sur ${total}` : count
  if (voters.length > 0) return [summary, `Garde la majorité de ses voix : ${count}.`]
  return [product.promotedBy ? `${summary}, primaire intact` : summary, survival]
}

function describeFailover(finding: Finding<{ awaitsOperator: boolean }>, facts: InstallationFacts): Words {
  const { outageSeconds, dependsOn, awaitsOperator } = finding
  const absent = [awaitsOperator && 'de l’opérateur', dependsOn && `du plugin ${qualifiedName(dependsOn[0])}`]
  const awaited = absent.some(Boolean) ? `, au retour ${absent.filter(Boolean).join(' et ')}` : ''
  const delay = outageSeconds ? spanTextOfSeconds(outageSeconds) : ''
  const isPreferred = settingOf(facts, 'dataDurability') === 0
  const risk = isPreferred ? ', qui peut perdre des écritures (dataDurability à preferred)' : ''
  return [
    (delay ? `bascule après ${delay}` : 'bascule du primaire') + risk,
    `Un réplica prend le relais${delay && ` après environ ${delay}${awaited}`}. ${describeLostWrites(facts)}${isPreferred ? PREFERRED_TEXT : ''}`,
  ]
}

/** PostgreSQL may take each confirmation from a replica beside the primary (cloudnative-pg, pull request 11144). */
function describeLostWrites({ product, members, copies }: InstallationFacts): string {
  // Redis, whose sentinels promote, has no synchronous replica.
  const mayBeSynchronous = product.promotedBy !== 'voters' && !members.every(({ workload }) => workload.isAsynchronous)
  return lossesOf(copies) > 1 && mayBeSynchronous
    ? 'Les dernières écritures sont perdues si la réplication est asynchrone, ou si seuls des réplicas synchrones de ce site les ont confirmées.'
    : 'Si la réplication est asynchrone, les dernières écritures sont perdues.'
}

export function describeInstallation({ product, members, voters, copies, site }: InstallationFacts): string {
  const { voterNouns = ['voix', 'voix'], copyNouns } = product
  const placeOf = (group: Members) =>
    podsOf(group).length > 0 ? ` (${countBySiteText(podsOf(group).map(site.siteOfPod))})` : ''
  const primary = podsOf(members).find(pod => pod.isPrimary)
  const parts = [
    voters.length > 0 && `${plural(sum(voters, 'desired'), ...voterNouns)}${placeOf(voters)}`,
    copyNouns &&
      copies.length > 0 &&
      `${plural(sum(copies, 'desired'), ...copyNouns)}${voters.length > 0 ? '' : placeOf(copies)}`,
    primary && `primaire à ${site.siteOfPod(primary)}`,
  ]
  return `${product.name} : ${parts.filter(Boolean).join(', ')}`
}
