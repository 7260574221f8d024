/** The drawings of the two sites that open the chapters. Each shows the chapter's question, not its answer. */
import { chooseLandscape, choosePortrait, type Choose } from './orientation.ts'
import type { Picture, Shape, Zone } from './picture.ts'
import { box, icon, member, pod, siteLink, twoSites } from './shapes.ts'

const LOST = { state: 'lost' } as const

/**
 * The pictures in one orientation, which `choose(landscape, portrait)` selects. A site's contents are in a row in
 * landscape and in a column in portrait, each at an `offset` from the site's middle.
 */
function picturesFor(choose: Choose): Record<string, Picture> {
  const height = choose(300, 560)
  /** The x of the middle of sites A and B, and the y of both. */
  const [A, B, Y] = choose([265, 903, 186], [129, 471, 316])
  const inSite = (x: number, offset: number) => choose([x + offset, Y], [x, Y + offset])
  const podIn = (site: number, offset: number, options?: Partial<Shape>) => {
    const [x, y] = inSite(site, offset)
    // A label under the pod needs room.
    return pod(x, y + (options?.sub ? -24 : 12), options)
  }
  const voter = (name: string, site: number, offset = 0, options?: Partial<Shape>) =>
    member(name, ...inSite(site, offset), 58, options)
  const pods = (site: number) => [podIn(site, -70), podIn(site, 70)]
  const draw = (
    alt: string,
    things: Shape[],
    zones = twoSites(choose, height),
    links = [siteLink(choose, Y)],
  ): Picture => ({
    alt,
    size: [choose(1168, 600), height],
    zones,
    things: [...links, ...things],
    arrows: [],
  })
  const [siteA, siteB] = twoSites(choose, height)
  const middle = (A + B) / 2
  const threeSites: Zone[] = [
    { ...siteA, at: [0, 0, choose(400, 190), height] },
    { id: 'C', tone: 'c', at: choose([464, 0, 240, height], [215, 0, 170, height]) },
    { ...siteB, at: choose([768, 0, 400, height], [410, 0, 190, height]) },
  ]
  return {
    'contexte': draw('Deux sites reliés, un seul Kubernetes étendu sur les deux.', [
      box('group', 'Un seul Kubernetes', choose([40, 106, 1088, 166], [24, 130, 552, 380])),
      ...pods(A),
      ...pods(B),
    ]),
    'disponibilite': draw('Un service actif sur le site A, sa copie passive sur le site B.', [
      podIn(A, 0, { sub: 'actif' }),
      podIn(B, 0, { sub: 'passif', state: 'pending' }),
    ]),
    'mono-control-plane': draw('Un seul control plane, sur le site A.', [voter('cp', A), ...pods(B)]),
    'multi-control-plane': draw('Trois control planes, tous sur le site A.', [
      voter('cp1', A, -156),
      voter('cp2', A),
      voter('cp3', A, 156),
      ...pods(B),
    ]),
    'etcd-et-raft': draw('Trois membres d’etcd : m1, leader, et m2 sur le site A ; m3 sur le site B.', [
      voter('m1', A, -100, { state: 'leader' }),
      voter('m2', A, 100),
      voter('m3', B),
    ]),
    'pannes': draw(
      'm1 est arrêté sur le site A, et le lien entre les sites est coupé.',
      [
        voter('m1', A, -100, LOST),
        voter('m2', A, 100),
        voter('m3', B),
        icon('x-circle', middle, Y, 68, { tone: 'bad' }),
      ],
      [siteA, siteB],
      [middle - 62, middle + 36].map(x => box('bar', '', [x, Y - 4, 26, 8], { tone: 'bad' })),
    ),
    'reprise': draw(
      'Le site A est éteint avec m1 et m2 ; m3 reste seul sur le site B.',
      [voter('m1', A, -100, LOST), voter('m2', A, 100, LOST), voter('m3', B)],
      [{ ...siteA, lost: true }, siteB],
    ),
    'applications': draw(
      'Kafka et Elasticsearch, chacun sur les deux sites.',
      [A, B].flatMap(site => [
        podIn(site, -110, { icon: 'package', sub: 'Kafka' }),
        podIn(site, 110, { icon: 'magnifying-glass', sub: 'Elasticsearch' }),
      ]),
    ),
    'conclusion': draw(
      'Deux control planes sur le site A, un sur le site B, et une troisième zone, encore vide.',
      [
        ...[-80, 80].map((offset, i) => voter(`cp${i + 1}`, choose(200, 95), offset)),
        icon('question', middle, Y, 110),
        voter('cp3', choose(968, 505)),
      ],
      threeSites,
      choose([392, 696], [182, 377]).map(x => box('link', '', [x, Y - 4, choose(80, 41), 8])),
    ),
    'ouverture': draw('Un cluster Kubernetes par site.', [
      box('group', 'Kubernetes A', choose([40, 106, 450, 166], [20, 130, 218, 380])),
      box('group', 'Kubernetes B', choose([678, 106, 450, 166], [362, 130, 218, 380])),
      ...pods(A),
      ...pods(B),
    ]),
  }
}

const LANDSCAPE = picturesFor(chooseLandscape)
const PORTRAIT = picturesFor(choosePortrait)

export const PICTURE_NAMES = Object.keys(LANDSCAPE)

/** The picture named by `picture:`. A numeric `chapter:` selects one by its position in the list above. */
export function pictureOf({ picture, chapter }: Record<string, unknown>): Picture | undefined {
  const found = Object.entries(LANDSCAPE).find(([name], index) => (picture ? name === picture : index + 1 === chapter))
  return found && { ...found[1], portrait: PORTRAIT[found[0]] }
}
