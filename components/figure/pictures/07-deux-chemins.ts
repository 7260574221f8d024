/** The two ways to recover from a lost quorum. Both restart from one member. */
import { fullSlide, inBothOrientations } from '../orientation.ts'
import { arrow, box, icon, member, text } from '../shapes.ts'

// `choose(a, b)` is `a` on a slide and `b` on an upright phone. A shape takes its centre (x, y), then its size or
// width. A box is [left, top, width, height], and an arrow goes from (x1, y1) to (x2, y2).
export default inBothOrientations(choose => ({
  alt: 'Si la majorité peut revenir, on attend. Sinon, on éteint les anciens membres, puis deux chemins : une sauvegarde etcd restaurée ou, en dernier recours, le snapshot de la dernière VM, forcé en nouveau cluster. Les deux mènent à un quorum d’un seul membre ; les autres le rejoignent un par un.',
  size: fullSlide(choose),
  caption: 'Seulement si la majorité ne peut pas revenir ; sinon, on attend.',
  zones: [
    {
      id: 'backup',
      at: choose([250, 4, 480, 220], [0, 136, 540, 196]),
      label: 'Recommandé : sauvegarde etcd',
      tone: 'plain',
    },
    {
      id: 'vm',
      at: choose([250, 244, 480, 220], [60, 344, 540, 196]),
      label: 'Dernier recours : snapshot de VM',
      tone: 'plain',
    },
  ],
  things: [
    // The old members, switched off first
    member('m1', ...choose([90, 160], [446, 46]), 44, { state: 'lost' }),
    member('m2', ...choose([90, 270], [550, 46]), 44, { state: 'lost' }),
    text('Éteindre les anciens', ...choose([90, 372, 160], [230, 46, 320])),
    // First way: restore a backup
    icon('database', ...choose([442, 106], [222, 230]), 84),
    icon('arrow-counter-clockwise', ...choose([538, 106], [318, 230]), 84),
    box('code', 'etcdutl snapshot restore', [...choose([260, 156], [40, 274]), 460, 52]),
    // Second way: force a VM snapshot into a new cluster
    icon('desktop-tower', ...choose([442, 346], [282, 438]), 84),
    icon('camera', ...choose([538, 346], [378, 438]), 84),
    box('code', '--force-new-cluster', [...choose([260, 396], [100, 482]), 460, 52]),
    // The restarted member, then those that join it
    member('m3', ...choose([870, 230, 56], [130, 630, 44]), { state: 'leader', highlight: true }),
    text('Un quorum d’un membre', ...choose([870, 372, 190], [156, 712, 310]), { size: choose(28, 25) }),
    member('m4', ...choose([1084, 160], [416, 630]), 44),
    member('m5', ...choose([1084, 270], [520, 630]), 44),
    text('Les autres, un par un', ...choose([1084, 372, 160], [464, 712, 272]), { size: choose(28, 25) }),
  ],
  arrows: [
    // From the old members into each way
    arrow(...choose([164, 196, 234, 130], [440, 98, 410, 128])),
    arrow(...choose([164, 250, 234, 316], [572, 102, 572, 330])),
    // From each way to the restarted member
    arrow(...choose([744, 130, 800, 184], [22, 344, 50, 596])),
    arrow(...choose([744, 330, 800, 276], [240, 550, 196, 590])),
    // From it to the new members
    ...choose([arrow(956, 208, 1024, 180), arrow(956, 244, 1024, 260)], [arrow(210, 634, 350, 634)]),
  ],
}))
