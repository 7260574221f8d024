/**
 * Paints one video frame on a canvas: the verdict, the simulation's drawing (scene), and a caption or user action. Text
 * is sized to be legible at half size on a phone.
 */
import { cssValueOf } from '../../core/css-value.ts'
import type { Verdict } from '../scene/renderer.ts'

interface Banner {
  readonly tone: Verdict['tone']
  readonly text: string
}

export interface Picture {
  readonly scene: CanvasImageSource & { readonly width: number; readonly height: number }
  readonly verdict: Banner
  readonly caption: string
  /** Label of the latest user action. Replaces the caption. */
  readonly actionLabel: string
  readonly clock: string
}

/** Layout coordinates, scaled to the actual canvas size. */
const WIDTH = 1280
const HEIGHT = 720
const MARGIN = 32
const CLOCK_WIDTH = 196
const BANNER = { y: 20, width: WIDTH - 2 * MARGIN - CLOCK_WIDTH, height: 72 }
const BANNER_MIDDLE = BANNER.y + BANNER.height / 2
const SCENE = { y: 96, height: 516 }
const FOOTER = { y: 606, height: 106, maxSize: 42, minSize: 34, lineHeight: 50 }

const sans = () => cssValueOf('font-text')
const mono = () => cssValueOf('font-code')
/** Same colours as `VerdictLine.vue`. */
const TONES = {
  good: { sign: '✓', token: 'good' },
  waiting: { sign: '…', token: 'warning' },
  bad: { sign: '✕', token: 'bad' },
} as const

/** A canvas can only use loaded fonts, so await this before painting. */
export async function loadVideoFonts(): Promise<void> {
  await Promise.all(
    [`400 36px ${sans()}`, `700 36px ${sans()}`, `400 28px ${mono()}`].map(font => document.fonts.load(font, 'Aé0')),
  )
}

export function paint(
  context: CanvasRenderingContext2D,
  { scene, verdict, caption, actionLabel, clock }: Picture,
): void {
  context.save()
  context.scale(context.canvas.width / WIDTH, context.canvas.height / HEIGHT)
  context.fillStyle = cssValueOf('paper')
  context.fillRect(0, 0, WIDTH, HEIGHT)
  context.textBaseline = 'middle'
  paintVerdict(context, verdict)
  context.font = `400 28px ${mono()}`
  context.textAlign = 'right'
  context.fillText(clock, WIDTH - MARGIN, BANNER_MIDDLE)
  context.textAlign = 'left'
  const scale = Math.min((WIDTH - 2 * MARGIN) / scene.width, SCENE.height / scene.height)
  const [width, height] = [scene.width * scale, scene.height * scale]
  context.drawImage(scene, (WIDTH - width) / 2, SCENE.y + (SCENE.height - height) / 2, width, height)
  paintFooter(context, caption, actionLabel)
  context.restore()
}

function paintVerdict(context: CanvasRenderingContext2D, { tone, text }: Banner): void {
  const { sign, token } = TONES[tone]
  const [ink, paper] = [cssValueOf(token), cssValueOf(`${token}-tint`)]
  context.beginPath()
  context.roundRect(MARGIN, BANNER.y, BANNER.width, BANNER.height, 14)
  context.fillStyle = paper
  context.fill()
  context.lineWidth = 3
  context.strokeStyle = ink
  context.stroke()
  context.beginPath()
  context.arc(MARGIN + 38, BANNER_MIDDLE, 20, 0, 2 * Math.PI)
  context.fillStyle = ink
  context.fill()
  context.fillStyle = cssValueOf('surface')
  context.font = `700 26px ${sans()}`
  context.textAlign = 'center'
  context.fillText(sign, MARGIN + 38, BANNER_MIDDLE + 1)
  context.textAlign = 'left'
  paintHeadline(context, text, MARGIN + 72, BANNER.width - 92)
}

function paintHeadline(context: CanvasRenderingContext2D, text: string, x: number, width: number): void {
  const size = 40
  context.fillStyle = cssValueOf('ink')
  context.font = `700 ${size}px ${sans()}`
  const fittedSize = Math.min(size, (size * width) / context.measureText(text).width)
  context.font = `700 ${fittedSize}px ${sans()}`
  context.fillText(text, x, BANNER_MIDDLE + 1)
}

function paintFooter(context: CanvasRenderingContext2D, caption: string, actionLabel: string): void {
  const text = actionLabel || caption
  if (text === '') return
  context.font = `700 30px ${sans()}`
  const badgeWidth = actionLabel === '' ? 0 : context.measureText('Action').width + 32
  const left = MARGIN + (badgeWidth && badgeWidth + 18)
  const { size, lines } = fitText(context, text, WIDTH - MARGIN - left)
  const middle = (line: number) => FOOTER.y + FOOTER.height / 2 + FOOTER.lineHeight * (line - (lines.length - 1) / 2)
  if (badgeWidth > 0) {
    context.beginPath()
    context.roundRect(MARGIN, middle(0) - 25, badgeWidth, 50, 10)
    context.fillStyle = cssValueOf('ink')
    context.fill()
    context.fillStyle = cssValueOf('surface')
    context.font = `700 30px ${sans()}`
    context.fillText('Action', MARGIN + 16, middle(0) + 1)
  }
  context.fillStyle = cssValueOf('ink')
  context.font = `400 ${size}px ${sans()}`
  for (const [i, line] of lines.entries()) context.fillText(line, left, middle(i) + 1)
}

/** Fits text on one line if it stays legible, otherwise on two at the largest size possible. */
function fitText(
  context: CanvasRenderingContext2D,
  text: string,
  width: number,
): { readonly size: number; readonly lines: readonly string[] } {
  const linesAt = (size: number) => {
    context.font = `400 ${size}px ${sans()}`
    return wrapText(context, text, width)
  }
  for (let size = FOOTER.maxSize; size >= FOOTER.minSize; size--)
    if (linesAt(size).length === 1) return { size, lines: [text] }
  let size = FOOTER.maxSize
  while (linesAt(size).length > 2 && size > 20) size -= 2
  return { size, lines: linesAt(size) }
}

/** Wraps at ordinary spaces only, preserving French no-break spaces. */
function wrapText(context: CanvasRenderingContext2D, text: string, width: number): string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const longer = lines.length > 0 ? `${lines[lines.length - 1]} ${word}` : word
    if (lines.length > 0 && context.measureText(longer).width <= width) lines[lines.length - 1] = longer
    else lines.push(word)
  }
  return lines
}
