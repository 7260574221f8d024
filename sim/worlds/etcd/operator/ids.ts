/**
 * Member and cluster ids as etcd prints them: 64-bit hexadecimal without leading zeros (types.ID). etcd hashes a
 * member's URLs and the cluster token; the model hashes its raft id and the token (the first line of `Cluster.key`).
 */
import { ExitCode, usageError, type UsageMessage } from './operation.ts'
import { mix } from '../../../kernel/random.ts'

/** FNV-1a over UTF-16 units, then mixed. */
function hash32(text: string, seed: number): number {
  let hash = 0x811c9dc5 ^ seed
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return mix(hash) >>> 0
}

function hashToHexId(text: string): string {
  const low = hash32(text, 0x5bd1e995).toString(16).padStart(8, '0')
  const high = hash32(text, 0x27d4eb2f).toString(16)
  return `${high}${low}`.replace(/^0+(?=.)/, '')
}

/** A member's printed id. `clusterKey` is `Cluster.key`. */
export function hexId(raftId: number, clusterKey: string): string {
  return hashToHexId(`member ${raftId} of ${clusterKey.split('\n')[0]}`)
}

export function clusterHexId(clusterKey: string): string {
  return hashToHexId(`cluster ${clusterKey}`)
}

export const hexToDecimal = (hex: string) => BigInt(`0x${hex}`).toString()

/** etcd lists members in the order of their ids. */
export function compareHexIds(a: string, b: string): number {
  const [paddedA, paddedB] = [a.padStart(16, '0'), b.padStart(16, '0')]
  return paddedA < paddedB ? -1 : paddedA > paddedB ? 1 : 0
}

interface MemberIdentity {
  /** raft id. */
  readonly id: number
  readonly name: string
}

/**
 * Resolves a member name or hexadecimal id. An unknown id is passed through, so that the cluster answers `member not
 * found`. `raftId` is set only when several members have that name.
 */
export function resolveMember(
  nameOrId: string,
  members: readonly MemberIdentity[],
  clusterKey: string,
  isMoveLeader = false,
): { readonly name: string; readonly raftId?: number } | UsageMessage {
  if (members.some(m => m.name === nameOrId)) return { name: nameOrId }
  if (!/^[0-9a-f]{1,16}$/i.test(nameOrId)) {
    const parseError = `strconv.ParseUint: parsing ${JSON.stringify(nameOrId)}: invalid syntax`
    return usageError(
      isMoveLeader ? parseError : `bad member ID arg (${parseError}), expecting ID in Hex`,
      ExitCode.BadArgs,
    )
  }
  const id = nameOrId.toLowerCase().replace(/^0+(?=.)/, '')
  const member = members.find(m => hexId(m.id, clusterKey) === id)
  if (!member) return { name: nameOrId }
  return { name: member.name, ...(members.some(m => m !== member && m.name === member.name) && { raftId: member.id }) }
}
