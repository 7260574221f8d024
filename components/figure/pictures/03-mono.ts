/** A single control plane VM on site A, with worker nodes on both sites. */
import { inBothOrientations } from '../orientation.ts'
import { arrow, box, icon, twoSites, worker } from '../shapes.ts'

export default inBothOrientations(choose => ({
  alt: 'Un seul control plane, dans une VM du site A : l’API, le scheduler et les contrôleurs. Les nœuds qui portent les applications sont sur les deux sites, et ceux de B reçoivent leurs ordres de A.',
  caption: 'Le plus naïf : un seul control plane, dans une VM, sur A.',
  zones: twoSites(choose, choose(476, 734)),
  things: [
    box('vm', 'control plane', choose([32, 84, 466, 176], [22, 84, 214, 410]), { highlight: true }),
    icon('steering-wheel', ...choose([100, 168], [129, 164]), choose(72, 56), { label: 'API' }),
    icon('git-branch', ...choose([240, 168], [129, 286]), choose(72, 56), { label: 'scheduler' }),
    icon('arrows-clockwise', ...choose([406, 168], [129, 408]), choose(72, 56), { label: 'contrôleurs' }),
    ...worker('nœud 1', ...choose([265, 382], [129, 640])),
    ...worker('nœud 2', ...choose([903, 172], [471, 220])),
    ...worker('nœud 3', ...choose([903, 382], [471, 470])),
  ],
  arrows: [
    {
      way: choose([516, 172, 792, 172], [254, 220, 362, 220]),
      label: 'ordres',
      labelAt: choose([584, 144], [300, 186]),
    },
    arrow(...choose([516, 220, 792, 370], [254, 330, 362, 440])),
    arrow(...choose([440, 280, 376, 350], [129, 510, 129, 548])),
  ],
}))
