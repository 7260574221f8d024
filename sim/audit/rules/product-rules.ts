/**
 * Judges applications. A known product is judged on the votes, the copies and the primary that outlive the site, and a
 * split set on all its pods. Their workloads take that verdict. Any other workload is an application by itself.
 */
import { plural } from '../../kernel/plural.ts'
import { majorityOf } from '../../worlds/platform/rules.ts'
import { CAVEATS, caveatsWhere, type Caveat } from '../wording/caveats.ts'
import { groupBy } from '../group-by.ts'
import { checkPrimary, checkSettings, mayLosePrimary } from './primary.ts'
import { LONGHORN_DRIVER, type Product } from '../facts/products.ts'
import { weighProduct } from '../facts/tolerance.ts'
import { applicationIdOf, isEssential, productOf } from '../facts/traits.ts'
import type { ApplicationReport, Finding, ReadyPod, Verdict, WorkloadReport } from '../types.ts'
import {
  countBySiteText,
  doubtText,
  isReducedAtWorst,
  isSafe,
  isSameWorkload,
  isStopped,
  keyOf,
  lossText,
  summaryOf,
} from '../wording/text.ts'
import {
  appendCaveats,
  copiesOf,
  nodeFoldersOf,
  sum,
  votersOf,
  type ApplicationContext,
  type AssessedWorkload,
} from './workload-rules.ts'

export interface AssessedApplication {
  readonly members: Members
  readonly application: ApplicationReport
  /** In the order of `members`. */
  readonly workloads: readonly WorkloadReport[]
  /** The Service that selects its leader is left without a pod, and nothing can change that. */
  readonly isLeaderServiceEmpty?: boolean
}

type Members = readonly AssessedWorkload[]

/** These are about replacing pods, as are those with `onlyIfPodsLost`: surviving members do not care. */
const REPLACEMENT_CAVEATS: readonly Caveat[] = ['order', 'partial', 'mismatch', 'longhorn-policy']

export const groupApplications = (workloads: Members) => [
  ...groupBy(workloads, ({ workload }) => keyOf(applicationIdOf(workload))).values(),
]

function toApplication(report: WorkloadReport, members: Members, description: string): ApplicationReport {
  const { namespace, kind, name, outcome, cause, caveats, reason, assumption, desired } = report
  const isPlatform = members[0].workload.role !== 'application'
  const summary = summaryOf(report)
  const line = { namespace, kind, name, isPlatform, description, outcome, cause, caveats, reason, assumption, summary }
  const [left, atEnd] = [sum(members, 'afterLoss'), sum(members, 'atEnd')]
  // Pods that have a leader may be useless without it.
  if (left === 0 || atEnd <= left || podsOf(members).some(pod => pod.isLeader)) return line
  const serving = {
    ...line,
    servesWhileReplaced: true as const,
    summary: `${left} à ${atEnd} pods sur ${desired}, ${summary}`,
  }
  return isReducedAtWorst(serving) ? serving : line
}

export function assessApplication(members: Members, context: ApplicationContext): AssessedApplication {
  const [{ workload, report, setReport }] = members
  const product = productOf(workload)
  if (product === undefined) {
    const whole = setReport ?? report
    const sites = countBySiteText(podsOf(members).map(context.siteOfPod))
    const description = `${plural(whole.desired, 'pod', 'pods')}${sites && ` (${sites})`}`
    const { outcome, cause, caveats, reason, outageSeconds } = whole
    return {
      members,
      application: toApplication(whole, members, description),
      workloads: members.map(member => ({ ...member.report, outcome, cause, caveats, reason, outageSeconds })),
    }
  }
  const { summary, assumption, dependsOn, outageSeconds = 0, ...verdict } = judge(product, members, context)
  const description = describe(product, members, context)
  return {
    members,
    application: {
      ...applicationIdOf(workload),
      isPlatform: product.csiDriver !== undefined,
      description,
      summary,
      assumption,
      dependsOn,
      ...verdict,
    },
    workloads: members.map(({ report: member, counts }) => ({
      ...member,
      ...verdict,
      ...(verdict.outcome !== 'unknown' && {
        readyAfterLoss: counts.afterLoss,
        readyAtEnd: counts.atEnd,
        readyAtBest: member.readyAtBest ?? counts.atEnd,
      }),
      outageSeconds:
        isStopped(verdict) || member.outageSeconds === null ? null : Math.max(outageSeconds, member.outageSeconds),
    })),
  }
}

