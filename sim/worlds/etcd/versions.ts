/** Observable differences between etcd versions (CHANGELOG-3.4 to 3.7, checked at the tags named below). */

/** The version that a cluster runs unless its description says otherwise. */
export const DEFAULT_VERSION = '3.6.11'

export interface VersionRules {
  /** --pre-vote: true since 3.5.0 (etcd PR 12770). */
  readonly preVote: boolean
  /** --snapshot-count: 100,000 from 3.2, 10,000 again since 3.6.0 (PR 15408). */
  readonly snapshotCount: number
  /** Applied entries between two compactions of the log in memory: since 3.6.0; 0: only with a snapshot. */
  readonly memoryCompaction: number
  /**
   * Before a member is added: connected for 5 s to all voters, or (3.5.30, 3.6.11, 3.7.0) to a quorum
   * of the size after the addition.
   */
  readonly healthBeforeAdd: 'all' | 'quorum'
  /**
   * `member update` clears the learner flag in the member list but not in Raft. Fixed in 3.5.31, 3.6.12 and 3.7.0 (PR
   * 21719).
   */
  readonly updateForgetsLearner: boolean
  /** Up to 3.5 a leader sends again what a follower had acknowledged and lost (raft: `probesBelowMatch`). */
  readonly probesBelowMatch: boolean
  /** `member list` is linearizable since 3.5.0; before, it was served locally. */
  readonly isMemberListLinearizable: boolean
  /** endpoint health fails while there is an alarm: since 3.5.0 (ep_command.go). */
  readonly healthSeesAlarms: boolean
  /** Streams to a paused member time out on 3.4, but stay open later (recorded on 3.5.30, 3.6.11, 3.7.1). */
  readonly closesStreamsToPausedPeer: boolean
  /** A joining member's requests for its peers' versions have a timeout since 3.6.0 (cluster_util.go getVersion). */
  readonly versionRequestTimesOut: boolean
  /** Members of a restored cluster have their names, and so are listed as started, before they ever ran: since 3.6. */
  readonly restoreKeepsNames: boolean
  /** `endpoint status` reports the default quota instead of 0 since 3.6.6 (v3rpc/maintenance.go). */
  readonly reportsDefaultQuota: boolean
  /** snapshot restore --bump-revision --mark-compacted: 3.4.27, 3.5.10, 3.6.0 (PR 16029, 16165). */
  readonly bumpRevision: boolean
  /** A learner serves `snapshot save` since 3.4.28 and 3.5.0 (PR 12890). */
  readonly learnerServesSnapshot: boolean
  /** A request that a learner rejects is retried on another endpoint since 3.4.32 and 3.5.14 (isSafeRetry). */
  readonly retriesAfterLearner: boolean
  /** etcdctl retries a write that timed out waiting for a leader (recorded on 3.5.30 and 3.6.11, not on 3.4.23). */
  readonly retriesLeaderlessWrite: boolean
  /** Tools that have `snapshot restore`: etcdctl up to 3.5, etcdutl since 3.5.0. */
  readonly restoredBy: readonly ('etcdctl' | 'etcdutl')[]
}

/** Patch release assumed when a description gives only major.minor. */
const DEFAULT_PATCHES: Readonly<Record<string, number>> = { '3.4': 23, '3.5': 33, '3.6': 11, '3.7': 1 }
/** Versions accepted in a description: "3.6", "v3.6.11". */
export const VERSION_INPUT = /^v?3\.[4-7](?:\.\d{1,3})?$/
export function normalizeVersion(input: string): string {
  const version = input.replace('v', '')
  return version in DEFAULT_PATCHES ? `${version}.${DEFAULT_PATCHES[version]}` : version
}

/** "3.4.23" and the like, from 3.4.0 to 3.7. */
export const FULL_VERSION = /^3\.([4-7])\.(\d{1,3})$/

/** Throws unless `version` matches `FULL_VERSION`. */
export function rulesOf(version: string): VersionRules {
  const match = FULL_VERSION.exec(version)
  if (!match) throw new Error(`invariant etcd/version: ${version} is not a version of etcd that is modelled`)
  const minor = Number(match[1])
  const patch = Number(match[2])
  /** `{ 5: 30, 6: 0 }` matches 3.5.30 and later 3.5 patches, and every 3.6. Unlisted minor versions never match. */
  const isAtLeast = (firstPatchByMinor: Readonly<Record<number, number>>) =>
    minor in firstPatchByMinor && patch >= firstPatchByMinor[minor]
  return {
    preVote: minor >= 5,
    snapshotCount: minor >= 6 ? 10_000 : 100_000,
    memoryCompaction: minor >= 6 ? 100 : 0,
    healthBeforeAdd: isAtLeast({ 5: 30, 6: 11, 7: 0 }) ? 'quorum' : 'all',
    updateForgetsLearner: !isAtLeast({ 5: 31, 6: 12, 7: 0 }),
    probesBelowMatch: minor < 6,
    isMemberListLinearizable: minor >= 5,
    healthSeesAlarms: minor >= 5,
    closesStreamsToPausedPeer: minor < 5,
    versionRequestTimesOut: minor >= 6,
    restoreKeepsNames: minor >= 6,
    reportsDefaultQuota: isAtLeast({ 6: 6, 7: 0 }),
    bumpRevision: isAtLeast({ 4: 27, 5: 10, 6: 0, 7: 0 }),
    learnerServesSnapshot: minor >= 5 || patch >= 28,
    retriesAfterLearner: isAtLeast({ 4: 32, 5: 14, 6: 0, 7: 0 }),
    retriesLeaderlessWrite: minor >= 5,
    restoredBy: minor === 4 ? ['etcdctl'] : minor === 5 ? ['etcdctl', 'etcdutl'] : ['etcdutl'],
  }
}
