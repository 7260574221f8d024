/** The talk's premise, one cluster stretched over two sites. A click shows the alternative of one cluster per site. */
import { inBothOrientations } from '../orientation.ts'
import { box, siteLink, twoSites, worker } from '../shapes.ts'

export default inBothOrientations(choose => ({
  alt: 'Notre hypothèse : un seul Kubernetes, étiré, dont les nœuds sont sur les deux sites. Au clic, l’alternative, gardée pour la fin : un Kubernetes entier par site.',
  caption: 'Le cluster étiré : une seule API, en actif/actif sur les deux sites.',
  zones: twoSites(choose, choose(460, 700)),
  things: [
    siteLink(choose, choose(276, 400)),
    box('group', 'Un seul Kubernetes, étiré', choose([32, 126, 1104, 290], [20, 126, 560, 530]), { id: 'cluster' }),
    ...[0, 1, 2, 3].flatMap(i =>
      worker(`nœud ${i + 1}`, choose([158, 372, 796, 1010], [129, 129, 471, 471])[i], choose(276, 284 + 232 * (i % 2))),
    ),
  ],
  steps: [
    {
      caption: 'L’alternative : un cluster par zone, chacun avec son API.',
      things: {
        cluster: { label: 'Kubernetes A', at: choose([32, 126, 466, 290], [20, 126, 218, 530]), highlight: true },
      },
      addThings: [
        box('group', 'Kubernetes B', choose([670, 126, 466, 290], [362, 126, 218, 530]), { highlight: true }),
      ],
    },
  ],
}))
