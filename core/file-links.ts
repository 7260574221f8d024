/** Links to the files of `public/`, which the router does not serve. */
import { SITE_PAGES } from './site-pages.ts'

/** `/notes.txt`, `./docs/plan.pdf#page=2`, `../public/a.txt` or `/demo/`. The group is the path within `public/`. */
const FILE_LINK = /^(?:\.{0,2}\/)(?!\/)(?:\.\.\/)*(?:public\/)?([^?#]*(?:\.\w+|[^?#./]\/)(?:[?#].*)?)$/
/** A page of the site, or a slide by its number, written as a folder. */
const ROUTE = new RegExp(String.raw`^(?:\d+|${Object.keys(SITE_PAGES).join('|')})/(?:[?#]|$)`)

/**
 * The address of the file that a link names; undefined for a slide, a page or another site.
 *
 * @param base the site's path, with its final slash. The link may already start with it.
 */
export function fileHrefOf(target: string, base: string): string | undefined {
  const path = FILE_LINK.exec(target)?.[1]
  if (path === undefined || ROUTE.test(path)) return undefined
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
