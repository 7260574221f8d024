/** Access to a running member's Raft node, and the entries that a member proposes to it. */
import { NONE, propose, type RaftNode } from '../../../raft/index.ts'
import type { Member, Command } from '../state.ts'

export function nodeOf(member: Member): RaftNode {
  return member.node ?? throwMemberDown(member)
}

function throwMemberDown({ name }: Member): never {
  throw new Error(`invariant member/up: ${name} is down and was asked to act`)
}

export function raiseAlarm(member: Member): void {
  const raftId = member.data?.raftId ?? NONE
  if (!member.membership.noSpace.includes(raftId))
    proposeCommand(nodeOf(member), { request: -1, body: { kind: 'alarm', raftId, active: true }, size: 16 })
}

export function proposeCommand(node: RaftNode, command: Command): boolean {
  return propose(node, [command])
}
