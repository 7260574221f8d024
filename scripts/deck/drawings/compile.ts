/** Compiles a drawing's YAML to a `Picture`, laid out once for a slide and once for an upright phone. */
import { sum } from 'es-toolkit/math'
import { chooseLandscape, choosePortrait, fullSlide } from '../../../core/drawing/orientation.ts'
import type { Picture } from '../../../core/drawing/picture.ts'
import type { Problem } from '../deck.ts'
import { arrowsOf, isBlocked } from './arrows.ts'
import { ancestorsOf, framesOf, type Frame, type Thing } from './frames.ts'
import { cheapest, intersection, type Size } from './geometry.ts'
import { allowsColumns, layOut, type Layout } from './layout.ts'
import { childrenOf, type Scene, type Side } from './measure.ts'
import { parseDrawing, type Issue } from './parse.ts'
import { SITES, type WrittenDrawing } from './schema.ts'
import { drawnAt } from './shapes.ts'

export interface CompiledDrawing {
  /** Missing after a fatal problem. */
  readonly picture?: Picture
  readonly problems: readonly Problem[]
}

const CAPTION_HEIGHT = { landscape: 54, portrait: 74 }
/** A slide scales a taller drawing down. Below this scale, labels of 24 px are under 20. */
const MIN_LEGIBLE_SCALE = 20 / 24
/** With more things at once, trying up to 270 layouts and routing each arrow takes seconds. */
const MANY_THINGS = 40
/** An arrow that must bend is as bad as this much extra height. */
const BLOCKED_ARROW_COST = 20
/** From beside the sites, it may have to go around a whole site. */
const DETOUR_COST = 80
/** For what is written before and after the sites' contents, by order of preference. */
const SIDES: Record<'before' | 'after', readonly Side[]> = {
  before: ['row', 'between', 'left'],
  after: ['row', 'right', 'left'],
}

/** @param file the name that problems give */
export function compileDrawing(source: string, file: string): CompiledDrawing {
  const parsed = parseDrawing(source)
  if (!('drawing' in parsed)) return { problems: [{ file, ...parsed, fatal: true }] }
  const problems = new Map<string, Problem>()
  const report = ({ path, ...issue }: Issue) => {
    const line = parsed.lineOf(path)
    problems.set(`${line} ${issue.message}`, { file, line, ...issue })
  }
  const frames = framesOf(parsed.drawing, report)
  const [landscape, portrait] = [false, true].map(isPortrait => pictureOf(parsed.drawing, frames, isPortrait, report))
  const rounded = JSON.stringify({ ...landscape, portrait }, (_, value: unknown) =>
    typeof value === 'number' ? Math.round(value * 4) / 4 : value,
  )
  return { picture: JSON.parse(rounded) as Picture, problems: [...problems.values()] }
}

function pictureOf(
  drawing: WrittenDrawing,
  frames: Frame[],
  isPortrait: boolean,
  report: (issue: Issue) => void,
): Picture {
  const captions = [drawing, ...(drawing.steps ?? [])].map(({ caption }) => caption?.trim() || undefined)
  const captionHeight = captions.some(Boolean) ? CAPTION_HEIGHT[isPortrait ? 'portrait' : 'landscape'] : 0
  const [width, fullHeight] = fullSlide(isPortrait ? choosePortrait : chooseLandscape)
  const layouts = layoutsOf(frames, isPortrait, { width, height: fullHeight - captionHeight })
  const height = Math.ceil(Math.max(...layouts.map(({ canvas }) => canvas.height))) + captionHeight

  for (const { name, path } of layouts.flatMap(({ crowded }) => crowded)) {
    const message = `« ${name} » en recouvre un autre ${isPortrait ? 'sur un téléphone' : 'à l’écran'}, faute de place`
    report({ path, message, advisory: true })
  }
  if (!isPortrait && (fullHeight - captionHeight) / (height - captionHeight) < MIN_LEGIBLE_SCALE) {
    const percent = Math.round((100 * (fullHeight - captionHeight)) / (height - captionHeight))
    const limit = heightLimitOf(cheapest(layouts, ({ canvas }) => -canvas.height))
    report({
      path: ['things'],
      message: `le dessin est réduit à ${percent} % par sa hauteur : ${limit}`,
      advisory: true,
    })
  }

  const [first, ...later] = layouts.map((layout, click) => ({
    ...drawnAt(click, layout),
    arrows: arrowsOf(layout, !isOverfull(layout, fullHeight)).filter((_, i) => layout.arrows[i].click <= click),
  }))
  const steps = later.map((drawn, i) => ({ caption: captions[i + 1], ...drawn }))
  return {
    alt: drawing.alt?.trim() || describe(frames[0]),
    size: [width, height],
    ...first,
    caption: captions[0],
    steps,
  }
}

