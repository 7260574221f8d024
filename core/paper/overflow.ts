/** Finds content that does not fit on its slide, for the development server and for the export. */

export const OVERFLOW_ADVICE = 'raccourcissez-la, coupez-la en deux, ou écrivez `zoom: 0.5` dans son en-tête'

/**
 * For each slide, or sheet around one, whether it is still too tall once it has shrunk, or a text or an image leaves it
 * or is cut by its code block. The export sends this function to the browser, so it uses nothing outside itself.
 */
export function findOverflowingSlides(slides: Element[]): boolean[] {
  const range = document.createRange()

  function sticksOut(box: DOMRect, container: Element): boolean {
    const { left, top, right, bottom } = container.getBoundingClientRect()
    // The box of a line is slightly taller than its letters.
    return Math.max(left - box.left, top - box.top, box.right - right, box.bottom - bottom) > (right - left) / 200
  }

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

  return slides.map(slide => {
    const page = slide.querySelector('.slidev-page') ?? slide
    if (page.hasAttribute('data-too-tall')) return true
    // A template covers the margins too, which are outside the page.
    return [...page.children].some(child => !child.matches('.frame-background') && overflows(child, [page]))
  })
}
