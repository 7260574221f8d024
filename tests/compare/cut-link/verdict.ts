/** What the talk and the files of `public/reglages` claim about each case. */
import { layoutAtFailureOf, RESTART_SECONDS } from './cases.ts'
import type { Conversion, Recording, Recovery, Span, Tally } from './outcome.ts'

type Claims = Record<string, boolean>

export const lastsToEnd = (spans: readonly Span[] = []) => spans.at(-1)?.[1] === null
export const holdersAtEnd = ({ A, B }: Record<'A' | 'B', Span[]>) =>
  (lastsToEnd(A) ? 'A' : '') + (lastsToEnd(B) ? 'B' : '')

/** From 1.31 on, a stale Lease stops the primary, instead of its liveness probe. */
export const followsLease = ({ versions }: Recording) => Number(versions.cloudnativepg.split('.')[1]) >= 31

const workersNotReady = ({ plan, notReady }: Recording) =>
  Object.keys(notReady).filter(node => !layoutAtFailureOf(plan).controlPlanes.includes(node))

/** Of the 60 requests of the last 30 s, a fair coin fails between 18 and 42 in 999 runs out of 1,000. */
const isAboutHalf = (share: number) => share >= 0.3 && share <= 0.7

const isNearlyAllServed = ({ failed, sent }: Tally) => failed <= sent / 100

const losesNothing = ({ lost }: Recording) => lost?.buy.count === 0
const losesPurchases = ({ lost }: Recording) => (lost?.buy.count ?? 0) > 0

/**
 * Whether purchases fail, then succeed for good from some time between these two. Those through the VIP cannot date an
 * outage alone: after any cut, they fail for the 30 s during which both sides hold it.
 */
function resumesBetween({ requests }: Recording, earliest: number, latest: number): boolean {
  return [requests.buyFirstHolder, requests.buyVip].every(
    ({ lastFailure, finalShare }) =>
      finalShare === 0 && lastFailure !== null && earliest <= lastFailure && lastFailure <= latest,
  )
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
  'the primary stops': recording.steppedDownAt !== undefined || recording.liveness.stoppedAt !== null,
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
    'only the control plane that lost the leader is NotReady': layoutAtFailureOf(plan).controlPlanes.every(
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

function twoSiteClaims(recording: Recording): Claims {
  const { plan, requests, promotion, vips, steppedDownAt } = recording
  if (plan.primary === 'B')
    return {
      ...stepDownClaims(recording, 60),
      'A promotes its replica': promotion !== null,
      'confirmed purchases are lost': losesPurchases(recording),
      'only A holds the shop’s VIP': holdersAtEnd(vips.shop) === 'A',
    }
  const site = layoutAtFailureOf(plan).primarySite
  return {
    'the primary is on the side of the majority': Object.values(recording.instances)[0] === site,
    'it runs on': steppedDownAt === undefined && promotion === null,
    'no purchase that enters by that side fails': requests[site === 'A' ? 'buyA' : 'buyB'].failed === 0,
    'only that side keeps the VIPs': holdersAtEnd(vips.api) === site && holdersAtEnd(vips.shop) === site,
    'purchases through the VIP succeed within a minute': (requests.buyVip.lastFailure ?? 0) < 60,
    'no confirmed purchase is lost': losesNothing(recording),
  }
}

const conversionClaims = ({ instances, deletedVolumes, switchover, restart, missingLines }: Conversion): Claims => ({
  'the existing primary is not base-1': Object.keys(instances)[0] !== 'base-1',
  'the printed check fails before the steps': missingLines.before.length > 0,
  'it passes after them': missingLines.after.length === 0,
  'the steps delete no volume': deletedVolumes.length === 0,
  'the steps lose no purchase': restart.lost === 0 && (switchover?.lost ?? 0) === 0,
})

const recoveryClaims = (recovery: Recovery): Claims => ({
  'the shop sells about two minutes after the taint': recovery.sellsAfterTaint >= 60 && recovery.sellsAfterTaint <= 150,
  'the last purchases are lost with A': recovery.lostWithA > 0,
  'the copy of the old primary’s volume holds them': recovery.missingFromCopy === 0,
  'a Pending pod keeps the primary’s from being recreated': !recovery.deletedPrimary.isRecreated,
  'the shop sells within a minute of its deletion': recovery.deletedPrimary.sellsAfterRemedy <= 60,
  'the old primary accepts no write': recovery.oldPrimaryWrites.accepted === 0 && recovery.oldPrimaryWrites.refused > 0,
  'the file’s rule leaves the primary on B': recovery.switchover === null,
  'the guide’s steps lose nothing more': recovery.lostInAll === recovery.lostWithA,
})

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
    'database-down': databaseClaims,
  }[recording.plan.failure]
  const { plan, conversion, recovery } = recording
  // On three zones, any site may hold the primary.
  const mustKeepPrimary = plan.before === 'conversion' && plan.variant !== 'files'
  const claims = {
    ...(plan.before === 'conversion' && conversionClaims(conversion!)),
    ...(mustKeepPrimary && { 'the changed fields leave the primary where it is': conversion!.keepsPrimary }),
    ...(plan.before === 'recovery' && recoveryClaims(recovery!)),
    ...(plan.layout === '2/1' ? twoSiteClaims(recording) : claimsOf(recording)),
  }
  return Object.entries(claims).flatMap(([claim, holds]) => (holds ? [] : [claim]))
}
