/** Says why an image that a browser could not load is not on the site. */
import { existsSync } from 'node:fs'
import { join, posix } from 'node:path'
import process from 'node:process'
import { uniqBy } from 'es-toolkit'
import { ROOT, type Problem, type SourceSlide } from '../../deck/deck.ts'
import { listFiles } from '../../deck/files.ts'
import { DESTINATION_ENV } from '../../deck/modules/constants.ts'
import { plainTitle } from '../../deck/plain-text.ts'
import { placeOf } from '../../deck/source-lines.ts'
import type { BrokenImage } from '../export/sheets.ts'
import type { BuildReport } from '../privacy/build-report.ts'
import { pathOf } from '../privacy/selection/addresses.ts'
import { adviceFor, describeMissing, staysIn } from '../privacy/selection/check-addresses.ts'

/** With a final slash, as a host serves a slide: a relative address fails here as it would there. */
export const PRINT_FOLDER = 'print/'

interface BuiltSite {
  folder: string
  /** Where it is being served, with its base. */
  url: string
  slides: readonly SourceSlide[]
  report: BuildReport
}

/** An image of another site, or one that the site has but a browser cannot read, is not missing. */
export function checkBrokenImages(images: readonly BrokenImage[], site: BuiltSite, root = ROOT): Problem[] {
  const { folder, url, slides, report } = site
  const destination = process.env[DESTINATION_ENV] ?? folder
  const isServed = (path: string) => existsSync(join(folder, path)) || staysIn(destination, path)

  function adviceOf(path: string): string {
    const file = `public/${path}`
    const isAmong = (files: readonly string[]) => files.some(each => each.normalize() === file)
    if (isAmong(report.privateFiles))
      return `seuls une diapositive écartée ou un passage [privé] le nomment. S’il peut être publié, ajoutez ${file} à « publish »`
    if (isAmong(report.leftOutFiles))
      return `s’il peut être publié, listez ${file} sous « publish », et pas sous « withhold »`
    return adviceFor(path, listFiles(join(root, 'public'), { followLinks: true }))
  }

  const local = images.filter(image => image.url.startsWith(url))
  // A logo is on every slide: name only the first.
  return uniqBy(local, image => image.url).flatMap(({ url: address, slide: no = 1 }) => {
    const requested = pathOf(address.slice(url.length))
    if (isServed(requested)) return []
    const isRelative = requested.startsWith(PRINT_FOLDER)
    const path = isRelative ? requested.slice(PRINT_FOLDER.length) : requested
    const slide = slides[no - 1]
    // Its number is not the one that the speakers see, if a slide before it is withheld.
    const page = `la diapositive « ${plainTitle(slide.title, no)} »`
    const message = isServed(path)
      ? `${page} ne trouvera pas « ${path} » sur le site : écrivez « /${path} »`
      : describeMissing(path, adviceOf(path), page)
    return { ...placeOf(slide, slide.raw.indexOf(posix.basename(path))), message }
  })
}
