/** Adapts a page's links to its PDF. Each function is sent to the browser on its own, so it uses no other. */

/** The cover names every attachment, and a sheet those that it links to. */
export function nameAttachments({ names, guideName }: { names: string[]; guideName: string }): void {
  const guideAnchors = [...document.querySelectorAll<HTMLElement>('[data-guide-anchor]')].map(
    ({ dataset }) => `#${dataset.guideAnchor}`,
  )
  const fileOf = ({ hash, pathname }: HTMLAnchorElement) =>
    guideAnchors.includes(hash) ? guideName : pathname.split('/').at(-1)
  for (const list of document.querySelectorAll('.attachments')) {
    const sheet = list.closest('.sheet')
    const linked = [...(sheet?.querySelectorAll('a') ?? [])].map(fileOf)
    const labels = names
      .filter(name => !sheet || linked.includes(encodeURI(name)))
      .map(name => (name === guideName ? `le guide de reprise (${name})` : name))
    if (labels.length === 0) continue
    list.textContent = `${labels.length > 1 ? 'Joints' : 'Joint'} au PDF\u00A0: ${labels.join(', ')}.`
  }
}

/**
 * A link to a part of the article leads to that part if it is printed, or else to the sheet that offers the same files,
 * or else to the published article. Without any of them, it becomes plain text.
 */
export function redirectArticleLinks(): void {
  const sheets = [...document.querySelectorAll('.sheet[id]')].filter(sheet => sheet.checkVisibility())
  const filesOf = (part?: Element | null) =>
    [...(part?.querySelectorAll<HTMLAnchorElement>('a[download]') ?? [])].map(({ href }) => href)
  const printedPartOf = (id: string): Element | undefined => {
    if (id === 'fiche') return sheets[0]
    const target = document.getElementById(id)
    if (target?.checkVisibility()) return target
    const files = filesOf(target?.closest('article'))
    return sheets.find(sheet => filesOf(sheet).some(file => files.includes(file)))
  }
  const articleUrl = document.querySelector<HTMLAnchorElement>('.article-link')?.href
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="#"], .sheet a[href*="/lire#"]')) {
    const part = printedPartOf(link.hash.slice(1))
    const isPublished = link.origin !== location.origin
    if (part) link.href = `#${part.id}`
    else if (articleUrl) link.href = articleUrl + link.hash
    else if (!isPublished) link.removeAttribute('href')
  }
}

export interface SiteUrls {
  /** Where the export serves the deck, with its final slash. */
  local: string
  /** The public URL, or an empty string. */
  published: string
}

/** A link to the export's own server would be dead in the PDF. One to a file leads to the published site, if any. */
export function redirectLocalLinks(site?: SiteUrls): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href]:not([href^="#"])')) {
    const url = URL.parse(link.getAttribute('href')!, location.href)
    if (url?.origin !== location.origin) continue
    const { href, pathname } = url
    const isPublishedFile = site?.published && href.startsWith(site.local) && /\.\w+$/.test(pathname)
    if (isPublishedFile) link.setAttribute('href', `${site.published}/${href.slice(site.local.length)}`)
    else link.removeAttribute('href')
  }
}