const podsOf = (members: Members) => members.flatMap(({ workload }) => workload.pods)

function judge(product: Product, members: Members, context: ApplicationContext): Finding & Verdict {
  const [voters, copies] = [votersOf(members), copiesOf(members)]
  const memberCaveats = [...new Set(members.flatMap(({ report }) => report.caveats))]
  const hasLosses = sum(members, 'afterLoss') < sum(members, 'before')
  const counted = voters.length > 0 ? voters : members
  const countText = `${sum(counted, 'afterLoss')} sur ${sum(counted, 'desired')}`
  const [copiesLeft, copyCount] = [sum(copies, 'afterLoss'), sum(copies, 'desired')]
  // Otherwise, one broker left of three would read like two.
  const summaryCount =
    product.copyNouns && 2 * copiesLeft < copyCount
      ? `${plural(copiesLeft, ...product.copyNouns)} sur ${copyCount}`
      : countText
  // Its voters may run elsewhere, as with Kafka and a separate ZooKeeper, or be members whose roles are not shown.
  const hasUnseenVoters =
    product.voters !== undefined && voters.length === 0 && findNamedVoters(product, members, context.all).length === 0
  const survivalText = hasUnseenVoters ? 'Des pods restent en marche.' : 'Reste en service.'
  const findings = [
    checkCopies(product, copies, context),
    checkQuorum(product, members, context),
    ...(product.essentials ?? []).map(essential => {
      const { cause, summary } = essential
      const group = members.filter(({ workload }) => isEssential(essential, workload.traits))
      return checkCount(group, 1, { cause, summary, reason: `Il ne reste ${summary}.` })
    }),
    checkPrimary(product, members, context),
  ].filter(finding => finding !== undefined)
  const finding: Finding = findings.find(isStopped) ??
    findings.at(0) ?? {
      outcome: 'serving',
      cause: 'none',
      summary: hasLosses
        ? `${summaryCount}${product.promotedBy && voters.length === 0 ? ', primaire intact' : ''}`
        : 'pas touchée',
      reason: voters.length > 0 && hasLosses ? `Garde la majorité de ses voix : ${countText}.` : survivalText,
      caveats: caveatsWhere({ quorum: hasUnseenVoters && copiesLeft < majorityOf(copyCount) }),
    }
  // If no member is known to hold the data, any may.
  const losesCopies = copies.length > 0 ? copiesLeft < sum(copies, 'before') : hasLosses
  const losesMostCopies = losesCopies && sum(copies, 'atEnd') < majorityOf(sum(counted, 'desired'))
  const isAsynchronous = members.every(({ workload }) => workload.isAsynchronous)
  // A storage system keeps each of its members on one node.
  const mayRestartElsewhere = finding.caveats?.includes('rejoin') && product.csiDriver === undefined
  const settingDoubt = hasLosses ? checkSettings(product, members, context) : undefined
  const { assumption: usualSetting, isSettled } = losesCopies
    ? weighProduct(product.ifAnyCopyLost, copies.length > 0 ? copies : members, context)
    : { isSettled: true }
  const assumption = settingDoubt ? undefined : usualSetting
  const caveats = [
    ...new Set([
      ...(finding.caveats ?? []),
      ...caveatsWhere({ 'local-disk': mayRestartElsewhere && memberCaveats.includes('local-disk') }),
      ...(isSettled ? [] : [product.ifAnyCopyLost ?? ('quorum' as const)]),
      ...(losesMostCopies && !isAsynchronous ? [product.ifMostCopiesLost] : []),
      ...caveatsWhere({ quorum: hasUnseenVoters }),
      ...caveatsWhere({ 'replication-setting': settingDoubt !== undefined }),
      ...memberCaveats.filter(caveat => !CAVEATS[caveat].onlyIfPodsLost && !REPLACEMENT_CAVEATS.includes(caveat)),
    ]),
  ].filter(caveat => caveat !== undefined)
  const reason = `${lossText(members.map(({ report }) => report))} ${finding.reason}`.trim()
  const lacksPlacement = caveats.includes('no-site') || caveats.includes('no-pods')
  if (isStopped(finding) && !lacksPlacement) {
    // These two decide whether tainting the lost nodes is enough, and whether it is needed.
    const open = memberCaveats.filter(
      each => finding.cause === 'fencing' && ['storage', 'longhorn-policy'].includes(each),
    )
    return { ...finding, reason: appendCaveats(reason, open), caveats: open }
  }
  const isUnknown = caveats.some(caveat => CAVEATS[caveat].makesOutcomeUnknown)
  if (isUnknown)
    return {
      outcome: 'unknown',
      cause: 'not-modelled',
      summary: `non évalué : ${CAVEATS[caveats.find(caveat => CAVEATS[caveat].makesOutcomeUnknown)!].short}`,
      caveats,
      reason: appendCaveats('Non évalué.', caveats),
    }
  const storageClasses = [...new Set(members.flatMap(({ report }) => report.storageClasses ?? []))]
  const isOnlyAssumed = assumption && caveats.length === 1
  const doubt = isOnlyAssumed ? `si ${assumption}` : caveats.length > 0 && doubtText(caveats[0], { storageClasses })
  const remark = settingDoubt ? `Mais ${settingDoubt}.` : assumption && `Hypothèse : ${assumption}.`
  return {
    ...finding,
    ...(doubt && { outcome: 'conditional' as const, summary: hasLosses ? `${finding.summary}, ${doubt}` : doubt }),
    ...(settingDoubt && isSafe(finding) && { summary: settingDoubt }),
    caveats,
    assumption,
    reason: appendCaveats(remark ? `${reason} ${remark}` : reason, caveats, nodeFoldersOf(members)),
  }
}

