/** Finds the slides that are cut or illegible, for the development server, the export and the build. */

/** Shrinking leaves no text under this size without a warning. In px of the 980 × 552 slide. */
export const MIN_TEXT_PX = 12

/** The sizes are in px of the slide. Null means that shrinking has touched no such text. */
export interface DrawnSlide {
  isCut: boolean
  smallestTextPx: number | null
  smallestLabel: { px: number; isDiagramTall: boolean } | null
}

/** What is wrong with a slide and its remedy, to follow « la diapositive 12 ». Null if nothing is. */
export function describeFaults({ isCut, smallestTextPx, smallestLabel }: DrawnSlide): string | null {
  const rounded = (px: number) => Math.round(10 * px) / 10
  const written = (px: number) => `${String(rounded(px)).replace('.', ',')}\u00A0px`
  const hasSmallText = smallestTextPx !== null && rounded(smallestTextPx) < MIN_TEXT_PX
  const hasSmallLabels = smallestLabel !== null && rounded(smallestLabel.px) < MIN_TEXT_PX

  const faults = [
    isCut && 'déborde',
    hasSmallText && `a un texte trop petit (${written(smallestTextPx)})`,
    hasSmallLabels && `a un schéma aux libellés trop petits (${written(smallestLabel.px)})`,
  ].filter(Boolean)
  if (faults.length === 0) return null

  const diagramRemedy = smallestLabel?.isDiagramTall ? 'dessinez le schéma de gauche à droite' : 'simplifiez le schéma'
  return `${faults.join(' et ')}\u00A0: coupez-la en deux, ou ${hasSmallLabels ? diagramRemedy : 'raccourcissez-la'}`
}

/**
 * Measures what each slide, or sheet around one, shows once it has shrunk. The export sends this function to the
 * browser, so it uses nothing outside itself.
 */
