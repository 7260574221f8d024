/** The two ways to recover from a lost quorum. Both restart from one member. */
import { inBothOrientations } from '../orientation.ts'
import { arrow, box, icon, member, plainZone, text } from '../shapes.ts'

export default inBothOrientations(choose => ({
  alt: 'Si le site A peut revenir, on attend. Sinon, on l’isole. S’il reste un survivant, on copie ses données et on repart de lui : seul son retard est perdu. Sans survivant, on restaure la sauvegarde : tout ce qui l’a suivie est perdu. On retrouve kubectl avec un seul membre, puis kubeadm join rajoute les autres.',
  caption: 'Si A peut revenir à temps, on attend : rien n’est perdu.',
  zones: [
    plainZone('Depuis le survivant', choose([250, 4, 480, 220], [0, 136, 540, 196])),
    plainZone('Sinon, depuis la sauvegarde', choose([250, 244, 480, 220], [60, 344, 540, 196])),
  ],
  things: [
    // The old members, switched off first
    member('m1', ...choose([90, 160], [446, 46]), 44, { state: 'lost' }),
    member('m2', ...choose([90, 270], [550, 46]), 44, { state: 'lost' }),
    text('Isoler le site A', ...choose([90, 372, 160], [230, 46, 320])),
    // First way: force the survivor into a new cluster
    icon('hard-drives', ...choose([312, 106], [92, 230]), 76),
    text('Copier ses données. Perte : son retard', ...choose([530, 106, 300], [310, 230, 300]), { regular: true }),
    box('code', '--force-new-cluster', [...choose([260, 156], [40, 274]), 460, 52]),
    // Second way: restore a backup
    icon('database', ...choose([312, 346], [152, 438]), 76),
    text('Perte : tout, depuis la sauvegarde', ...choose([530, 346, 300], [370, 438, 300]), { regular: true }),
    box('code', 'etcdutl snapshot restore', [...choose([260, 396], [100, 482]), 460, 52]),
    // The restarted member, then those that join it
    member('m3', ...choose([870, 230, 56], [130, 630, 44]), { state: 'leader', highlight: true }),
    text('Retrouver kubectl', ...choose([870, 372, 190], [156, 712, 310]), { size: choose(28, 25) }),
    member('m4', ...choose([1084, 160], [416, 630]), 44),
    member('m5', ...choose([1084, 270], [520, 630]), 44),
    text('kubeadm join', ...choose([1084, 372, 160], [464, 712, 272]), { size: choose(28, 25) }),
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