/** The things without a site leave their rows only if the drawing is too tall, and for the same side at every click. */
function layoutsOf(frames: Frame[], isPortrait: boolean, size: Size): Layout[] {
  const oriented = <T extends { phone?: object }>(item: T): T => (isPortrait ? { ...item, ...item.phone } : item)
  const everLost = frames.flatMap(({ things }) =>
    things.filter(({ state }) => state === 'lost').map(({ name }) => name),
  )
  const scenes = frames.map(({ things, arrows }): Scene => ({
    things: things.map(oriented),
    arrows: arrows.map(oriented),
    isPortrait,
    everLost,
    sides: ['row', 'row'],
    perRow: {},
  }))
  const plain = scenes.map(scene => layOut(scene, size))
  if (plain.some(layout => isOverfull(layout, size.height))) return plain
  const inRows = scenes.map(scene => bestLayout(scene, size))
  if (isPortrait || inRows.every(({ canvas }) => canvas.height <= size.height)) return inRows
  if (scenes.every(scene => childrenOf(undefined, scene).every(({ kind }) => kind === 'site'))) return inRows
  const candidates = SIDES.before.flatMap(before =>
    SIDES.after.map(after =>
      scenes.map((scene, click) => {
        const moved: Scene = { ...scene, sides: [before, after] }
        return allowsColumns(moved, size.width) ? bestLayout(moved, size) : inRows[click]
      }),
    ),
  )
  return cheapest(candidates, layouts => sum(layouts.map(layout => costOf(layout, size, DETOUR_COST))))
}

/** No search would make it legible, and its author is told so. */
const isOverfull = ({ things, canvas, crowded }: Layout, height: number): boolean =>
  things.length > MANY_THINGS && (canvas.height > 2 * height || crowded.length > 0)

/** Tries each site's contents in rows and in columns, and keeps what fits with the fewest arrows in the way. */
function bestLayout(scene: Scene, size: Size): Layout {
  let choices: Scene['perRow'][] = [{}]
  for (const site of SITES.filter(name => childrenOf(name, scene).filter(({ at }) => !at).length > 1))
    choices = choices.flatMap(choice => [undefined, 2, 1].map(count => ({ ...choice, [site]: count })))
  return cheapest(
    choices.map(perRow => layOut({ ...scene, perRow }, size)),
    layout => costOf(layout, size, BLOCKED_ARROW_COST),
  )
}

function costOf(layout: Layout, size: Size, arrowCost: number): number {
  const blocked = layout.arrows.filter(arrow => isBlocked(arrow, layout))
  return layout.canvas.height + size.height * layout.crowded.length + arrowCost * blocked.length
}

/** Names the things of the tallest pile, from the top. */
function heightLimitOf({ things, boxes }: Layout): string {
  const boxOf = ({ name }: Thing) => boxes.get(name)!
  const sites = things.filter(({ kind }) => kind === 'site')
  const piles = (sites.length > 0 ? sites : [undefined]).map(site => {
    const isOutside = (thing: Thing) =>
      !thing.parent && thing.kind !== 'site' && (!site || intersection(boxOf(thing), boxOf(site)).height <= 0)
    const pile: Thing[] = []
    const stacked = things.filter(thing => thing.parent === site?.name || isOutside(thing))
    for (const thing of stacked.toSorted((a, b) => boxOf(a).y - boxOf(b).y))
      if (pile.every(upper => intersection(boxOf(upper), boxOf(thing)).height <= 0)) pile.push(thing)
    return pile
  })
  const tallest = cheapest(piles, pile => -sum(pile.map(thing => boxOf(thing).height)))
  const names = tallest.map(({ name }) => `« ${name} »`).join(', ')
  return tallest.length > 1 ? `${names} s’empilent ; retirez une de ces rangées` : `réduisez ${names}`
}

/** The text alternative of a drawing that has none. */
function describe({ things, arrows }: Frame): string {
  const labelOf = (end: string) => things.find(({ name }) => name === end)!.label || end
  const labelled = things.filter(({ kind, label }) => label && kind !== 'site')
  const siteOf = (thing: Thing) => ancestorsOf(thing, things).find(({ kind }) => kind === 'site')
  return [
    ...[...Map.groupBy(labelled, siteOf)].map(([site, contents]) => {
      const heading = site ? `${site.label || `Site ${site.name}`} : ` : ''
      return `${heading}${contents.map(({ label }) => label).join(', ')}.`
    }),
    ...arrows.map(({ from, to }) => `Une flèche va de ${labelOf(from)} à ${labelOf(to)}.`),
  ].join(' ')
}
