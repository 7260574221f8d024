/** The two ways to recover from a lost quorum. Both restart from one member. */
import { fullSlide, inBothOrientations } from '../orientation.ts'
import { arrow, box, icon, member, text } from '../shapes.ts'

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
    member('m1', ...choose([90, 160], [446, 46]), 44, { state: 'lost' }),
    member('m2', ...choose([90, 270], [550, 46]), 44, { state: 'lost' }),
    text('Éteindre les anciens', ...choose([90, 372, 160], [230, 46, 320])),
    icon('database', ...choose([442, 106], [222, 230]), 84),
    icon('arrow-counter-clockwise', ...choose([538, 106], [318, 230]), 84),
    box('code', 'etcdutl snapshot restore', [...choose([260, 156], [40, 274]), 460, 52]),
    icon('desktop-tower', ...choose([442, 346], [282, 438]), 84),
    icon('camera', ...choose([538, 346], [378, 438]), 84),
    box('code', '--force-new-cluster', [...choose([260, 396], [100, 482]), 460, 52]),
    member('m3', ...choose([870, 230, 56], [130, 630, 44]), { state: 'leader', highlight: true }),
    text('Un quorum d’un membre', ...choose([870, 372, 190], [156, 712, 310]), { size: choose(28, 25) }),
    member('m4', ...choose([1084, 160], [416, 630]), 44),
    member('m5', ...choose([1084, 270], [520, 630]), 44),
    text('Les autres, un par un', ...choose([1084, 372, 160], [464, 712, 272]), { size: choose(28, 25) }),
  ],
  arrows: [
    arrow(...choose([164, 196, 234, 130], [440, 98, 410, 128])),
    arrow(...choose([164, 250, 234, 316], [572, 102, 572, 330])),
    arrow(...choose([744, 130, 800, 184], [22, 344, 50, 596])),
    arrow(...choose([744, 330, 800, 276], [240, 550, 196, 590])),
    ...choose([arrow(956, 208, 1024, 180), arrow(956, 244, 1024, 260)], [arrow(210, 634, 350, 634)]),
  ],
}))
