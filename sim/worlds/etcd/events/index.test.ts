/** Tests the numeric codes of etcd's events and the groups by which the event log filters them. */
import { describe, expect, it } from 'vitest'
import { Note } from '../../../raft/index.ts'
import { Code, GROUPS, eventMethods } from './index.ts'
import { ENUM_NAMES } from './enums.ts'

const { group, eventTypes } = eventMethods

describe('event codes', () => {
  it('follow the order of Raft’s notes', () => {
    // `Note` enumerates the events that a Raft node reports. Only `LeaseHeld` has a different name in `Code`.
    const { LeaseHeld, ...notes } = Note
    expect(Code.CampaignIgnored).toBe(Code.RoleChanged + LeaseHeld)
    for (const [name, note] of Object.entries(notes))
      expect(Code[name as keyof typeof notes], name).toBe(Code.RoleChanged + note)
  })
})

describe('event groups', () => {
  it('cover every event', () => {
    const ids = GROUPS.map(({ id }) => id)
    for (const [code, { name }] of eventTypes.entries()) expect(ids, name).toContain(group(code, [1, 2, 3]))
  })

  it.each([
    ['MsgVote', 'votes'],
    ['MsgPreVoteResp', 'votes'],
    ['MsgApp', 'log'],
    ['MsgProp', 'clients'],
    ['MsgSnap', 'log'],
  ])('put a sent %s in %s', (type, expected) => {
    // The event's first fields are the sender, the recipient and the message type.
    expect(group(Code.MessageSent, [1, 2, ENUM_NAMES.message.indexOf(type)])).toBe(expected)
  })
})
