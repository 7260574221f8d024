/** What `SceneTraffic` draws. A scene derives it from its view. */
import type { IconName } from '../../../core/drawing/icon-names.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import type { Flow } from '../kit/flow.ts'
import type { Point } from '../kit/layout.ts'
import type { MessageEnds } from '../kit/message-ends.ts'

/** Props of `KitMessage`. */
export interface MessageLook {
  readonly text?: string
  readonly icon?: IconName
  readonly tone?: Tone
  readonly hollow?: boolean
  readonly label?: string
}

/** One simulated message, where it is now. */
export interface Flight extends MessageEnds, Point {
  readonly look: MessageLook | 'vote'
}

export interface SteadyFlow extends MessageEnds {
  readonly flow: Flow
  readonly look: MessageLook | 'heartbeat' | 'served' | 'failing'
}

export const VOTE_REQUEST: MessageLook = { text: 'voix\u202F?', tone: 'vote' }
