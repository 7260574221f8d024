/** Finds the addresses of the published pages that lead to a file which the site lacks. */
import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import process from 'node:process'
import { normalizePath } from 'vite'
import { fileHrefOf } from '../../../../core/file-links.ts'
import { PUBLISHED_PDFS, SITE_PAGES } from '../../../../core/site-pages.ts'
import { nearestName } from '../../../../sim/kernel/nearest-name.ts'
import type { Problem } from '../../../deck/deck.ts'
import { restAfter } from '../../../deck/file-lists.ts'
import { IMAGE_PATH } from '../../../deck/image-references.ts'
import { DESTINATION_ENV, PDFS_ENV } from '../../../deck/modules/constants.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { aliasesBySlide } from '../../../deck/reading/links.ts'
import { findImage } from '../../../editorial/images.ts'
import { findRecorded } from '../../out-folder.ts'
import { pathOf, pathsOf } from './addresses.ts'
import { findGlobbed } from './globs.ts'
import type { Mention } from './mentions.ts'
import { problemAt, type Survey } from './survey.ts'

const PDFS: string[] = PUBLISHED_PDFS.map(({ file }) => file)
const PATH_WITH_EXTENSION = /^\/(?!\/).*\.[a-z][a-z\d]*$/i

/**
 * @param built the files of the site so far. Unlike macOS, a host minds their case
 * @param files those of `public/`
 */
export function checkAddresses(built: readonly string[], files: readonly string[], survey: Survey): Problem[] {
  const destination = process.env[DESTINATION_ENV]
  if (!destination) return []
  const served = new Set([...built, ...laterFilesOf(survey), ...bundledFilesOf(survey)].map(file => file.normalize()))
  const isServed = (path: string) => served.has(path) || staysIn(destination, path)
  const needed = survey.mentions.map(fromSiteRoot).filter(mention => needsFile(mention, files))
  const missing = needed.filter(mention => !pathsOf(mention, survey).some(isServed))
  const problems = missing.map(mention => {
    const path = pathsOf({ ...mention, role: 'value' }, survey).at(-1)!
    return problemAt(mention, describeMissing(path, adviceFor(path, files)), survey)
  })
  return [...problems, ...checkImageProps(built, survey)]
}

/** Whether the site's folder holds this file of the speakers', which a build leaves there. */
export const staysIn = (destination: string, path: string): boolean =>
  existsSync(join(destination, path)) && findRecorded(destination, [path]).length === 0

export const describeMissing = (path: string, advice: string, page = 'cette page'): string =>
  `${page} a besoin du fichier « /${path} », que le site n’a pas : ${advice}`

/** @param files those of `public/` */
export function adviceFor(path: string, files: readonly string[]): string {
  if (PDFS.includes(path)) return 'construisez avec --with-pdfs, ou retirez ce lien'
  const nearest = nearestName(path, files)
  const hint = nearest ? `, où le nom le plus proche est « /${nearest} »` : ''
  return `copiez-le dans public/${hint}. S’il est sur un autre site, écrivez son adresse complète`
}

/** A slide may show any image of the project. One that it gives to a component must be on the site. */
function checkImageProps(built: readonly string[], survey: Survey): Problem[] {
  const { mentions, root } = survey
  const props = mentions.filter(({ isProp, text }) => isProp && IMAGE_PATH.test(pathOf(text ?? '')))
  if (props.length === 0) return []
  // A component may look the path up in its own glob.
  const globbed = findGlobbed(survey).map(({ file }) => file)
  const onSite = new Set(built.map(file => file.normalize()))
  return props.flatMap(mention => {
    const image = findImage(pathOf(mention.text!), mention.id!, root)
    if (!image || pathsOf(mention, survey).some(path => onSite.has(path))) return []
    const file = fileOf(normalizePath(image), root)
    if (file.startsWith('public/') || globbed.includes(file)) return []
    const message = `cette page a besoin du fichier ${file}, que le site n’a pas : copiez-le dans public/, puis écrivez « /${basename(file)} »`
    return problemAt(mention, message, survey)
  })
}

/** A page gives the site's base to a link such as `docs/plan.pdf`. */
function fromSiteRoot(mention: Mention): Mention {
  const { role, text } = mention
  if (role !== 'link' || text === null || text.startsWith('/')) return mention
  return { ...mention, text: fileHrefOf(text, '/') ?? text }
}

function needsFile({ role, text }: Mention, files: readonly string[]): boolean {
  const path = pathOf(text ?? '')
  const isFolder = path.length > 1 && path.endsWith('/') && files.some(file => `/${file}`.startsWith(path))
  // Any other address leads to a slide or to a page.
  if (!isFolder && !PATH_WITH_EXTENSION.test(path)) return false
  if (role !== 'value') return true
  // A mere value is needed only if it names a file, perhaps in another case.
  return files.some(file => restAfter(path, `public/${file}`) === '')
}

/** Those that the build adds after the bundle. */
function laterFilesOf({ slides }: Survey): string[] {
  const routes = [...Object.keys(SITE_PAGES), ...aliasesBySlide(slides).flat()]
  return [...routes.map(route => `${route}/index.html`), '404.html', ...(process.env[PDFS_ENV] ? PDFS : [])]
}

/** Vue bundles a component's `<img src="/pages/a.png">`. */
const bundledFilesOf = ({ modules, root }: Survey) => modules.map(({ id }) => fileOf(id, root))
