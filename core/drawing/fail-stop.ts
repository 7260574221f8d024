/**
 * Illustrates fail-stop (Raft paper §2) in three panels: a member stops, restarts with the same disk, or restarts with
 * an older disk and panics. The log indexes come from the recorded etcd panic message.
 */
import { inBothOrientations, type Choose, type Draft } from './orientation.ts'
import type { Shape } from './picture.ts'
import { box, icon, member, plainZone, text } from './shapes.ts'

const TITLES = ['Il s’arrête', 'Avec le même disque', 'Avec un disque ancien']

export const failStopPicture = (panic: string, alt: string) => inBothOrientations(choose => draw(choose, panic, alt))

/** `choose(a, b)` is `a` on a slide and `b` on an upright phone. */
function draw(choose: Choose, panic: string, alt: string): Draft {
  const [committed, last] = /tocommit\((\d+)\).*lastIndex\((\d+)\)/.exec(panic)?.slice(1).map(Number) ?? []
  // The panels are columns in landscape and rows in portrait.
  const memberIn = (panel: number, name: string, options?: Partial<Shape>) =>
    member(name, ...choose([186 + 398 * panel, 160], [110, 140 + 232 * panel]), 62, options)
  const outcomeIn = (panel: number, outcome: string, tone?: Shape['tone']) =>
    text(outcome, ...choose([186 + 398 * panel, 372], [400, 184 + 232 * panel]), 340, { size: 42, tone })
  function diskIn(panel: number, entries: number): Shape[] {
    const [x, y] = choose([64 + 398 * panel, 286], [270, 108 + 232 * panel])
    const tone = entries < committed ? 'bad' : 'good'
    return [
      icon('hard-drive', x, y, 84),
      box('bar', '', [x + 52, y - 24, (228 * entries) / committed, 24], { tone }),
      text(`${entries} entrées`, x + 130, y + 22, 228, { tone }),
    ]
  }
  return {
    alt,
    zones: TITLES.map((label, i) => plainZone(label, choose([398 * i, 8, 372, 410], [0, 232 * i, 600, 220]))),
    things: [
      memberIn(0, 'm3', { state: 'lost' }),
      ...diskIn(0, committed),
      outcomeIn(0, 'il se tait'),
      memberIn(1, 'm3'),
      ...diskIn(1, committed),
      outcomeIn(1, 'il reprend', 'good'),
      memberIn(2, '?', { id: 'restored' }),
    ],
    steps: [
      {
        things: { restored: { label: 'm3', state: 'lost', highlight: true } },
        addThings: [
          ...diskIn(2, last),
          outcomeIn(2, 'il panique', 'bad'),
          box('terminal', '', choose([0, 440, 1168, 84], [0, 700, 600, 110]), {
            lines: [{ text: panic, kind: 'error' }],
          }),
        ],
      },
    ],
  }
}
