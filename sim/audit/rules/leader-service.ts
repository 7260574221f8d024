/**
 * Judges an application whose Service selects its leader by a label, when that leader is lost. Whatever the product,
 * the Service has no endpoint until something labels another pod, which takes the API and a live operator.
 */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import type { AssessedApplication } from './product-rules.ts'
import { CAVEATS } from '../wording/caveats.ts'
import { productOf } from '../facts/traits.ts'
import type { Verdict } from '../types.ts'
import { isStopped, lossText, OUTCOMES } from '../wording/text.ts'
import { sum, type ApplicationContext } from './workload-rules.ts'

interface Finding extends Verdict {
  readonly summary: string
  readonly outageSeconds?: number
}

const EMPTY_SERVICE = 'Son Service ne sélectionne que des pods de ce site.'

export function checkLeaderService(assessed: AssessedApplication, context: ApplicationContext): AssessedApplication {
  const { members, application, workloads } = assessed
  const product = productOf(members[0].workload)
  const leaders = members.flatMap(({ workload }) => workload.pods.filter(pod => pod.isLeader))
  const losesLeader = leaders.length > 0 && leaders.every(pod => context.siteOfPod(pod) === context.site)
  // The rules of a product that promotes through the API already cover its Service.
  const isCovered = product?.promotedBy === 'operator' || product?.promotedBy === 'api'
  if (!losesLeader || isCovered || sum(members, 'afterLoss') === 0 || application.outcome === 'unknown') return assessed
  const relabelling = judgeRelabelling(assessed, context)
  const isLeaderServiceEmpty = isStopped(relabelling)
  // A known product elects its leader by itself, and clients that use another of its Services still reach it.
  const { summary, outageSeconds, ...finding } = product && isLeaderServiceEmpty ? OTHER_SERVICES_ONLY : relabelling
  const prevails = OUTCOMES.indexOf(finding.outcome) < OUTCOMES.indexOf(application.outcome)
  const caveats = isStopped(finding) ? [] : [...new Set([...application.caveats, ...finding.caveats])]
  const verdict = prevails
    ? {
        ...finding,
        caveats,
        reason: `${lossText(members.map(({ report }) => report))} ${EMPTY_SERVICE} ${finding.reason}`,
      }
    : { caveats: isStopped(application) ? application.caveats : caveats }
  return {
    members,
    isLeaderServiceEmpty,
    application: { ...application, ...verdict, ...(prevails && { summary }) },
    workloads: workloads.map(report => ({
      ...report,
      ...verdict,
      outageSeconds:
        isStopped(finding) || report.outageSeconds === null ? null : Math.max(report.outageSeconds, outageSeconds ?? 0),
    })),
  }
}

const OTHER_SERVICES_ONLY: Finding = {
  outcome: 'conditional',
  cause: 'election',
  caveats: ['leader-service'],
  summary: CAVEATS['leader-service'].short,
  reason: CAVEATS['leader-service'].text,
}

function judgeRelabelling({ members }: AssessedApplication, context: ApplicationContext): Finding {
  const { all, controlPlaneObstacle } = context
  const stop = { outcome: 'manual', caveats: [] } as const
  if (controlPlaneObstacle)
    return {
      ...stop,
      cause: controlPlaneObstacle,
      summary: controlPlaneObstacle === 'api' ? 'pas de bascule sans API' : 'pas de bascule',
      reason: 'Sans control plane, il ne peut pas être dirigé vers un autre pod.',
    }
  const operators = [...new Set(members.flatMap(({ workload }) => workload.operators ?? []))].map(i => all[i])
  const failover = { outcome: 'recovers', cause: 'election', summary: 'bascule du primaire', caveats: [] } as const
  if (operators.length === 0 && productOf(members[0].workload))
    return { ...failover, reason: 'Il suit le membre qui prend le relais.' }
  if (operators.length === 0) {
    const { short: summary, text: reason } = CAVEATS.relabel
    return { outcome: 'conditional', cause: 'not-modelled', caveats: ['relabel'], summary, reason }
  }
  const returning = operators.find(({ counts }) => counts.atEnd > 0)
  if (returning === undefined)
    return {
      ...stop,
      cause: 'primary',
      summary: 'pas de bascule sans opérateur',
      reason: `Son opérateur, ${operators[0].workload.name}, s’arrête aussi : rien ne déplace le label.`,
    }
  if (sum(operators, 'afterLoss') > 0) return { ...failover, reason: 'Son opérateur pose le label sur un autre pod.' }
  const { outageSeconds, caveats } = returning.report
  const delay = spanTextOfSeconds(outageSeconds ?? 0)
  return {
    ...failover,
    ...(caveats.length > 0 && { outcome: 'conditional', caveats }),
    outageSeconds: outageSeconds ?? 0,
    summary: `bascule après ${delay}`,
    reason: `Son opérateur, perdu lui aussi, revient après environ ${delay} et pose le label sur un autre pod.`,
  }
}
