/** The steps of `booklet.ts` that run in the browser. Each function is sent there on its own, so it uses no other. */

export interface ContentsEntry {
  id: string
  title: string
  children: ContentsEntry[]
}

export function readContents(): ContentsEntry[] {
  const entriesOf = (list: Element | null): ContentsEntry[] =>
    [...(list?.children ?? [])].map(item => {
      const link = item.querySelector('a')!
      return {
        id: link.getAttribute('href')!.slice(1),
        title: link.text.trim(),
        children: entriesOf(item.querySelector('ol')),
      }
    })
  return entriesOf(document.querySelector('.paper-contents > ol'))
}

/** Lets an address break after a slash only, which CSS cannot ask for. Its text stays exact, to be copied. */
export function breakAddressesAtSlashes(): void {
  /** A longer part might not fit on a line. */
  const MAX_UNBROKEN_LENGTH = 60
  const spanOf = (properties: Partial<HTMLElement>) => Object.assign(document.createElement('span'), properties)
  for (const link of document.querySelectorAll<HTMLElement>('.lire a[data-address]')) {
    const address = spanOf({ className: 'printed-address' })
    for (const [i, part] of `(${link.dataset.address})`.split(/(?<=\/)/).entries()) {
      address.append(i === 0 ? ' ' : document.createElement('wbr'))
      address.append(part.length > MAX_UNBROKEN_LENGTH ? part : spanOf({ textContent: part }))
    }
    link.append(address)
    delete link.dataset.address
  }
}

/** @param heads the running head of each page */
export function writePageNumbers({ pages, heads }: { pages: Record<string, number>; heads: string[] }): void {
  // Before the first pass, a number of the usual width holds the place. Afterwards, a link to nothing has no number.
  const placeholder = heads.length === 0 ? 10 : undefined
  // The breaks of the previous pass tell which links of the chapters lead to their own page.
  const pageStarts = [...document.querySelectorAll('.lire main [style*="break-before"]')]
  const countPagesBefore = (element: Element) =>
    pageStarts.filter(
      start => start === element || start.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING,
    ).length
  const areOnOnePage = (...elements: (Element | null)[]) =>
    pageStarts.length > 0 &&
    elements.every(each => each?.closest('.chapter')) &&
    countPagesBefore(elements[0]!) === countPagesBefore(elements[1]!)
  for (const link of document.querySelectorAll<HTMLElement>('.lire a[href^="#"]:not(.term, .source-call)')) {
    const id = link.getAttribute('href')!.slice(1)
    const pageNo = pages[id] ?? placeholder
    if (pageNo && !areOnOnePage(link, document.getElementById(id))) link.dataset.page = String(pageNo)
    else delete link.dataset.page
  }
  // A sheet without an anchor follows the previous one, or the cover.
  let sheetPageNo = 1
  for (const sheet of document.querySelectorAll('.summary-sheet')) {
    sheetPageNo = pages[sheet.id] ?? sheetPageNo + 1
    sheet.querySelector('.sheet-number')!.textContent = String(sheetPageNo)
  }

  // A counter style is the only way for a page's margin to hold a text that depends on the page.
  // The last head is repeated, for a part that goes on for several pages.
  const symbols = [...heads, ...Array<string>(20).fill(heads.at(-1) ?? '')].map(head => JSON.stringify(head))
  const style = document.getElementById('running-heads') ?? document.body.appendChild(document.createElement('style'))
  style.id = 'running-heads'
  style.textContent = `@counter-style running-head { system: fixed; symbols: ${symbols.join(' ')} }`
}

/**
 * The blocks of the printed chapters, without the breaks of an earlier pass. A block is consecutive elements that stay
 * on one page, so a paragraph is never split. `gap` is the space after it. Sizes are in px.
 */
export function measureBlocks() {
  const parts = [
    ...document.querySelectorAll<HTMLElement>(
      '.chapter > h2, .lire-slide > .anchor, .chapter .passage > :not(.paper-figure), .chapter .paper-row, .story-end',
    ),
  ].filter(part => (part.matches('.anchor') ? part.checkVisibility() : part.offsetHeight > 0))
  for (const { style } of parts) style.breakBefore = style.marginTop = ''

  // A section's last three lines would look stranded atop a page. They go there as a last resort, and one line never.
  const isShortEnd = (part: HTMLElement, maxLines: number) =>
    part.matches('.summary-text') &&
    !parts[parts.indexOf(part) + 1]?.matches('.passage *') &&
    part.offsetHeight < (maxLines + 0.5) * parseFloat(getComputedStyle(part).lineHeight)
  const isIntroducedList = (part: HTMLElement) => part.matches('.summary-text + .summary-text:has(> :is(ol, ul))')
  // The comparison has no caption but the sentence before it. The key and the end mark refer to what precedes them.
  const staysWithPrevious = (part: HTMLElement, i: number) =>
    getComputedStyle(parts[i - 1]).breakAfter === 'avoid' ||
    parts[i - 1].querySelector(':scope > h4') !== null ||
    isShortEnd(part, 1) ||
    isIntroducedList(part) ||
    part.matches('.comparison-figure, .paper-key, .story-end')
  const firsts = parts.filter((part, i) => i === 0 || !staysWithPrevious(part, i))
  return firsts.map((first, i) => {
    const next = firsts.at(i + 1)
    const { top } = first.getBoundingClientRect()
    const { bottom } = parts.at(next ? parts.indexOf(next) - 1 : -1)!.getBoundingClientRect()
    const gap = next ? next.getBoundingClientRect().top - bottom : 0
    return { first, height: bottom - top, gap, hasHeading: first.matches('h2, h3'), isShortEnd: isShortEnd(first, 3) }
  })
}

export function breakBefore(blocks: { first: HTMLElement }[], indexes: number[]): void {
  for (const index of indexes) blocks[index].first.style.breakBefore = 'page'
  // After a forced break, a margin would be kept.
  for (const index of [0, ...indexes]) blocks[index].first.style.marginTop = '0'
}
