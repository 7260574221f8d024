/** The drawings of the two sites that open the chapters. Each shows the chapter's question, not its answer. */
import type { Frontmatter } from '../frontmatter.ts'
import { chooseLandscape, choosePortrait, type Choose } from './orientation.ts'
import type { Picture, Shape, Zone } from './picture.ts'
import { box, icon, member, pod, siteLink, twoSites } from './shapes.ts'

const LOST = { state: 'lost' } as const

// Lengths are in the units of the canvas.
const VOTER_RADIUS = 58
/** From a site's middle to the outer things of its row. */
const OFFSET = { twoPods: 70, twoLabelledPods: 110, twoVoters: 100, twoCloseVoters: 80, threeVoters: 156 }
/** From the row's axis. A label under the pod needs room. */
const POD_SHIFT = { labelled: -24, plain: 12 }
const LINK = { thickness: 8, overlap: 8 }
/** The cross, and the piece of cable left on each side of it. */
const CUT = { iconSize: 68, gap: 36, stubLength: 26 }
const QUESTION_SIZE = 110

/**
 * The pictures in one orientation, which `choose(landscape, portrait)` selects. A site's contents are in a row in
 * landscape and in a column in portrait, each at an `offset` from the site's middle.
 */
function picturesFor(choose: Choose): Record<string, Picture> {
  const { width, height, rowY } = choose(
    { width: 1168, height: 300, rowY: 186 },
    { width: 600, height: 560, rowY: 316 },
  )
  const [siteA, siteB] = twoSites(choose, height)
  const middleOf = ({ at: [left, , siteWidth] }: Zone) => left + siteWidth / 2
  /** The x of the middle of each site. */
  const [A, B] = [siteA, siteB].map(middleOf)
  const middle = width / 2

  const inSite = (x: number, offset: number) => choose([x + offset, rowY], [x, rowY + offset])
  const podIn = (site: number, offset: number, options?: Partial<Shape>) => {
    const [x, y] = inSite(site, offset)
    return pod(x, y + (options?.sub ? POD_SHIFT.labelled : POD_SHIFT.plain), options)
  }
  const voter = (name: string, site: number, offset = 0, options?: Partial<Shape>) =>
    member(name, ...inSite(site, offset), VOTER_RADIUS, options)
  const pods = (site: number) => [podIn(site, -OFFSET.twoPods), podIn(site, OFFSET.twoPods)]
  const cable = (left: number, length: number): Zone['at'] => [left, rowY - LINK.thickness / 2, length, LINK.thickness]
  const frame = choose(
    { top: 106, height: 166, marginInSite: 40, marginAcrossSites: 40 },
    { top: 130, height: 380, marginInSite: 20, marginAcrossSites: 24 },
  )
  const cluster = (label: string, [left, , areaWidth]: Zone['at'], margin: number) =>
    box('group', label, [left + margin, frame.top, areaWidth - 2 * margin, frame.height])
  const draw = (alt: string, things: Shape[], zones = [siteA, siteB], links = [siteLink(choose, rowY)]): Picture => ({
    alt,
    size: [width, height],
    zones,
    things: [...links, ...things],
    arrows: [],
  })

  const { sideWidth, gap } = choose({ sideWidth: 400, gap: 64 }, { sideWidth: 190, gap: 25 })
  const narrowA: Zone = { ...siteA, at: [0, 0, sideWidth, height] }
  const siteC: Zone = { id: 'C', tone: 'c', at: [sideWidth + gap, 0, width - 2 * (sideWidth + gap), height] }
  const narrowB: Zone = { ...siteB, at: [width - sideWidth, 0, sideWidth, height] }
  const linksToC = [sideWidth, width - sideWidth - gap].map(left =>
    box('link', '', cable(left - LINK.overlap, gap + 2 * LINK.overlap)),
  )

  return {
    'contexte': draw('Deux sites reliés, un seul Kubernetes étendu sur les deux.', [
      cluster('Un seul Kubernetes', [0, 0, width, height], frame.marginAcrossSites),
      ...pods(A),
      ...pods(B),
    ]),
    'disponibilite': draw('Un service actif sur le site A, sa copie passive sur le site B.', [
      podIn(A, 0, { sub: 'actif' }),
      podIn(B, 0, { sub: 'passif', state: 'pending' }),
    ]),
    'mono-control-plane': draw('Un seul control plane, sur le site A.', [voter('cp', A), ...pods(B)]),
    'multi-control-plane': draw('Trois control planes, tous sur le site A.', [
      voter('cp1', A, -OFFSET.threeVoters),
      voter('cp2', A),
      voter('cp3', A, OFFSET.threeVoters),
      ...pods(B),
    ]),
    'etcd-et-raft': draw('Trois membres d’etcd : m1, leader, et m2 sur le site A ; m3 sur le site B.', [
      voter('m1', A, -OFFSET.twoVoters, { state: 'leader' }),
      voter('m2', A, OFFSET.twoVoters),
      voter('m3', B),
    ]),
    'pannes': draw(
      'm1 est arrêté sur le site A, et le lien entre les sites est coupé.',
      [
        voter('m1', A, -OFFSET.twoVoters, LOST),
        voter('m2', A, OFFSET.twoVoters),
        voter('m3', B),
        icon('x-circle', middle, rowY, CUT.iconSize, { tone: 'bad' }),
      ],
      [siteA, siteB],
      [middle - CUT.gap - CUT.stubLength, middle + CUT.gap].map(x =>
        box('bar', '', cable(x, CUT.stubLength), { tone: 'bad' }),
      ),
    ),
    'reprise': draw(
      'Le site A est éteint avec m1 et m2 ; m3 reste seul sur le site B.',
      [voter('m1', A, -OFFSET.twoVoters, LOST), voter('m2', A, OFFSET.twoVoters, LOST), voter('m3', B)],
      [{ ...siteA, lost: true }, siteB],
    ),
    'applications': draw(
      'Kafka et Elasticsearch, chacun sur les deux sites.',
      [A, B].flatMap(site => [
        podIn(site, -OFFSET.twoLabelledPods, { icon: 'package', sub: 'Kafka' }),
        podIn(site, OFFSET.twoLabelledPods, { icon: 'magnifying-glass', sub: 'Elasticsearch' }),
      ]),
    ),
    'conclusion': draw(
      'Deux control planes sur le site A, un sur le site B, et une troisième zone, encore vide.',
      [
        voter('cp1', middleOf(narrowA), -OFFSET.twoCloseVoters),
        voter('cp2', middleOf(narrowA), OFFSET.twoCloseVoters),
        icon('question', middle, rowY, QUESTION_SIZE),
        voter('cp3', middleOf(narrowB)),
      ],
      [narrowA, siteC, narrowB],
      linksToC,
    ),
    'ouverture': draw('Un cluster Kubernetes par site.', [
      cluster('Kubernetes A', siteA.at, frame.marginInSite),
      cluster('Kubernetes B', siteB.at, frame.marginInSite),
      ...pods(A),
      ...pods(B),
    ]),
  }
}

const LANDSCAPE = picturesFor(chooseLandscape)
const PORTRAIT = picturesFor(choosePortrait)

export const PICTURE_NAMES = Object.keys(LANDSCAPE)

/** The picture named by `picture:`. A numeric `chapter:` selects one by its position in the list above. */
export function pictureOf({ picture, chapter }: Frontmatter): Picture | undefined {
  const found = Object.entries(LANDSCAPE).find(([name], index) => (picture ? name === picture : index + 1 === chapter))
  return found && { ...found[1], portrait: PORTRAIT[found[0]] }
}
