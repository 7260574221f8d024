/** A restore moves etcd's revision backwards, unless it is bumped. 454 and 355 come from a recorded restore. */
import type { TerminalLine } from '../../scene/kit/text.ts'
import { inBothOrientations } from '../orientation.ts'
import { arrow, box, icon, text } from '../shapes.ts'

const STAGES = [
  { label: 'Avant la panne', revision: '454', tone: 'ink', sub: 'caches à jour' },
  { label: 'Restauré tel quel', revision: '355', tone: 'bad', sub: 'les caches mentent' },
  { label: 'Avec les deux options', revision: '1 000 000 355', tone: 'good', sub: 'chacun relit tout' },
] as const

const RESTORE: TerminalLine[] = [
  { text: 'etcdutl snapshot restore sauvegarde.db … \\', kind: 'command' },
  { text: '  --bump-revision 1000000000 --mark-compacted', kind: 'changed' },
]
const SCRIPT: TerminalLine[] = [{ text: 'sudo -E /usr/local/bin/quorum-restore.sh', kind: 'command' }]

export default inBothOrientations(choose => ({
  alt: 'Avant la panne, etcd en est à la révision 454. Restauré tel quel, il revient à 355, et les caches des contrôleurs mentent. Deux options font sauter le compteur d’un milliard et obligent chacun à tout relire. OpenShift fournit un script, à lancer sur le survivant.',
  things: [
    ...STAGES.flatMap(({ label, revision, tone, sub }, i) => {
      const x = choose([150, 540, 970], [140, 140, 444])[i]
      const top = choose(0, i === 0 ? 0 : 270)
      return [
        text(label, x, top + choose(26, 20), choose(300, 280), { size: choose(28, 26) }),
        icon('database', x, top + choose(104, 78), choose(108, 84), { tone }),
        text(revision, x, top + choose(192, 146), Math.min(choose(390, 310), 2 * x), { size: choose(52, 40), tone }),
        text(sub, x, top + choose(246, 188), choose(300, 280), { tone, regular: true }),
      ]
    }),
    text('ou', ...choose([755, 104], [292, 348]), 80, { size: 34 }),
    box('terminal', '', choose([0, 288, 1168, 116], [0, 490, 600, 160]), { lines: RESTORE }),
    text('OpenShift, depuis le survivant :', ...choose([196, 472, 392], [300, 688, 600]), {
      size: choose(28, 25),
    }),
    box('terminal', '', choose([410, 430, 758, 84], [0, 714, 600, 96]), { lines: SCRIPT }),
  ],
  arrows: [arrow(...choose([250, 104, 440, 104], [140, 214, 140, 258]))],
}))
