/** The frame of the in-sync replicas (ISR), and its texts. A dead broker stays in the ISR until its session expires. */
import type { Tone } from '../../../core/drawing/tones.ts'
import type { BrokerView } from '../../../sim/ui/kafka.ts'
import { plural, spanText } from '../../../sim/ui/numbers.ts'
import { centreOf, inset, splitLeft, type Box, type Point } from '../kit/layout.ts'
import { measureText } from '../kit/text.ts'
import type { OrderArrow } from './arrows.ts'
import { silentMembersOf } from './footer.ts'
import { isDown } from './labels.ts'
import type { KafkaLayout } from './layout.ts'
import { placeLogs } from './machine-layout.ts'
import type { KafkaDrawing } from './routes.ts'

type IsrText = Point & Readonly<{ text: string; tone: Tone; width: number }>

export interface Isr {
  /** One around each run of neighbouring members. */
  readonly frames: readonly (Box & { readonly coversLostSite: boolean })[]
  readonly count?: IsrText
  /** Under the sites that have no member. */
  readonly notes: readonly (IsrText & { readonly site: string })[]
}

export const ISR_TEXT_SIZE = 26
/** Between a text and the middle of an order's arrow. */
const ARROW_CLEARANCE = 24
/** A text may pass the sides of its frame, into the gap between two sites. */
const OVERHANG = 23

/** @param waits by lost site, for how long a producer has been waiting for it, µs */
export function isrOf(drawing: KafkaDrawing, arrows: readonly OrderArrow[], waits: Record<string, number>): Isr {
  const { cluster, layout } = drawing
  const tips = arrows.map(({ points }) => points.at(-1)!).filter(({ y }) => y < layout.band.bottom + ISR_TEXT_SIZE)
  // With several partitions, each log has its own label.
  const isr = cluster.partitions.length === 1 ? cluster.partitions[0].awaitedIsr : undefined
  const frames = isr ? framesOf(drawing, isr) : []
  const notes = layout.order.flatMap(site => {
    const brokers = cluster.brokers.filter(broker => broker.site === site)
    if (brokers.some(({ name }) => isr?.includes(name))) return []
    const isOut = isr && brokers.some(broker => !isDown(broker) && broker.replicas.length > 0)
    const text = waits[site] > 0 ? `muet depuis ${spanText(waits[site])}` : isOut && 'hors de l’ISR'
    if (!text) return []
    const tone: Tone = isOut ? 'bad' : 'ink'
    return {
      site,
      text,
      tone,
      y: layout.band.bottom,
      // It is white on a lost site, and would vanish past its walls.
      ...placeText(text, inset(layout.boxes[brokers[0].name], isOut ? 0 : OVERHANG, 0), tips, layout.width),
    }
  })
  if (frames.length === 0) return { frames, notes }
  const status = isrStatusOf(drawing)
  const lowest = frames.find(({ y, height }) => y + height === layout.band.bottom)
  // Inside the band, the count would cover a broker, so it then goes above the logs.
  const [, logs] = splitLeft(frames[0], placeLogs(frames[0], layout).x)
  const y = lowest ? layout.band.bottom : layout.band.top
  const place = placeText(status.text, lowest ?? logs, lowest ? tips : [], layout.width)
  return { frames, notes, count: { ...status, y, ...place } }
}

function isrStatusOf({ cluster: view, layout }: KafkaDrawing): { text: string; tone: Tone } {
  const [{ awaitedIsr: isr, minInsync }] = view.partitions
  // One site on a phone has no room for the whole sentence.
  const below = layout.mode === 'wide' ? ', il en faut' : ', min.'
  if (isr.length < minInsync) return { text: `ISR\u00A0: ${isr.length}${below} ${minInsync}`, tone: 'bad' }
  const silent = silentMembersOf(view, view.partitions[0])
  const fault = silent.every(isDown) ? 'en panne' : `injoignable${silent.length > 1 ? 's' : ''}`
  if (silent.length > 0) return { text: `ISR\u00A0: ${silent.length} ${fault}`, tone: 'warning' }
  return { text: `ISR\u00A0: ${plural(isr.length, 'copie', 'copies')}`, tone: 'good' }
}

/** Neighbouring sites share a frame if all their brokers are members. */
function framesOf({ cluster, layout, lostSites }: KafkaDrawing, isr: readonly string[]) {
  const frames: Isr['frames'][number][] = []
  let canExtend = false
  for (const site of layout.order) {
    const brokers = cluster.brokers.filter(broker => broker.site === site)
    if (brokers.length === 0) continue
    const isWhole = brokers.every(({ name }) => isr.includes(name))
    for (const box of runsOf(layout, brokers, isr)) {
      const previous = isWhole && canExtend ? frames.pop() : undefined
      const x = previous?.x ?? box.x
      const coversLostSite = previous?.coversLostSite || lostSites.includes(site)
      frames.push({ ...box, x, width: box.x + box.width - x, coversLostSite })
    }
    canExtend = isWhole
  }
  return frames
}

/** Around each run of members among one site's brokers, which go upwards. The outer ones reach the band's edges. */
function runsOf({ boxes, band }: KafkaLayout, brokers: readonly BrokerView[], isr: readonly string[]): Box[] {
  const isMember = (rank: number) => isr.includes(brokers[rank]?.name)
  const edgeUnder = (rank: number) => {
    if (rank === brokers.length) return band.top
    return rank === 0 ? band.bottom : boxes[brokers[rank - 1].name].y
  }
  return brokers.flatMap(({ name }, first) => {
    if (!isMember(first) || isMember(first - 1)) return []
    let end = first
    while (isMember(end)) end++
    return { ...boxes[name], y: edgeUnder(end), height: edgeUnder(first) - edgeUnder(end) }
  })
}

/** As near to the middle of `box` as the arrows that come from below allow. */
function placeText(text: string, box: Box, tips: readonly Point[], canvasWidth: number) {
  const middle = centreOf(box).x
  let [left, right] = [Math.max(0, box.x - OVERHANG), Math.min(canvasWidth, box.x + box.width + OVERHANG)]
  for (const { x } of tips.filter(tip => tip.x > left && tip.x < right)) {
    if (x < middle) left = Math.max(left, x + ARROW_CLEARANCE)
    else right = Math.min(right, x - ARROW_CLEARANCE)
  }
  const half = Math.min(right - left, measureText(text, ISR_TEXT_SIZE) + ISR_TEXT_SIZE) / 2
  return { x: Math.min(Math.max(middle, left + half), right - half), width: right - left }
}
