/**
 * Gives the site's base to an address that starts with `/`, or to a file's relative one, when an element receives it.
 * Only there is every address known, whether it was written, computed, passed to a component or inserted as HTML.
 */
import { ADDRESS_ATTRIBUTES, ADDRESS_IN_SRCSET, FILE_TABLE_ID, fileHrefOf, fileKeyOf } from '../core/file-links.ts'

const ATTRIBUTE_IN_HTML = new RegExp(
  String.raw`(?<=<[a-z][^<>]*\s(${ADDRESS_ATTRIBUTES.join('|')})=(["'])).*?(?=\2)`,
  'gi',
)
const ADDRESS_IN_STYLE = /(?<=url\(["']?)[^"')]+/g

/** Call it before anything is mounted. */
export function addBaseToAddresses(base: string): void {
  const table = JSON.parse(document.getElementById(FILE_TABLE_ID)?.textContent ?? '[]') as [string, string][]
  const files = new Map(table)

  function withBase(address: string): string {
    const file = files.size > 0 && files.get(fileKeyOf(address))
    if (file) return file + (/#.*/.exec(address)?.[0] ?? '')
    if (address.startsWith(base)) return address
    if (/^\/(?!\/)/.test(address)) return base + address.slice(1)
    // A host serves each page as a folder, in which the browser would look for the file.
    return fileHrefOf(address, base) ?? address
  }

  function valueWithBase<Value>(name: string, value: Value): Value | string {
    // Vue gives its HTML as a `TrustedHTML`, where the browser has that type.
    if (name === 'innerHTML' && value)
      return String(value).replaceAll(ATTRIBUTE_IN_HTML, (text, key: string) => valueWithBase(key, text))
    if (typeof value !== 'string') return value
    if (name === 'srcset') return value.replaceAll(ADDRESS_IN_SRCSET, withBase)
    return ADDRESS_ATTRIBUTES.includes(name) ? withBase(value) : value
  }

  // An observer would be too late for these: the browser would already have requested the wrong address.
  const media = [HTMLImageElement, HTMLSourceElement, HTMLMediaElement, HTMLVideoElement, HTMLTrackElement]
  const others = [HTMLAnchorElement, HTMLAreaElement, HTMLLinkElement, HTMLScriptElement, HTMLInputElement]
  for (const { prototype } of [Element, HTMLIFrameElement, HTMLEmbedElement, HTMLObjectElement, ...media, ...others])
    for (const name of [...ADDRESS_ATTRIBUTES, 'innerHTML']) {
      const { set: setAsIs } = Object.getOwnPropertyDescriptor(prototype, name) ?? {}
      if (!setAsIs) continue
      Object.defineProperty(prototype, name, {
        set(value: unknown) {
          setAsIs.call(this, valueWithBase(name, value))
        },
      })
    }
  const { setAttribute, setAttributeNS } = Element.prototype
  Element.prototype.setAttribute = function (name, value) {
    setAttribute.call(this, name, valueWithBase(name, value))
  }
  Element.prototype.setAttributeNS = function (namespace, name, value) {
    setAttributeNS.call(this, namespace, name, valueWithBase(name, value))
  }

  // The development server's own routes have no base.
  const fetchAsIs = fetch
  if (import.meta.env.PROD) window.fetch = (input, options) => fetchAsIs(valueWithBase('src', input), options)
  watchStyles(withBase)
}

/** A style has no setter to replace, but its images are only requested when the page is next drawn. */
function watchStyles(withBase: (address: string) => string): void {
  const selector = '[style*="url("]'
  new MutationObserver(records => {
    const changed = records.flatMap(({ type, target, addedNodes }) =>
      type === 'attributes' ? target : [...addedNodes],
    )
    for (const element of changed.filter(node => node instanceof HTMLElement))
      for (const each of [element, ...element.querySelectorAll(selector)].filter(each => each.matches(selector))) {
        const style = each.getAttribute('style')!
        const based = style.replaceAll(ADDRESS_IN_STYLE, withBase)
        if (based !== style) each.setAttribute('style', based)
      }
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['style'] })
}