/** If too few members are left: whether enough of them return by themselves, after a person acts, or never. */
function checkCount(group: Members, needed: number, loss: Omit<Finding, 'outcome'>): Finding | undefined {
  if (sum(group, 'before') < needed || sum(group, 'afterLoss') >= needed) return undefined
  const finding = group.some(({ report }) => report.cause === 'storage-down') ? STORAGE_DOWN : loss
  if (sum(group, 'atEnd') >= needed) return { ...RESTART, cause: finding.cause }
  if (sum(group, 'afterFencing') < needed) return { ...finding, outcome: 'down' }
  // Copies that return once their nodes are tainted were not lost.
  return { ...finding, ...(finding.cause === 'copies' && AWAITS_FENCING), outcome: 'manual' }
}

const AWAITS_FENCING = { cause: 'fencing', summary: 'attend une intervention' } as const
const STORAGE_DOWN = {
  cause: 'storage-down',
  summary: 'stockage arrêté',
  reason: 'Ses volumes ne répondent plus.',
} as const
const RESTART = {
  outcome: 'recovers',
  summary: 'coupure',
  reason: 'S’arrête, puis ses membres redémarrent.',
  caveats: ['rejoin'],
} as const

function checkCopies({ minCopyNodes = 0 }: Product, copies: Members, { site, siteOfPod }: ApplicationContext) {
  const countNodes = (pods: readonly ReadyPod[]) => new Set(pods.map(pod => pod.node)).size
  const left = countNodes(podsOf(copies).filter(pod => siteOfPod(pod) !== site))
  const total = countNodes(podsOf(copies)) + sum(copies, 'desired') - sum(copies, 'before')
  if (left > 0 && left < minCopyNodes && total > minCopyNodes)
    return checkCount(copies, sum(copies, 'afterLoss') + 1, {
      cause: 'storage-down',
      summary: `trop peu de copies : ${left} nœud sur ${total}`,
      reason: `Les données ne restent que sur ${left} nœud. Il en faut ${minCopyNodes}, sauf si min_size a été abaissé.`,
    })
  const areVolumesLost = copies.every(({ report }) => report.lostVolumes >= report.lostPods)
  return checkCount(copies, 1, {
    cause: 'copies',
    summary: areVolumesLost ? 'toutes les copies perdues' : 'toutes les instances perdues',
    reason: 'Aucune instance qui porte les données ne reste en service.',
  })
}

/** The installation of the voting product that these members name in their settings. */
function findNamedVoters({ externalVoters }: Product, members: Members, all: Members): Members {
  const named = members
    .flatMap(({ workload }) => workload.links ?? [])
    .flatMap(link => link.backends.map(i => all[i].workload))
    .find(workload => externalVoters !== undefined && productOf(workload)?.name === externalVoters)
  return named ? all.filter(({ workload }) => isSameWorkload(applicationIdOf(workload), named.application)) : []
}

