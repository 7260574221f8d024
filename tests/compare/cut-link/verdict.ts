/** What the talk and the files of `public/reglages` claim about each case. */
import { RESTART_SECONDS } from './cases.ts'
import { CONTROL_PLANES } from './layout.ts'
import type { Recording, Span, Tally } from './outcome.ts'

type Claims = Record<string, boolean>

export const lastsToEnd = (spans: readonly Span[] = []) => spans.at(-1)?.[1] === null
export const holdersAtEnd = ({ A, B }: Record<'A' | 'B', Span[]>) =>
  (lastsToEnd(A) ? 'A' : '') + (lastsToEnd(B) ? 'B' : '')

/** From 1.31 on, a stale Lease stops the primary, instead of its liveness probe. */
export const followsLease = ({ versions }: Recording) => Number(versions.cloudnativepg.split('.')[1]) >= 31

const workersNotReady = ({ notReady }: Recording) =>
  Object.keys(notReady).filter(node => !Object.values(CONTROL_PLANES).includes(node))

/** Of the 60 requests of the last 30 s, a fair coin fails between 18 and 42 in 999 runs out of 1,000. */
const isAboutHalf = (share: number) => share >= 0.3 && share <= 0.7

const isNearlyAllServed = ({ failed, sent }: Tally) => failed <= sent / 100

const losesNothing = ({ lost }: Recording) => lost?.buy.count === 0
const losesPurchases = ({ lost }: Recording) => (lost?.buy.count ?? 0) > 0

/** Whether purchases through the VIP fail, then succeed for good from some time between these two. */
function resumesBetween({ requests: { buyVip } }: Recording, earliest: number, latest: number): boolean {
  const { lastFailure, finalShare } = buyVip
  return finalShare === 0 && lastFailure !== null && earliest <= lastFailure && lastFailure <= latest
}

const keptPrimaryClaims = (recording: Recording): Claims => ({
  '99 % of the purchases that enter by A succeed': isNearlyAllServed(recording.requests.buyA),
  'no replica is promoted': recording.promotion === null,
  'only the side of the primary keeps the shop’s VIP': holdersAtEnd(recording.vips.shop) === 'A',
  'purchases through the VIP succeed in the end': recording.requests.buyVip.finalShare === 0,
  'no confirmed purchase is lost': losesNothing(recording),
})

/** A primary that loses its API server and a replica stops, then restarts or is replaced. */
const stoppedPrimaryClaims = (recording: Recording): Claims => ({
  'purchases resume after about a minute': resumesBetween(recording, 30, 90),
  'no confirmed purchase is lost': losesNothing(recording),
})

/** @param deadline the Lease's `renewDeadlineSeconds`. The last renewal and the next check are each within 3 s. */
const stepDownClaims = ({ steppedDownAt = Infinity, lost }: Recording, deadline: number): Claims => ({
  [`the old primary stops after about ${deadline} s`]: Math.abs(steppedDownAt - deadline) <= 5,
  'it confirms nothing afterwards': (lost?.buy.last ?? 0) <= steppedDownAt + 2,
})

function failoverClaims(recording: Recording): Claims {
  const { promotion, vips, switchover } = recording
  return {
    'a replica is promoted': promotion !== null,
    'only B holds the VIPs': holdersAtEnd(vips.api) === 'B' && holdersAtEnd(vips.shop) === 'B',
    'purchases resume after about two minutes': resumesBetween(recording, 60, 150),
    'no confirmed purchase is lost': losesNothing(recording),
    'the printed command brings the primary back, and loses nothing': switchover?.lost === 0,
  }
}

function linkClaims(recording: Recording): Claims {
  const { plan, leadersAfter, notReady, vips, requests, liveness, promotion } = recording
  const leaderless = { A: 'm2', B: 'm1', C: undefined }[plan.leader]
  const common = {
    'etcd keeps its leader': leadersAfter.etcd === plan.leader,
    'only the control plane that lost the leader is NotReady': Object.values(CONTROL_PLANES).every(
      node => lastsToEnd(notReady[node]) === (node === leaderless),
    ),
    'both sides hold the API’s VIP': holdersAtEnd(vips.api) === 'AB',
  }
  if (plan.variant === 'files')
    return {
      ...common,
      'every worker stays Ready': workersNotReady(recording).length === 0,
      '99 % of pages are served on each side': [requests.pageA, requests.pageB].every(isNearlyAllServed),
      '99 % of names are resolved': isNearlyAllServed(requests.lookup),
      ...stoppedPrimaryClaims(recording),
    }
  // A worker that stays on the leaderless API server takes its pods out of the Service, which changes the shares.
  const arePodsReady = !workersNotReady(recording).some(node => /^[ab][12]$/.test(node))
  return {
    ...common,
    'both sides hold the shop’s VIP': holdersAtEnd(vips.shop) === 'AB',
    // Half of the queries cross the cut, but the resolver may have time to try again.
    'over a fifth of the lookups fail': requests.lookup.failed > requests.lookup.sent / 5,
    'pages still fail in the end': requests.pageA.finalShare + requests.pageB.finalShare > 0,
    'half of the Service’s connections fail': !arePodsReady || isAboutHalf(requests.service.finalShare),
    ...(plan.primaryApi === 'B' && {
      'a healthy primary stops, and is replaced': liveness.stoppedAt !== null && promotion !== null,
      'confirmed purchases are lost': losesPurchases(recording),
    }),
  }
}

