/** Each control plane hosts an API server and one etcd member, which stores the shop's objects under `/registry/`. */
import { inBothOrientations } from '../orientation.ts'
import { arrow, box, icon, member, text } from '../shapes.ts'

const KEYS = [
  { text: '/registry/deployments/default/boutique' },
  { text: '/registry/pods/default/boutique-7d4b9-x2k8p' },
  { text: '/registry/services/specs/default/boutique' },
]
const VALUES = ['replicas: 3', 'image: boutique:v1', 'port: 443'].map(
  value => ({ text: value, kind: 'success' }) as const,
)

export default inBothOrientations(choose => ({
  alt: 'Trois control planes. Chacun héberge un API server et un membre d’etcd, qui garde toute la boutique : une clé par objet, pour son déploiement, ses pods et son service. Au clic, les rôles : m1 est leader, m2 et m3 sont followers et lui transmettent les écritures.',
  caption: 'Un membre etcd par control plane ; chacun garde toutes les clés.',
  things: [
    ...[0, 1, 2].flatMap(i => {
      const [x, y] = choose([2 + 398 * i, 4], [2, 2 + 164 * i])
      return [
        box('vm', `control plane ${i + 1}`, [x, y, ...choose([368, 256], [596, 154])]),
        icon('steering-wheel', ...choose([x + 86, 148, 96], [306, y + 58, 80]), { sub: 'API server' }),
        member(`m${i + 1}`, ...choose([x + 280, 144, 52], [500, y + 62, 38]), { id: `m${i + 1}`, sub: 'etcd' }),
      ]
    }),
    ...choose(
      [
        text('clé', 46, 298, 80),
        text('valeur (extrait)', 946, 298, 240),
        box('terminal', '', [0, 322, 770, 146], { lines: KEYS }),
        box('terminal', '', [826, 322, 342, 146], { lines: VALUES }),
      ],
      [
        text('clé, puis valeur (extrait)', 300, 508, 600),
        box('terminal', '', [0, 530, 600, 204], { lines: KEYS.flatMap((key, i) => [key, VALUES[i]]) }),
      ],
    ),
  ],
  arrows: [
    ...[0, 1, 2].map(i =>
      arrow(...choose([148 + 398 * i, 146, 206 + 398 * i, 146], [366, 62 + 164 * i, 432, 62 + 164 * i])),
    ),
    ...choose(
      [353, 395, 437].map(y => arrow(782, y, 814, y)),
      [],
    ),
  ],
  steps: [
    {
      caption: 'Le leader ordonne les écritures ; les followers les lui transmettent.',
      things: {
        m1: { state: 'leader', sub: 'etcd, leader', highlight: true },
        m2: { sub: 'follower' },
        m3: { sub: 'follower' },
      },
    },
  ],
}))
