/**
 * Rewords the page's text as it is written, so that tables, captions, panels and the speakers' own components need no
 * code for it. Observers run before the browser paints, so the original never shows.
 */
import { renamedApplication, reword } from './reword.ts'

const ATTRIBUTES = ['aria-label', 'title', 'alt']
/**
 * `KitText` marks what it has reworded: a second pass would undo two labels that swap their texts. The last selector is
 * Slidev's side editor, which shows the source.
 */
const UNTOUCHED = '[data-reworded], style, script, textarea, #page-root > .shadow'
const SLIDE = '[data-slidev-no]'

/**
 * @param labelsOf gives the `labels` of a slide, by its number
 * @returns `refresh`, to call when the words to use have changed, and `stop`
 */
export function rewordDocument(root: Element, labelsOf: (slideNo: number) => unknown) {
  const changes = new WeakMap<Text | Attr, { original: string; written: string }>()

  function rewordValue(node: Text | Attr, element: Element | null): void {
    if (!element || element.closest(UNTOUCHED)) return
    const current = node instanceof Text ? node.data : node.value
    const change = changes.get(node)
    const original = change?.written === current ? change.original : current
    const slideNo = element.closest(SLIDE)?.getAttribute('data-slidev-no')
    const written = reword(original, slideNo ? labelsOf(Number(slideNo)) : undefined)
    if (written === current) return
    changes.set(node, { original, written })
    if (node instanceof Text) node.data = written
    else node.value = written
  }

  function rewordAttributes(element: Element): void {
    for (const name of ATTRIBUTES) {
      const attribute = element.getAttributeNode(name)
      if (attribute) rewordValue(attribute, element)
    }
  }

  function rewordTree(node: Node): void {
    if (node instanceof Text) rewordValue(node, node.parentElement)
    else if (node instanceof Element) {
      rewordAttributes(node)
      for (let child = node.firstChild; child; child = child.nextSibling) rewordTree(child)
    }
  }

  /** Labels apply only to slides, and going through the whole article would hold up a phone. */
  function rewordAdded(node: Node): void {
    const isOutsideSlides = node instanceof Element && !node.closest(SLIDE)
    if (isOutsideSlides && !renamedApplication.value) node.querySelectorAll(SLIDE).forEach(rewordTree)
    else rewordTree(node)
  }

  const observer = new MutationObserver(records => {
    for (const { type, target, addedNodes } of records) {
      if (type === 'attributes') rewordAttributes(target as Element)
      else if (type === 'childList') addedNodes.forEach(rewordAdded)
      else {
        // The new text may equal the former one's replacement.
        changes.delete(target as Text)
        rewordTree(target)
      }
    }
    // Drops the records of the changes made above.
    observer.takeRecords()
  })
  observer.observe(root, { subtree: true, childList: true, characterData: true, attributeFilter: ATTRIBUTES })
  rewordAdded(root)
  return { refresh: () => rewordTree(root), stop: () => observer.disconnect() }
}
