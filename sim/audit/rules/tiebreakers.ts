/**
 * Judges the members that hold no data, and what they vote for. Losing them stops nothing, but nothing may be left to
 * replace a primary. Their role is a guess, so it never makes a verdict safe.
 */
import type { AssessedApplication } from './product-rules.ts'
import { CAVEATS } from '../wording/caveats.ts'
import { productOf } from '../facts/traits.ts'
import type { Verdict } from '../types.ts'
import { isSafe, lossText } from '../wording/text.ts'
import { appendCaveats, sum, type ApplicationContext, type AssessedWorkload } from './workload-rules.ts'

type Members = readonly AssessedWorkload[]

const hasLosses = (members: Members) => sum(members, 'afterLoss') < sum(members, 'before')
const keepsMajority = (members: Members) => 2 * sum(members, 'afterLoss') > sum(members, 'desired')

export function checkTiebreakers(applications: readonly AssessedApplication[], context: ApplicationContext) {
  const { all } = context
  const tiebreakers = all.filter(({ workload }) => workload.votesFor)
  return applications.map(assessed => {
    const { members, application } = assessed
    if (!hasLosses(members) || application.outcome === 'unknown') return assessed
    if (members[0].workload.votesFor) return judgeTiebreaker(assessed)
    const own = tiebreakers.filter(({ workload }) => workload.votesFor!.some(i => members.includes(all[i])))
    return own.length > 0 && !productOf(members[0].workload) ? judgeData(assessed, own, context) : assessed
  })
}

function judgeTiebreaker(assessed: AssessedApplication): AssessedApplication {
  const { members, application, workloads } = assessed
  if (isSafe(application) || sum(members, 'atEnd') >= sum(members, 'before')) return assessed
  const reason = `${lossText(workloads)} Ces membres ne portent pas de données, mais la bascule du primaire peut dépendre d’eux.`
  const summary = `perd ${sum(members, 'before') - sum(members, 'afterLoss')} voix, aucune donnée`
  return withVerdict(assessed, { outcome: 'degraded', cause: 'tiebreaker', caveats: [], reason }, summary)
}

function judgeData(assessed: AssessedApplication, tiebreakers: Members, context: ApplicationContext) {
  const { members, application } = assessed
  const { outcome, cause, caveats, reason } = application
  const voters = [...members, ...tiebreakers]
  const votesText = `${sum(voters, 'afterLoss')} voix sur ${sum(voters, 'desired')}, ${CAVEATS.quorum.short}`
  if (outcome === 'conditional' && caveats.includes('quorum') && sum(members, 'afterLoss') > 0)
    return keepsMajority(voters) ? withVerdict(assessed, { outcome, cause, caveats, reason }, votesText) : assessed
  const keepsLeader = members.some(({ workload }) =>
    workload.pods.some(pod => pod.isLeader && context.siteOfPod(pod) !== context.site),
  )
  if (!isSafe(application) || keepsMajority(tiebreakers) || (keepsLeader && keepsMajority(voters))) return assessed
  const doubt = {
    outcome: 'conditional',
    cause,
    caveats: ['quorum'],
    reason: appendCaveats(reason, ['quorum']),
  } as const
  return withVerdict(assessed, doubt, votesText)
}

const withVerdict = (assessed: AssessedApplication, verdict: Verdict, summary: string): AssessedApplication => ({
  ...assessed,
  application: { ...assessed.application, ...verdict, summary },
  workloads: assessed.workloads.map(report => ({ ...report, ...verdict })),
})