export function measureSlides(slides: Element[]): DrawnSlide[] {
  const range = document.createRange()
  /** Marks and indices are small by nature. */
  const NEVER_TOO_SMALL = 'sup, sub, .katex > *, math, style, title, desc, .visually-hidden, .sr-only'

  function sticksOut(box: DOMRect, container: Element): boolean {
    const { left, top, right, bottom } = container.getBoundingClientRect()
    // The box of a line is slightly taller than its letters.
    return Math.max(left - box.left, top - box.top, box.right - right, box.bottom - bottom) > (right - left) / 200
  }

  /** Whether a text or an image leaves the slide, or is cut by its code block. */
  function overflows(node: Node, containers: Element[]): boolean {
    if (node instanceof Text ? node.data.trim() : node.nodeName === 'IMG' || node.nodeName === 'VIDEO') {
      range.selectNode(node)
      const box = range.getBoundingClientRect()
      return box.width > 0 && containers.some(container => sticksOut(box, container))
    }
    if (!(node instanceof HTMLElement)) return false
    const { overflow, visibility } = getComputedStyle(node)
    // What a click moves in, or what is given a height to scroll in, is out of view on purpose.
    if (visibility === 'hidden' || node.style.maxHeight || node.style.transform) return false
    const clips = overflow !== 'visible'
    if (clips && !node.matches('.slidev-layout, .slidev-code-wrapper, pre, table')) return false
    return [...node.childNodes].some(child => overflows(child, clips ? [...containers, node] : containers))
  }

  /** The element and those in it, with Mermaid's shadow trees. */
  function elementsOf(element: Element): Element[] {
    if (element.matches(NEVER_TOO_SMALL)) return []
    return [element, ...[...(element.shadowRoot ?? element).children].flatMap(elementsOf)]
  }

  /** What the transforms of an element and of its ancestors make of its height. Zero if it is not drawn. */
  function screenScaleOf(element: Element): number {
    if (element.getClientRects().length === 0) return 0
    if (element instanceof SVGGraphicsElement && element.ownerSVGElement) {
      // WebKit's `getScreenCTM` leaves out the transforms of the HTML around a drawing.
      const { c = 0, d = 0 } = element.getCTM() ?? {}
      const svg = element.ownerSVGElement
      return Math.hypot(c, d) * screenScaleOf(svg.ownerSVGElement ? svg.parentElement! : svg)
    }
    // A box's rounded height would give a wrong scale to one line of text.
    const { transform, scale } = getComputedStyle(element)
    const { c, d } = new DOMMatrix(transform)
    const ownScale = Math.hypot(c, d) * (parseFloat(scale.split(' ').at(1) ?? scale) || 1)
    return ownScale * boxScaleOf(element.parentElement ?? (element.getRootNode() as ShadowRoot).host)
  }

  function boxScaleOf(element: Element | undefined): number {
    if (!element) return 1
    const hasNoBox = getComputedStyle(element).display === 'contents'
    return hasNoBox ? boxScaleOf(element.parentElement!) : screenScaleOf(element)
  }

  /** On screen. Null if there is no text. */
  function smallestTextOf(elements: Element[]): number | null {
    const hasText = (element: Element) =>
      element.matches('.katex') || [...element.childNodes].some(node => node instanceof Text && node.data.trim())
    const sizes = elements
      .filter(hasText)
      .map(each => parseFloat(getComputedStyle(each).fontSize) * screenScaleOf(each))
    const drawnSizes = sizes.filter(size => size > 0)
    return drawnSizes.length > 0 ? Math.min(...drawnSizes) : null
  }

  /** Whether a diagram is drawn smaller than its own units, or than the size that its speaker gave it. */
  function isReduced(svg: SVGSVGElement): boolean {
    const units = svg.viewBox.baseVal
    if (!units?.height) return false
    const givenWidth = Number(svg.getAttribute('width'))
    const givenHeight = Number(svg.getAttribute('height'))
    const givenScale = Math.min(givenWidth / units.width || Infinity, givenHeight / units.height || Infinity)
    const drawnScale = Math.min((svg.clientWidth + 1) / units.width, (svg.clientHeight + 1) / units.height)
    return drawnScale < (Number.isFinite(givenScale) ? givenScale : 1)
  }

  function measure(page: Element): DrawnSlide {
    // A template covers the margins too, which are outside the page.
    const content = [...page.children].filter(child => !child.matches('.frame-background'))
    const isCut = page.hasAttribute('data-cut') || content.some(child => overflows(child, [page]))
    const screenPxPerPx = boxScaleOf(page.parentElement!)

    const shrunk = [...page.querySelectorAll('[data-shrunk]')].flatMap(elementsOf)
    // A simulation's controls and panels are the deck's own text.
    const text = smallestTextOf(shrunk.filter(each => each.getRootNode() === document && !each.closest('svg, .run')))

    const svgs = content.flatMap(elementsOf).filter(element => element instanceof SVGSVGElement)
    const labels = svgs
      // A simulation may choose to draw several small scenes.
      .filter(svg => shrunk.length > 0 || (isReduced(svg) && !svg.closest('.run')))
      .flatMap(svg => {
        const px = smallestTextOf(elementsOf(svg))
        const units = svg.viewBox.baseVal
        // Only the layout of a Mermaid graph has a direction.
        const hasDirection = /^(?:flowchart|stateDiagram|class|er)/.test(svg.getAttribute('aria-roledescription') ?? '')
        const isDiagramTall = hasDirection && units.height / svg.clientHeight > units.width / svg.clientWidth
        return px === null ? [] : { px: px / screenPxPerPx, isDiagramTall }
      })
    const [smallestLabel = null] = labels.sort((a, b) => a.px - b.px)
    return { isCut, smallestTextPx: text === null ? null : text / screenPxPerPx, smallestLabel }
  }

  return slides.map(slide => measure(slide.querySelector('.slidev-page') ?? slide))
}
