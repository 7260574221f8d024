import { findMatches } from '../../core/article/normalize.ts'

/** Scrolls on from an anchor that is at the top of the screen, if the first match of its section is out of view. */
export function showFirstMatch(anchor: Element, searchTerms: readonly string[]): void {
  const texts = document.createTreeWalker(anchor.closest('article, section')!, NodeFilter.SHOW_TEXT)
  texts.currentNode = anchor
  while (texts.nextNode()) {
    const match = findMatches(texts.currentNode.textContent!, searchTerms).at(0)
    if (!match) continue
    const range = new Range()
    range.setStart(texts.currentNode, match.from)
    range.setEnd(texts.currentNode, match.to)
    const { top, bottom, height } = range.getBoundingClientRect()
    if (bottom > innerHeight) scrollBy(0, top - innerHeight / 3)
    // Some texts are only for paper.
    if (height > 0) return
  }
}
