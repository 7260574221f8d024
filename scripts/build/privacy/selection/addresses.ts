/** Turns an address, as a page writes it, into the paths of the files that it may mean. */
import { posix } from 'node:path'
import { unescape as decodePercent } from 'node:querystring'
import type { Lists } from '../../../deck/file-lists.ts'
import type { ClaimFinder } from '../../../deck/private-text.ts'
import type { Mention } from './mentions.ts'

export interface Site {
  root: string
  /** With its final slash. */
  base: string
  /** The public URL, or an empty string. */
  url: string
  lists: Lists
  /** What the withheld slides and the private cues write. Empty in the speakers' build, which has them all. */
  privateText: string
  /** Tells the names that withheld slides may compute. Undefined in the speakers' build. */
  claimOf?: ClaimFinder
}

const SCHEME = /^(?:https?:)?\/\//i

export const isFullAddress = (address: string): boolean => SCHEME.test(address)

/** A bare `%` would corrupt the decoder's accents. */
export const decoded = (text: string): string =>
  text.replaceAll(/(?:%[\da-f]{2})+/gi, run => decodePercent(run)).normalize()

/** Without its query and fragment. */
export const pathOf = (address: string): string => decoded(address.trim().replace(/[?#].*/s, ''))

/**
 * The files that a mention may mean, from the site's root, the likeliest first.
 *
 * @param folder that of the published file which has it
 */
export function pathsOf({ role, text }: Mention, site: Site, folder = '.'): string[] {
  const address = pathOf(text ?? '').replace(SCHEME, '//')
  if (address === '') return []
  const paths = address.startsWith('/') ? pathsOfAbsolute(address, site) : pathsOfRelative(address, folder)
  return paths.flatMap(path => {
    if (path.endsWith('/')) return `${path}index.html`
    // A host serves `/demo` too, but a mere word must not publish that page.
    return role === 'value' ? path : [path, `${path}.html`, `${path}/index.html`]
  })
}

/** The reverse of `pathsOf`, for a file given from the project's folder. A component may get only its path's end. */
export function spellingsOf(
  file: string,
  { base, url }: Pick<Site, 'base' | 'url'> = { base: '/', url: '' },
): string[] {
  const path = file.replace(/^public\//, '')
  const starts = ['/', base, '/public/', ...(url ? [`${url}/`] : [])]
  return [...endingsOf(file), ...new Set(starts.map(start => start + path))]
}

/** `a/b/c.png`, `b/c.png` and `c.png`. */
export const endingsOf = (file: string): string[] =>
  file.split('/').map((_, index, parts) => parts.slice(index).join('/'))

function pathsOfAbsolute(address: string, { base, url }: Site): string[] {
  const siteAddresses = url ? [`${pathOf(url).replace(SCHEME, '//')}/`] : []
  const starts = address.startsWith('//') ? siteAddresses : ['/', base, '/public/']
  return starts
    .filter(start => address.toLowerCase().startsWith(start.toLowerCase()))
    .map(start => address.slice(start.length))
}

function pathsOfRelative(address: string, folder: string): string[] {
  // A script's paths start from its page, which is beside it or just above.
  const [beside, above] = [posix.join(folder, address), posix.join(folder, '..', address)]
  const fromRoot = address.replace(/^(?:\.\.?\/)*(?:public\/)?/, '')
  return [beside, above, fromRoot]
}
