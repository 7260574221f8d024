/** Measures the contrast of the text that axe leaves out: in a drawing, over a photo or under an editor's field. */
import { colord, extend } from 'colord'
import a11y from 'colord/plugins/a11y'
import type { Locator, Page } from 'playwright-chromium'

extend([a11y])

/** Lists the HTML texts of an element that are under 4.5:1, against the background colours of their ancestors. */
export async function findFaintText(container: Locator): Promise<string[]> {
  const texts = await container.evaluate(root => {
    const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!
    const paint = (colour: string) => {
      canvas.fillStyle = colour
      canvas.fillRect(0, 0, 1, 1)
      const [r, g, b] = canvas.getImageData(0, 0, 1, 1).data
      return { r, g, b }
    }
    const lineageOf = (element: Element | null): Element[] =>
      element ? [...lineageOf(element.parentElement), element] : []
    const textOf = (element: Element) =>
      element instanceof HTMLTextAreaElement
        ? element.value
        : [...element.childNodes].map(node => (node instanceof Text ? node.data.trim() : '')).join('')
    return [root, ...root.querySelectorAll('*')].filter(textOf).map(element => {
      const layers = ['white', ...lineageOf(element).map(each => getComputedStyle(each).backgroundColor)]
      const background = layers.map(paint).at(-1)!
      return { text: textOf(element), background, colour: paint(getComputedStyle(element).color) }
    })
  })
  if (texts.length === 0) return ['no text to measure']
  return texts.flatMap(({ text, colour, background }) => {
    const ratio = colord(colour).contrast(background)
    return ratio < 4.5 ? `“${text}” has ${ratio} : 1` : []
  })
}

/**
 * Counts the SVG texts of a slide and lists those under 4.5:1. Large text gets no allowance, since it is small from
 * the back of a room.
 */
export async function measureSvgContrast(page: Page, no: number): Promise<{ measured: number; lowContrast: string[] }> {
  return page.evaluate(wantedNo => {
    type Colour = readonly [number, number, number, number]
    const slide = document.querySelector<HTMLElement>(`#slideshow .slidev-page-${wantedNo}`)!
    // Makes `elementsFromPoint` return shapes that ignore the pointer too.
    const style = document.createElement('style')
    style.textContent = '.slidev-page svg, .slidev-page svg * { pointer-events: painted !important }'
    document.head.append(style)
    const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!
    const parse = (text: string): Colour => {
      canvas.clearRect(0, 0, 1, 1)
      canvas.fillStyle = text
      canvas.fillRect(0, 0, 1, 1)
      const [r, g, b, a] = canvas.getImageData(0, 0, 1, 1).data
      return [r, g, b, a / 255]
    }
    const composite = ([r, g, b, a]: Colour, [R, G, B]: Colour): Colour => [
      r * a + R * (1 - a),
      g * a + G * (1 - a),
      b * a + B * (1 - a),
      1,
    ]
    const luminance = (colour: Colour) => {
      const [r, g, b] = colour
        .slice(0, 3)
        .map(c => (c / 255 <= 0.04045 ? c / 255 / 12.92 : ((c / 255 + 0.055) / 1.055) ** 2.4))
      return 0.2126 * r + 0.7152 * g + 0.0722 * b
    }
    const opacityOf = (element: Element): number => {
      let opacity = 1
      for (
        let ancestor: Element | null = element;
        ancestor !== null && ancestor !== slide;
        ancestor = ancestor.parentElement
      )
        opacity *= Number(getComputedStyle(ancestor).opacity)
      return opacity
    }
    /** An element's colour at a point. Null if unpainted or hatched: labels on hatching have their own background. */
    const paintAt = (element: Element, x: number, y: number): Colour | null => {
      const { fill, stroke, backgroundColor } = getComputedStyle(element)
      let paint = element instanceof SVGElement ? fill : backgroundColor
      if (element instanceof SVGGeometryElement) {
        const localPoint = new DOMPoint(x, y).matrixTransform(element.getScreenCTM()!.inverse())
        if (stroke !== 'none' && element.isPointInStroke(localPoint)) paint = stroke
      }
      if (paint === '' || paint === 'none' || paint.startsWith('url')) return null
      const [r, g, b, a] = parse(paint)
      return [r, g, b, a * opacityOf(element)]
    }
    const backgroundOf = (text: Element, x: number, y: number): Colour => {
      const stack = document.elementsFromPoint(x, y)
      const last = stack.findLastIndex(element => text.contains(element))
      return stack
        .slice(last + 1)
        .reverse()
        .reduce<Colour>(
          (background, element) => {
            if (element instanceof SVGTextContentElement || element instanceof SVGSVGElement) return background
            const paint = paintAt(element, x, y)
            return paint === null ? background : composite(paint, background)
          },
          [255, 255, 255, 1],
        )
    }
    const lowContrast: string[] = []
    let measured = 0
    for (const text of slide.querySelectorAll<SVGTextElement>('svg text')) {
      const box = text.getBoundingClientRect()
      if (
        (text.textContent ?? '').trim() === '' ||
        box.width === 0 ||
        !text.checkVisibility({ opacityProperty: true, visibilityProperty: true })
      )
        continue
      const { fill, stroke, strokeWidth, paintOrder } = getComputedStyle(text)
      const backdrop = backgroundOf(text, box.x + box.width / 2, box.y + box.height / 2)
      // A thick outline acts as the background.
      const background =
        paintOrder.startsWith('stroke') && stroke !== 'none' && Number.parseFloat(strokeWidth) > 3
          ? composite(parse(stroke), backdrop)
          : backdrop
      const [r, g, b, a] = parse(fill)
      const foreground = composite([r, g, b, a * opacityOf(text)], background)
      const [light, dark] = [luminance(foreground), luminance(background)].sort((m, n) => n - m)
      const ratio = (light + 0.05) / (dark + 0.05)
      const minRatio = 4.5
      measured += 1
      if (ratio < minRatio - 0.005)
        lowContrast.push(
          `“${text.textContent?.trim()}” has ${ratio.toFixed(2)} : 1 of ${minRatio} : 1 (${fill} on ${background.map(Math.round).slice(0, 3)})`,
        )
    }
    style.remove()
    return { measured, lowContrast }
  }, no)
}
