/** Words the findings of an application: the first gives its text, and each later one amends it. */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import { isSafe, isStopped, rankOf } from '../model/outcomes.ts'
import type { WorkloadId } from '../model/types.ts'
import { isSameWorkload, qualifiedName } from '../model/workload-id.ts'
import {
  conclude,
  type Application,
  type Conclusion,
  type Effect,
  type Finding,
  type LaterFinding,
  type ProductFinding,
  type Relabelling,
} from '../rules/findings.ts'
import { lossesOf } from '../rules/members.ts'
import { outcomeOf } from '../rules/propagation.ts'
import { CAVEATS } from './caveats.ts'
import { describeProduct, noFailoverText } from './products.ts'
import { appendCaveats, lossText, shortListText, soleAssumptionOf, type Text } from './text.ts'
import { describeWorkload } from './workloads.ts'

const MAX_SOURCES_NAMED = 4
const UNANNOUNCED = {
  short: 'son adresse n’est plus annoncée',
  text: 'Seuls des nœuds de ce site annoncent l’adresse par laquelle on la joint de l’extérieur.',
}
const STALE_CLAUSE = 'et des appels vont aux pods perdus'
const STALE_TEXT =
  'Ces pods restent derrière leur Service : une part des appels échoue, sauf si trafficDistribution les garde sur leur site.'

export function describeApplication(application: Application): Text {
  const { findings, installation, whole } = application
  const [first, ...later] = findings
  return later.reduce(
    (text, finding, i) =>
      amend(text, finding as Finding<LaterFinding>, conclude(findings.slice(0, i + 1)), application),
    installation ? describeProduct(first as Finding<ProductFinding>, installation) : describeWorkload(whole!),
  )
}

/** @param before the verdict that `text` is about */
function amend(text: Text, finding: Finding<LaterFinding>, before: Conclusion, application: Application): Text {
  const { summary, reason } = text
  const { id, members } = application
  switch (finding.kind) {
    case 'leader-service': {
      const [short, how] = describeRelabelling(finding)
      const explanation = `Son Service ne sélectionne que des pods de ce site. ${how}`
      if (finding.cause) return { summary: short, reason: `${lossText(members)} ${explanation}` }
      // The verdict was already worse, but the site of the primary must not read like the others.
      return before.outcome === 'degraded'
        ? { summary: `${summary}, ${short}`, reason: `${reason} ${explanation}` }
        : text
    }
    case 'wait': {
      const needed = isSameWorkload(finding.provider, id) ? 'un autre de ses pods' : nameFrom(id, finding.provider)
      const clause = `ne redémarre ${finding.isHeld ? '' : 'peut-être '}pas sans ${needed}`
      const isOnlyFinding = isStopped(before) ? before.cause === 'start' : before.caveats[0] === 'start'
      return { summary: isOnlyFinding ? clause : `${summary}, ${clause}`, reason: `${reason} Un pod perdu ${clause}.` }
    }
    case 'lost-tiebreaker':
      return {
        summary: `perd ${lossesOf(members)} voix, aucune donnée`,
        reason: `${lossText(members)} Ces membres ne portent pas de données, mais la bascule du primaire peut dépendre d’eux.`,
      }
    case 'shared-votes':
      return {
        summary: `${finding.votes.left} voix sur ${finding.votes.total}, ${CAVEATS.quorum.short}`,
        reason: isSafe(before) ? appendCaveats(reason, ['quorum']) : reason,
      }
    case 'dependency':
      return describeDependency(text, finding.effect, before, application)
    case 'stale-call': {
      const clause = describeEffect(finding.effect, qualifiedName(finding.effect.provider.id), id)
      return {
        summary: `${summary}, ${finding.effect.isProbable ? clause : STALE_CLAUSE}`,
        reason: `${reason} ${id.name} ${clause}. ${STALE_TEXT}`,
      }
    }
    case 'unread-settings': {
      const [caveat] = finding.caveats!
      const subject =
        caveat === 'no-config' ? 'Une ConfigMap absente de l’export' : 'Un Service qu’elle appelle, absent de l’export,'
      return {
        summary: isSafe(before) ? CAVEATS[caveat].short : summary,
        reason: `${reason} ${subject} peut nommer un service touché, comme ${nameFrom(id, finding.provider)}.`,
      }
    }
    case 'announcement':
    case 'node-address':
    case 'local-policy':
    case 'memberlist':
    case 'interfaces':
    case 'peers':
    case 'absent-object':
    case 'unknown-field': {
      const sources = shortListText(finding.sources, MAX_SOURCES_NAMED)
      const { short, text: sentence } = finding.caveats ? CAVEATS[finding.kind] : UNANNOUNCED
      const isOverruled = isSafe(before) || isStopped(finding)
      return {
        summary: `${isOverruled ? '' : `${summary}, `}${short} : ${sources}`,
        reason: `${isOverruled ? '' : `${reason} `}${sentence} En cause : ${sources}.`,
      }
    }
    case 'witness':
      return withWitnessDoubt(text)
    case 'storage-provider':
      return text
  }
}

