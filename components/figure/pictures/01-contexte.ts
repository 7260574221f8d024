/** The setting of the whole talk: two sites on premises, hypervisors, one Kubernetes over both. */
import { inBothOrientations } from '../orientation.ts'
import { box, icon, siteLink, text, twoSites, worker } from '../shapes.ts'

export default inBothOrientations(choose => ({
  alt: 'Le contexte : deux sites reliés par un réseau. Sur chacun, des hyperviseurs qui portent deux VM, des nœuds de Kubernetes. Un seul cluster Kubernetes les réunit, étendu sur les deux sites.',
  caption: 'La boutique tourne dans des pods, sur des VM, dans vos murs.',
  zones: twoSites(choose, choose(470, 724)),
  things: [
    siteLink(choose, choose(410, 660)),
    text('réseau', ...choose([584, 380], [300, 630]), 108, { size: choose(28, 26) }),
    box('group', 'Un seul cluster Kubernetes', choose([30, 102, 1108, 226], [20, 108, 560, 430])),
    ...[0, 1, 2, 3].flatMap(i => {
      const x = choose([152, 378, 790, 1016], [129, 129, 471, 471])[i]
      return [
        ...worker(`VM ${i + 1}`, x, choose(226, 238 + 190 * (i % 2))),
        icon('hard-drives', choose(x, x - 48 + 96 * (i % 2)), choose(376, 612), 80, {
          label: choose('hyperviseur', ''),
        }),
      ]
    }),
    ...choose(
      [],
      [129, 471].map(x => text('hyperviseurs', x, 682, 220)),
    ),
  ],
}))
