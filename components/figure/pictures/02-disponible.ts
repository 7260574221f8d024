/** Yearly downtime for three availability targets, to scale, then the four things that high availability needs. */
import { inBothOrientations } from '../orientation.ts'
import { arrow, box, icon, pod, text } from '../shapes.ts'

const TARGETS = [
  { label: '99 %', downtime: '3,65 jours', width: 660 },
  { label: '99,9 %', downtime: '8,76 h', width: 66 },
  { label: '99,99 %', downtime: '52,56 min', width: 6.6 },
]

const NEEDS = [
  { label: 'Redondance', symbol: (x: number, y: number) => [pod(x - 48, y), pod(x + 48, y)] },
  { label: 'Détection', symbol: (x: number, y: number) => [icon('magnifying-glass', x, y, 104)] },
  { label: 'Bascule', symbol: (x: number, y: number) => [icon('arrows-clockwise', x, y, 104)] },
  { label: 'Capacité', symbol: (x: number, y: number) => [icon('hard-drives', x, y, 110)] },
]

export default inBothOrientations(choose => ({
  alt: 'L’arrêt par an : 3,65 jours à 99 %, 8,76 h à 99,9 %, 52,56 min à 99,99 %. Au clic, ce qu’il faut pour y arriver : redondance, détection, bascule et capacité.',
  things: [
    icon('smiley', 26, 28, 52, { tone: 'good' }),
    text('disponible', 130, 28, 160),
    icon('smiley-sad', 282, 28, 52, { tone: 'bad' }),
    text('à l’arrêt, par an', 420, 28, 240),
    ...TARGETS.flatMap(({ label, downtime, width }, i) => {
      const y = choose(104 + 78 * i, 104 + 116 * i)
      return [
        text(label, 108, y, 216, { size: 48 }),
        box('bar', '', choose([260, y - 30, width, 60], [0, y + 32, width / 1.1, 44]), { tone: 'bad' }),
        text(downtime, choose(280 + width + 10.5 * downtime.length, 420), y, 240, { size: 42, tone: 'bad' }),
      ]
    }),
  ],
  steps: [
    {
      addThings: NEEDS.flatMap(({ label, symbol }, i) => {
        const [x, y] = choose([146 + 292 * i, 410], [146 + 308 * (i % 2), i < 2 ? 496 : 696])
        return [...symbol(x, y), text(label, x, y + 84, 280, { size: 36 })]
      }),
      addArrows: choose(
        [280, 554, 846].map(x => arrow(x, 410, x + 60, 410)),
        [arrow(280, 496, 350, 496), arrow(346, 600, 254, 640), arrow(266, 696, 346, 696)],
      ),
    },
  ],
}))
