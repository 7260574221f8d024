/**
 * The drawings of the two sites that open the chapters. Each shows the chapter's question, not its answer.
 * Boxes are `[x, y, width, height]` in SVG units.
 */
import type { Picture, Shape, Zone } from '../figure/picture.ts'
import { box, icon, member, pod, siteLink, twoSites } from '../figure/shapes.ts'

const WIDTH = 1168
const HEIGHT = 300
const VOTER_RADIUS = 58
/** The middle of each site's interior. */
const SITE_A_X = 265
const SITE_B_X = 903
const CENTER_Y = 186
const [SITE_A, SITE_B] = twoSites(HEIGHT)
const LOST = { state: 'lost' } as const

const voter = (name: string, x: number, options?: Partial<Shape>) => member(name, x, CENTER_Y, VOTER_RADIUS, options)
const pods = (x: number) => [pod(x - 70, CENTER_Y + 12), pod(x + 70, CENTER_Y + 12)]

function createPicture(
  alt: string,
  things: Shape[],
  zones: Zone[] = [SITE_A, SITE_B],
  links = [siteLink(CENTER_Y)],
): Picture {
  return { alt, size: [WIDTH, HEIGHT], zones, things: [...links, ...things], arrows: [] }
}

const PICTURES: Record<string, Picture> = {
  'contexte': createPicture('Deux sites reliés, un seul Kubernetes étendu sur les deux.', [
    box('group', 'Un seul Kubernetes', [40, 106, 1088, 166]),
    ...pods(SITE_A_X),
    ...pods(SITE_B_X),
  ]),
  'disponibilite': createPicture('Un service actif sur le site A, sa copie passive sur le site B.', [
    pod(SITE_A_X, CENTER_Y - 24, { sub: 'actif' }),
    pod(SITE_B_X, CENTER_Y - 24, { sub: 'passif', state: 'pending' }),
  ]),
  'mono-control-plane': createPicture('Un seul control plane, sur le site A.', [
    voter('cp', SITE_A_X),
    ...pods(SITE_B_X),
  ]),
  'multi-control-plane': createPicture('Trois control planes, tous sur le site A.', [
    voter('cp1', SITE_A_X - 156),
    voter('cp2', SITE_A_X),
    voter('cp3', SITE_A_X + 156),
    ...pods(SITE_B_X),
  ]),
  'etcd-et-raft': createPicture('Trois membres d’etcd : m1, leader, et m2 sur le site A ; m3 sur le site B.', [
    voter('m1', SITE_A_X - 100, { state: 'leader' }),
    voter('m2', SITE_A_X + 100),
    voter('m3', SITE_B_X),
  ]),
  'pannes': createPicture(
    'm1 est arrêté sur le site A, et le lien entre les sites est coupé.',
    [
      voter('m1', SITE_A_X - 100, LOST),
      voter('m2', SITE_A_X + 100),
      voter('m3', SITE_B_X),
      icon('x-circle', 584, CENTER_Y, 68, { tone: 'bad' }),
    ],
    [SITE_A, SITE_B],
    [522, 620].map(x => box('bar', '', [x, CENTER_Y - 4, 26, 8], { tone: 'bad' })),
  ),
  'reprise': createPicture(
    'Le site A est éteint avec m1 et m2 ; m3 reste seul sur le site B.',
    [voter('m1', SITE_A_X - 100, LOST), voter('m2', SITE_A_X + 100, LOST), voter('m3', SITE_B_X)],
    [{ ...SITE_A, lost: true }, SITE_B],
  ),
  'applications': createPicture(
    'Kafka et Elasticsearch, chacun sur les deux sites.',
    [SITE_A_X, SITE_B_X].flatMap(x => [
      pod(x - 110, CENTER_Y - 24, { icon: 'package', sub: 'Kafka' }),
      pod(x + 110, CENTER_Y - 24, { icon: 'magnifying-glass', sub: 'Elasticsearch' }),
    ]),
  ),
  'conclusion': createPicture(
    'Deux control planes sur le site A, un sur le site B, et une troisième zone, encore vide.',
    [voter('cp1', 120), voter('cp2', 280), icon('question', 584, CENTER_Y, 110), voter('cp3', 968)],
    [
      { ...SITE_A, at: [0, 0, 400, HEIGHT] },
      { id: 'C', label: 'Site C', tone: 'c', at: [464, 0, 240, HEIGHT] },
      { ...SITE_B, at: [768, 0, 400, HEIGHT] },
    ],
    [392, 696].map(x => box('link', '', [x, CENTER_Y - 4, 80, 8])),
  ),
  'ouverture': createPicture('Un cluster Kubernetes par site.', [
    box('group', 'Kubernetes A', [40, 106, 450, 166]),
    box('group', 'Kubernetes B', [678, 106, 450, 166]),
    ...pods(SITE_A_X),
    ...pods(SITE_B_X),
  ]),
}

/** The picture named by `picture:`. A numeric `chapter:` selects one by its position in the list above. */
export function pictureOf({ picture, chapter }: Record<string, unknown>): Picture | undefined {
  return Object.entries(PICTURES).find(([name], index) => (picture ? name === picture : index + 1 === chapter))?.[1]
}
