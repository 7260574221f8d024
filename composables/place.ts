/**
 * Builds the deck's paths and URLs. The public URL comes from `DECK_URL` at build time, otherwise from `publicUrl` in
 * the headmatter of `slides.md`. Paths work in any copy of the deck, even without a public URL.
 */
import type { Frontmatter } from '../core/frontmatter.ts'
import { normalizePublicUrl } from '../core/public-address.ts'
import { SPEAKER_HOSTS } from '../core/site-pages.ts'
import { configs, pathPrefix } from './slidev.ts'

/** The part of a slide's route that names the slide. */
export interface SlideInfo {
  readonly no: number
  readonly meta: {
    readonly slide: {
      readonly title?: string
      readonly noteHTML?: string
      readonly frontmatter: Frontmatter
    }
  }
}

export const LAB_PATH = '/labo'
/** Fragment of the lab's URL that opens the first challenge (puzzle). */
export const CHALLENGES_FRAGMENT = 'defis'

export function plainTitle({ no, meta }: SlideInfo): string {
  return String(meta.slide.title ?? `Diapositive ${no}`).replace(/<\/?[a-z][^>]*>|[*`]/gi, '')
}

/** Speakers present from their own machine: with `npm start`, the development server or the single file. */
export function isPublished({ protocol, hostname }: Location): boolean {
  return import.meta.env.PROD && protocol !== 'file:' && !SPEAKER_HOSTS.includes(hostname)
}

/** Returns the deck's public URL without a trailing slash, or '' if none is configured. */
export function publicUrl(): string {
  const { publicUrl: configured = '' } = (configs.themeConfig ?? {}) as { publicUrl?: string }
  return normalizePublicUrl((import.meta.env.DECK_URL as string | undefined) || configured) ?? ''
}

/** Returns the public URL of a path, for printing and sharing, or '' if the deck has no public URL. */
export function publicHref(path: string): string {
  const base = publicUrl()
  return base && `${base}${pathPrefix.endsWith('#/') ? '/#' : ''}${path}`
}

/**
 * Returns a slide's `routeAlias`, or its number if it has none. Links and stored data use the alias so that they
 * survive a reordering of the slides.
 */
export function slideAlias({ no, meta }: SlideInfo): string {
  return meta.slide.frontmatter.routeAlias ?? String(no)
}

export function slidePath(alias: string, click: number): string {
  return `/${alias}${click > 0 ? `?clicks=${click}` : ''}`
}

export function hrefOf(path: string): string {
  return pathPrefix + path.slice(1)
}

/** Without a fragment, the lab shows « Tester mon architecture ». */
export const hrefOfLab = (fragment = ''): string => `${hrefOf(LAB_PATH)}#${fragment}`

/** The whole address of a part of the lab, to share: the public one, or else the current site's. */
export const labUrlOf = (fragment: string): string =>
  publicHref(`${LAB_PATH}#${fragment}`) || new URL(hrefOfLab(fragment), location.href).href
