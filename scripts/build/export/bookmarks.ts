/** PDF bookmarks, which the PDF specification calls the outline. */
import { PDFHexString, PDFName, type PDFDocument, type PDFRef } from 'pdf-lib'

export interface Bookmark {
  title: string
  /** From 0. */
  page: number
  children?: Bookmark[]
}

/** Replaces the document's bookmarks. */
export function setBookmarks(document: PDFDocument, bookmarks: readonly Bookmark[]): void {
  if (bookmarks.length === 0) return
  const { context, catalog } = document
  const root = context.nextRef()
  context.assign(root, context.obj({ Type: 'Outlines', ...addItems(document, bookmarks, root) }))
  catalog.set(PDFName.of('Outlines'), root)
}

/** Returns the entries by which `parent` refers to the items. */
function addItems(
  document: PDFDocument,
  bookmarks: readonly Bookmark[],
  parent: PDFRef,
): { First: PDFRef; Last: PDFRef; Count: number } {
  const { context } = document
  const refs = bookmarks.map(() => context.nextRef())
  let count = bookmarks.length
  for (const [i, { title, page, children = [] }] of bookmarks.entries()) {
    const descendants = children.length > 0 ? addItems(document, children, refs[i]) : undefined
    count += descendants?.Count ?? 0
    const item = { Title: PDFHexString.fromText(title), Dest: [document.getPage(page).ref, 'Fit'], ...descendants }
    context.assign(refs[i], context.obj({ ...item, Parent: parent, Prev: refs[i - 1], Next: refs[i + 1] }))
  }
  return { First: refs[0], Last: refs[refs.length - 1], Count: count }
}
