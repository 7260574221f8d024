/** Links to the files of `public/`, which the router does not serve. */
import { SITE_PAGES } from './site-pages.ts'

/** Another site, a `mailto:`, or a place in the same page. */
const NOT_A_PATH = /^\s*(?:[a-z][a-z\d+.-]*:|\/\/|[?#])/i
/** What may precede a path within `public/`: `/`, `./`, `../public/`, or nothing. */
const START = /^(?:\.{0,2}\/)?(?:\.\.\/)*(?:public\/)?/
/** With an extension, as `docs/plan.pdf#page=2`, or with a final slash, as `demo/`. */
const FILE_PATH = /^[^?#]*(?:\.\w+|[^?#./]\/)(?:[?#].*)?$/
/** A page of the site, or a slide by its number, written as a folder. */
const ROUTE = new RegExp(String.raw`^(?:\d+|${Object.keys(SITE_PAGES).join('|')})/(?:[?#]|$)`)

/**
 * The address of the file that a link names; undefined for a slide, a page or another site.
 *
 * @param base the site's path, with its final slash. The link may already start with it.
 */
export function fileHrefOf(target: string, base: string): string | undefined {
  if (NOT_A_PATH.test(target)) return undefined
  const path = target.replace(START, '')
  if (!FILE_PATH.test(path) || ROUTE.test(path)) return undefined
  return base.length > 1 && target.startsWith(base) ? target : base + path
}

/** A new tab leaves the talk in place. The single HTML file, whose base is relative, has its own copies to download. */
export const fileLinkAttributes = (base: string) => ({
  target: '_blank',
  ...(!base.startsWith('/') && { download: '' }),
})

/** The attributes whose value a browser requests. */
export const ADDRESS_ATTRIBUTES = ['src', 'srcset', 'poster', 'href', 'xlink:href', 'data']
export const ADDRESS_IN_SRCSET = /(?<=^\s*|,\s+|\s[\d.]+[xw],)\S+?(?=,?(?:\s|$))/g

/** The element in which a build lists, as JSON pairs, the files whose address does not follow from the base. */
export const FILE_TABLE_ID = 'deck-files'

/** A file's key in that table, whether or not its address is percent-encoded. */
export const fileKeyOf = (address: string): string =>
  encodeURI(address.replaceAll(/^\.?\/|[?#].*/g, '').normalize()).replaceAll('%25', '%')