/** Puts a certain outage first, unless the summary already states it as a fact. */
export function withOutage(summary: string, { outcome }: Conclusion, seconds: number | null | undefined): string {
  if (seconds === undefined) return summary
  const duration = seconds === null ? '' : spanTextOfSeconds(seconds)
  const isStated = seconds === null ? outcome === 'recovers' || /bascule/.test(summary) : summary.includes(duration)
  if (isStated && !summary.includes('peut-être')) return summary
  return `coupure${duration && ` de ${duration}`}, ${/^(?:si|selon) /.test(summary) ? 'puis retour ' : ''}${summary}`
}

export const withWitnessDoubt = ({ summary, reason }: Text): Text => ({
  summary: `${summary}, ${CAVEATS.witness.short}`,
  reason: appendCaveats(reason, ['witness']),
})

const nameFrom = (reader: WorkloadId, other: WorkloadId) =>
  other.namespace === reader.namespace ? other.name : qualifiedName(other)

function describeRelabelling(finding: Finding<Extract<LaterFinding, { kind: 'leader-service' }>>) {
  const delay = spanTextOfSeconds(finding.outageSeconds ?? 0)
  const texts: Record<Relabelling, [summary: string, reason: string]> = {
    'no-control-plane': [noFailoverText(finding), 'Sans control plane, il ne peut pas être dirigé vers un autre pod.'],
    'no-operator': [
      noFailoverText(finding),
      `Son opérateur, ${finding.operator}, s’arrête aussi : rien ne déplace le label.`,
    ],
    'members': ['bascule du primaire', 'Il suit le membre qui prend le relais.'],
    'operator': ['bascule du primaire', 'Son opérateur pose le label sur un autre pod.'],
    'late': [
      `bascule après ${delay}`,
      `Son opérateur, perdu lui aussi, revient après environ ${delay} et pose le label sur un autre pod.`,
    ],
    'unknown': [CAVEATS.relabel.short, CAVEATS.relabel.text],
    'bypassed': [CAVEATS['leader-service'].short, CAVEATS['leader-service'].text],
  }
  return texts[finding.relabelling]
}

function describeDependency(text: Text, effect: Effect, before: Conclusion, { id, members }: Application): Text {
  const outcome = outcomeOf(effect)
  const isDoubt = outcome === 'conditional'
  const clause = describeEffect(effect, nameFrom(id, effect.provider.id), id)
  // What its own pods do is no longer the answer, and « Continue de servir » would contradict it.
  const isOverruled = isSafe(before) || (isStopped({ outcome }) && !isStopped(before))
  const isReduced = before.outcome === 'degraded' && isDoubt
  const sentences = [
    `${id.name} ${clause}.`,
    effect.kind === 'stale' && STALE_TEXT,
    effect.isProbable && isDoubt && CAVEATS.dependency.text,
    !isOverruled && (isReduced ? appendCaveats(lossText(members), before.caveats, members) : text.reason),
  ]
  const added = isDoubt ? `${text.summary}, ${clause}` : text.summary
  return {
    summary: rankOf({ outcome }) <= rankOf(before) ? clause : added,
    reason: sentences.filter(Boolean).join(' '),
  }
}

function describeEffect(effect: Effect, name: string, caller: WorkloadId): string {
  const { kind, provider, outcome, outageSeconds, isProbable, emptied, isEmptiedProbable } = effect
  const subject = `dépend ${isProbable ? 'peut-être ' : ''}${kind === 'replicas' ? 'des réplicas ' : ''}de ${name}`
  if (kind === 'stale') return `${subject}, ${STALE_CLAUSE}`
  if (kind === 'replicas')
    return `${subject}, ${outcome === 'conditional' ? 'qui doivent redémarrer' : 'et il n’en reste aucun'}`
  if (emptied) {
    if (isEmptiedProbable) return `${subject}, qui a peut-être besoin des données que perd ${nameFrom(caller, emptied)}`
    const data = isSameWorkload(emptied, provider.id) ? 'ses données' : `les données de ${nameFrom(caller, emptied)}`
    return `${subject}, qui ${outageSeconds > 0 ? `revient après ${spanTextOfSeconds(outageSeconds)}` : 'continue'} sans ${data}`
  }
  if (outcome === 'conditional') {
    const assumption = soleAssumptionOf(provider.verdict)
    return `${subject}, qui ${assumption ? `tient si ${assumption}` : 'risque de s’arrêter'}`
  }
  if (outcome !== 'recovers') return `${subject}, qui s’arrête`
  return `${subject}, qui ${outageSeconds > 0 ? `revient après ${spanTextOfSeconds(outageSeconds)}` : 'bascule'}`
}