function cutOffClaims(recording: Recording): Claims {
  const { plan, leadersAfter, vips, liveness, promotion, lost } = recording
  const common = {
    'etcd elects another leader': leadersAfter.etcd !== 'A',
    'a replica is promoted': promotion !== null,
  }
  if (plan.variant === 'files')
    return {
      ...common,
      ...failoverClaims(recording),
      ...stepDownClaims(recording, 10),
      'a client that cancels its COMMIT loses writes': (lost?.cancel.count ?? 0) > 0,
      'it loses none if it reads the warning': lost !== null && lost.readWarning.of > 0 && lost.readWarning.count === 0,
    }
  if (plan.variant === 'two-sites')
    return {
      ...common,
      ...stepDownClaims(recording, 60),
      'confirmed purchases are lost': losesPurchases(recording),
      'only B holds the shop’s VIP': holdersAtEnd(vips.shop) === 'B',
      'the printed command brings the primary back, and loses no more': recording.switchover?.lost === lost?.buy.count,
    }
  const probeClaims = {
    'the probe stops the old primary': liveness.stoppedAt !== null,
    'open sessions write for three more minutes': (lost?.buy.last ?? 0) > (liveness.stoppedAt ?? 0) + 170,
  }
  return {
    ...common,
    ...(followsLease(recording) ? stepDownClaims(recording, 10) : probeClaims),
    'A keeps the shop’s VIP': holdersAtEnd(vips.shop) === (plan.repairedAfter ? 'A' : 'AB'),
    'confirmed purchases are lost': losesPurchases(recording),
  }
}

function primaryOffClaims(recording: Recording): Claims {
  if (recording.plan.variant === 'files') return failoverClaims(recording)
  return { 'purchases resume after about seven minutes': resumesBetween(recording, 360, 450) }
}

function restartClaims(recording: Recording): Claims {
  const { plan, promotion } = recording
  if (plan.variant === 'defaults')
    return { 'the replica is promoted before A is back': promotion !== null && promotion.at < RESTART_SECONDS }
  return {
    'no replica is promoted': promotion === null,
    'purchases resume within a minute of A’s return': resumesBetween(recording, RESTART_SECONDS, RESTART_SECONDS + 60),
    'no confirmed purchase is lost': losesNothing(recording),
  }
}

function replicaOffClaims(recording: Recording): Claims {
  if (recording.plan.variant === 'files') return stoppedPrimaryClaims(recording)
  if (recording.plan.variant !== 'defaults') return keptPrimaryClaims(recording)
  return {
    'a healthy primary stops': recording.liveness.stoppedAt !== null,
    'the last purchases fail when it restarts': resumesBetween(recording, 200, 250),
    'no confirmed purchase is lost': losesNothing(recording),
  }
}

function databaseClaims(recording: Recording): Claims {
  const { plan, vips } = recording
  if (plan.variant === 'one-vip')
    return {
      'nobody holds the API’s VIP': holdersAtEnd(vips.api) === '',
      'every worker goes NotReady': workersNotReady(recording).length === 13,
    }
  return {
    'A keeps the API’s VIP': holdersAtEnd(vips.api) === 'A',
    'every worker stays Ready': workersNotReady(recording).length === 0,
    'nobody holds the shop’s VIP': holdersAtEnd(vips.shop) === '',
  }
}

export function brokenClaims(recording: Recording): string[] {
  const claimsOf = {
    'link': linkClaims,
    'a-cut-off': cutOffClaims,
    'a-off': primaryOffClaims,
    'a-restarts': restartClaims,
    'b-off': replicaOffClaims,
    'b-cut-off': replicaOffClaims,
    'database-down': databaseClaims,
  }[recording.plan.failure]
  return Object.entries(claimsOf(recording)).flatMap(([claim, holds]) => (holds ? [] : [claim]))
}
