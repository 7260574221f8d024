/** What `KitRaftFlows` draws: a leader's heartbeats, and a candidate's calls for votes. */
import type { Flow } from './flow.ts'
import type { Point } from './layout.ts'
import type { MessageEnds } from './message-ends.ts'

export interface SteadyMessage extends MessageEnds {
  readonly type: 'MsgHeartbeat' | 'MsgVote'
  /** `blocked`: by a cut. `unanswered`: its receiver is not running. Absent where the scene draws them alike. */
  readonly fate?: 'delivered' | 'blocked' | 'unanswered'
}

export interface RaftFlow {
  readonly message: SteadyMessage
  readonly flow: Flow
  /** The dotted line, which joins the route to the members at its ends. */
  readonly trail?: readonly Point[]
  /** The route leaves no room for a label. */
  readonly small?: boolean
}

export const CALL_TEXT = 'voix\u202F?'
export const HEART_SIZE = 42
