/** A mark stands under what it describes. Who reaches whom is read from the drawn sites, cuts and crowns. */
import { centreOf } from '../../../components/scene/kit/layout.ts'
import type { Geometry, Shape } from './geometry.ts'
import type { Property } from './types.ts'

/** Between the x of a mark and that of the voter above it, in canvas units. */
const ALIGNMENT = 4

type Site = Geometry['sites'][number]

/** Each returns what breaks its rule, and nothing for a picture without that kind of mark. */
export const MARK_RULES = {
  'ticks-stand-under-their-voters': misplacedTicks,
  'a-quorum-stands-under-sites-that-have-it': misplacedQuorum,
  'api-status-stands-under-served-sites': misplacedApiStatus,
  'votes-stand-under-their-master': misplacedMasterVotes,
}

/** Checks those rules after every sequence, as well as after single failures. */
export const markProperties = (...names: (keyof typeof MARK_RULES)[]): Record<string, Property> =>
  Object.fromEntries(names.map(name => [name, ({ picture }) => picture && MARK_RULES[name](picture.geometry).at(0)]))

function misplacedTicks(geometry: Geometry): string[] {
  const voters = controlPlanesOf(geometry)
  const marks = geometry.shapes.filter(({ kind, classes }) => kind === 'area' && classes.includes('tally'))
  const markUnder = (x: number) => marks.find(({ box }) => Math.abs(centreOf(box).x - x) < ALIGNMENT)
  // A tally on one line names no voter.
  if (voters.length < 2 || !voters.every(({ x }) => markUnder(x))) return []
  const ticked = voters.filter(({ x }) => markUnder(x)!.fill !== 'none')
  const reachedBy = ({ site }: (typeof voters)[number]) =>
    voters.filter(voter => voter.isRunning && areLinked(geometry, site, voter.site))
  const hasQuorum = marks.some(isGreen)
  const heads = voters.some(voter => voter.isCrowned) && hasQuorum ? ticked.filter(voter => voter.isCrowned) : ticked
  // During an election, some of those that the candidate reaches have yet to vote.
  const isRight = heads
    .map(reachedBy)
    .some(reached => ticked.every(voter => reached.includes(voter)) && (!hasQuorum || reached.length === ticked.length))
  return isRight || ticked.length === 0 ? [] : [`the ticks are under ${ticked.map(({ name }) => name).join(', ')}`]
}

function misplacedQuorum(geometry: Geometry): string[] {
  const voters = controlPlanesOf(geometry)
  const lacksQuorum = (site: Site) =>
    site.isOff ||
    (voters.length > 0 &&
      !voters.some(({ site: home, isCrowned }) => isCrowned && areLinked(geometry, site, home)) &&
      voters.filter(voter => areLinked(geometry, site, voter.site)).length <= voters.length / 2)
  return geometry.shapes
    .filter(shape => shape.kind === 'text' && shape.classes.includes('tally') && isGreen(shape))
    .flatMap(count => {
      const site = sideAbove(geometry, count)
      return site && lacksQuorum(site) ? `“${count.text}” stands under ${site.name}` : []
    })
}

function misplacedApiStatus(geometry: Geometry): string[] {
  const site = sideAbove(
    geometry,
    geometry.shapes.find(({ text }) => text === 'L’API répond'),
  )
  if (!site) return []
  const voters = controlPlanesOf(geometry)
  const reachedFrom = (from: Site) => voters.filter(voter => voter.isRunning && areLinked(geometry, from, voter.site))
  // After a forced recovery, the cluster has fewer members than are drawn, and a former one may run beside it.
  const counted = geometry.shapes.flatMap(({ text }) => /voix sur (\d+)/.exec(text)?.[1] ?? [])
  const total = Number(counted.at(0) ?? voters.length)
  const isSplit = geometry.shapes.some(({ text }) => text.includes('deux clusters etcd'))
  const isServing = ({ site }: (typeof voters)[number]) =>
    isSplit || reachedFrom(site).some(voter => voter.isCrowned) || reachedFrom(site).length > total / 2
  const loadBalancers = geometry.shapes.filter(({ text }) => /^load(?: balancer)?$/.test(text))
  const entries = loadBalancers.length > 0 ? loadBalancers.flatMap(shape => siteAround(geometry, shape) ?? []) : [site]
  const isServed = entries.some(
    entry => areLinked(geometry, site, entry) && (voters.length === 0 || reachedFrom(entry).some(isServing)),
  )
  return isServed ? [] : [`« L’API répond » stands under ${site.name}, which cannot reach it`]
}

function misplacedMasterVotes(geometry: Geometry): string[] {
  return geometry.shapes.filter(isGreen).flatMap(votes => {
    const master = /^(\S+?)(?: master)?(?:, mandat \d+)?\s: \d+ voix sur/.exec(votes.text)?.[1]
    const node = master ? geometry.shapes.find(({ text }) => text === master) : undefined
    const [home, above] = [node && siteAround(geometry, node), sideAbove(geometry, votes)]
    return home && above && !areLinked(geometry, home, above) ? `“${votes.text}” stands under ${above.name}` : []
  })
}

/** The platform's, each found by the name in its circle. */
function controlPlanesOf(geometry: Geometry) {
  const parts = geometry.shapes.filter(({ classes }) => classes.includes('vm') && classes.includes('voter'))
  return parts
    .filter(({ text, label }) => text !== '' && label.split(',')[0].endsWith(text))
    .map(shape => ({
      name: shape.text,
      x: centreOf(shape.box).x,
      site: siteAround(geometry, shape),
      isRunning: !shape.fill.includes('lost') && !/démarre|panique|retiré/.test(shape.label),
      isCrowned: parts.some(({ label, classes }) => label === shape.label && classes.includes('crown')),
    }))
    .flatMap(({ site, ...voter }) => (site ? { ...voter, site } : []))
}

function areLinked({ shapes }: Geometry, a: Site, b: Site): boolean {
  const names = [`${a.name} et ${b.name}`, `${b.name} et ${a.name}`]
  const isCut = shapes.some(
    ({ classes, label }) => classes.includes('cut') && names.includes(/(\S+ et \S+)\s:/.exec(label)?.[1] ?? ''),
  )
  return !a.isOff && !b.isOff && !isCut
}

const spans = ({ walls }: Site, { box }: Shape) => Math.abs(centreOf(box).x - centreOf(walls).x) < walls.width / 2
const isBelow = ({ walls }: Site, { box }: Shape) => box.y > walls.y + walls.height

const siteAround = ({ sites }: Geometry, shape: Shape) =>
  sites.find(site => spans(site, shape) && shape.box.y > site.walls.y && !isBelow(site, shape))

/** The first or the second site. What stands between them, under a third, is the result for all. */
const sideAbove = ({ sites }: Geometry, shape?: Shape) =>
  shape && sites.slice(0, 2).find(site => spans(site, shape) && isBelow(site, shape))

const isGreen = ({ fill }: Shape) => fill.startsWith('var(--good')
