/** Tells the files, drawings and scenarios that come with the project from the speakers' own. */
import { join, parse } from 'node:path'
import { isPublic } from '../../../deck/audience.ts'
import { isHostFile, isStrayFile } from '../../../deck/files.ts'
import { readText } from '../../../deck/read-text.ts'
import { isReleasedDrawing, isReleasedName } from '../../../deck/scenarios/published.ts'
import { isSettingsFile, SHIPPED_SETTINGS } from '../../downloads.ts'

/** The site's own pages offer these, whatever the slides. */
const SITE_FILES = ['favicon.svg', 'apercu.png', 'reprise.sh', ...SHIPPED_SETTINGS]

/** Of a drawing or a scenario. */
export const nameOf = (file: string): string => parse(file).name.normalize()

/** @param file relative to `public/` */
export function isKeptUnasked(file: string): boolean {
  if (isStrayFile(file)) return false
  if (SITE_FILES.includes(file) || isHostFile(file)) return true
  // The speakers' build has every other file, except unknown settings, which its PDFs would carry.
  return !isPublic() && !isSettingsFile(file)
}

export function hasShippedName(file: string): boolean {
  if (file.startsWith('public/')) return SITE_FILES.includes(file.replace('public/', ''))
  return isReleasedName(file.startsWith('scenarios/') ? nameOf(file) : file)
}

/** A drawing whose words have changed is the speakers'. */
export const isShipped = (file: string, root: string): boolean =>
  file.startsWith('drawings/') ? isReleasedDrawing(file, readText(join(root, file))) : hasShippedName(file)