/** If the members name none, only a namespace's sole installation is taken for the one that they use. */
function findExternalVoters(product: Product, members: Members, all: Members): Members {
  const [{ externalVoters }, [{ workload: member }]] = [product, members]
  const named = findNamedVoters(product, members, all)
  if (named.length > 0) return named
  const installations = groupApplications(
    all.filter(
      ({ workload }) => workload.namespace === member.namespace && productOf(workload)?.name === externalVoters,
    ),
  )
  return installations.length === 1 ? installations[0] : []
}

function checkQuorum(product: Product, members: Members, context: ApplicationContext): Finding | undefined {
  const isExternal = product.externalVoters !== undefined && votersOf(members).length === 0
  const voters = isExternal ? findExternalVoters(product, members, context.all) : votersOf(members)
  const [total, left] = [sum(voters, 'desired'), sum(voters, 'afterLoss')]
  const needed = majorityOf(total)
  if (total === 0 || left >= needed) return undefined
  if (left === sum(voters, 'before'))
    return { outcome: 'conditional', cause: 'unready', summary: 'déjà sans quorum', reason: 'N’a déjà plus de quorum.' }
  const reason = `Il reste ${left} voix sur ${total}${isExternal ? ` au ${product.externalVoters} ${applicationIdOf(voters[0].workload).name}` : ''}, il en faut ${needed}.`
  const loss = {
    cause: product.quorumCause ?? 'quorum',
    summary: `quorum perdu : ${left} sur ${total}`,
    reason,
    dependsOn: isExternal ? [applicationIdOf(voters[0].workload)] : undefined,
  }
  // If the quorum is already lost, the loss of the site only makes it worse.
  const finding = checkCount(voters, needed, loss) ?? { ...loss, outcome: 'down' }
  if (!isStopped(finding)) return finding
  const listedCount = Math.max(...voters.map(({ workload }) => workload.listedVoterCount ?? 0))
  const isTie = 2 * left === total
  const mayKeepMajority =
    listedCount > total
      ? left + listedCount - total >= majorityOf(listedCount)
      : isTie && listedCount === 0 && product.hasOutsideArbitrators
  if (mayKeepMajority && finding.cause !== 'storage-down')
    return { ...loss, outcome: 'conditional', summary: `${left} sur ${total}`, caveats: ['outside-voter'] }
  if (product.promotedBy !== 'voters' && finding.outcome === 'manual' && voters.some(mayLoseAllReplicas))
    return { ...finding, outcome: 'down', reason: `${finding.reason} ${UNPLACED_REPLICAS_TEXT}` }
  if (product.promotedBy !== 'voters')
    return isTie ? { ...finding, reason: appendCaveats(finding.reason, ['outside-voter']) } : finding
  const keepsPrimary = !mayLosePrimary(members, context)
  return {
    outcome: keepsPrimary ? 'degraded' : 'manual',
    cause: finding.cause,
    summary: `pas de bascule : ${left} sur ${total}`,
    reason: `${reason} ${keepsPrimary ? 'Le primaire reste en service.' : 'Si le primaire est sur ce site, rien ne le remplace.'}`,
  }
}

/** A voter returns only with its own data, and Longhorn may keep all the replicas of a volume on one site. */
const mayLoseAllReplicas = ({ workload, report }: AssessedWorkload) =>
  report.caveats.includes('storage') &&
  workload.pods.some(pod => pod.volumes.some(volume => volume.csiDriver === LONGHORN_DRIVER))

const UNPLACED_REPLICAS_TEXT =
  'Une intervention ne ramène les membres perdus que si Longhorn a une copie de leurs volumes ailleurs : l’export ne le montre pas.'

function describe(product: Product, members: Members, { siteOfPod }: ApplicationContext): string {
  const { voterNouns = ['voix', 'voix'], copyNouns } = product
  const [voters, copies] = [votersOf(members), copiesOf(members)]
  const placeOf = (group: Members) => `(${countBySiteText(podsOf(group).map(siteOfPod))})`
  const primary = podsOf(members).find(pod => pod.isPrimary)
  const parts = [
    voters.length > 0 && `${plural(sum(voters, 'desired'), ...voterNouns)} ${placeOf(voters)}`,
    copyNouns &&
      copies.length > 0 &&
      `${plural(sum(copies, 'desired'), ...copyNouns)}${voters.length > 0 ? '' : ` ${placeOf(copies)}`}`,
    primary && `primaire à ${siteOfPod(primary)}`,
  ]
  return `${product.name} : ${parts.filter(Boolean).join(', ')}`
}
