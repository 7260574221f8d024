/** Asks the server whether it still serves this page's files. */

/** Between two attempts to reach the server. */
export const RETRY_DELAY_MS = 2000
/** A Wi-Fi that drops packets gives no error. */
const REQUEST_TIMEOUT_MS = 20_000

/** Its name changes with each build. Empty in the single file and on the development server. */
export const entryScript = (): string =>
  document.querySelector('script[type="module"][src*="assets/"]')?.getAttribute('src') ?? ''

/** @param file relative to the site's base, or a whole address */
export const urlOf = (file: string): string => new URL(file, new URL('..', new URL(entryScript(), location.href))).href

/** Null if the file cannot be had. A host or a Wi-Fi portal may answer with a page instead. */
export async function download(url: string): Promise<Blob | null> {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    const body = await response.blob()
    return response.ok && !body.type.startsWith('text/html') ? body : null
  } catch {
    return null
  }
}

/** `replaced`: the site was published again, so this page's scripts are gone. */
export async function probeSite(): Promise<'unreachable' | 'replaced' | 'unchanged'> {
  // The status does not matter: a static host serves some routes as its 404 page.
  const html = await fetch(location.href, { cache: 'reload', signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    .then(response => response.text())
    .catch(() => '')
  const entry = entryScript()
  if (html.includes(entry)) return 'unchanged'
  // The page of a proxy or of a Wi-Fi portal has no script in the site's folder.
  return html.includes(`src="${entry.slice(0, entry.lastIndexOf('/') + 1)}`) ? 'replaced' : 'unreachable'
}
