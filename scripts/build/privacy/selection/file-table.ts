/** Tells `composables/base-addresses.ts` about the files whose address does not follow from the base. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { lookup } from 'mrmime'
import { FILE_TABLE_ID, fileKeyOf } from '../../../../core/file-links.ts'
import { listOf } from '../../../deck/file-lists.ts'
import { SINGLE_FILE_ENV } from '../../single-file.ts'
import type { Decision, Site } from './rule.ts'

/**
 * The single HTML file has a copy of what its pages load. A site lists nothing, unless a folder has the name of its
 * base: `/photos/1.png` then only seems to have the base `/photos/` already.
 */
export function withFileTable(html: string, files: readonly Decision[], { base, lists, root }: Site): string {
  const entries = files.flatMap(({ file, isPublished, mentions }) => {
    const key = fileKeyOf(file.replace('public/', ''))
    if (!process.env[SINGLE_FILE_ENV])
      return isPublished && base !== '/' && `/${key}`.startsWith(base) ? [[key, base + key]] : []
    // The style sheets and the slides' images have their own copies.
    const isLoaded =
      listOf(file, lists) === 'publish' || mentions.some(({ role, id }) => role !== 'link' && !id?.endsWith('.css'))
    return isLoaded ? [[key, `data:${lookup(file) ?? ''};base64,${readFileSync(join(root, file), 'base64')}`]] : []
  })
  const table = `<script type="application/json" id="${FILE_TABLE_ID}">${JSON.stringify(entries)}</script>`
  return entries.length > 0 ? html.replace('</head>', end => table + end) : html
}
