/** PDF bookmarks, which the PDF specification calls the outline. */
import { PDFHexString, PDFName, PDFNumber, type PDFDocument } from 'pdf-lib'

/** Replaces the document's bookmarks with a flat list. Pages are counted from 0. */
export function setBookmarks(
  document: PDFDocument,
  entries: readonly { readonly title: string; readonly page: number }[],
): void {
  if (entries.length === 0) return
  const { context, catalog } = document
  const root = context.nextRef()
  const refs = entries.map(() => context.nextRef())
  entries.forEach(({ title, page }, i) => {
    const item = context.obj({ Parent: root, Dest: [document.getPage(page).ref, 'Fit'] })
    item.set(PDFName.of('Title'), PDFHexString.fromText(title))
    if (i > 0) item.set(PDFName.of('Prev'), refs[i - 1])
    if (i < refs.length - 1) item.set(PDFName.of('Next'), refs[i + 1])
    context.assign(refs[i], item)
  })
  context.assign(
    root,
    context.obj({ Type: 'Outlines', First: refs[0], Last: refs[refs.length - 1], Count: PDFNumber.of(refs.length) }),
  )
  catalog.set(PDFName.of('Outlines'), root)
}
