/** Tells `composables/base-addresses.ts` about the files whose address does not follow from the base. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { lookup } from 'mrmime'
import { FILE_TABLE_ID, fileKeyOf } from '../../../../core/file-links.ts'
import { listOf } from '../../../deck/file-lists.ts'
import { SINGLE_FILE_ENV } from '../../single-file.ts'
import type { Site } from './addresses.ts'
import { publishedOf, type Decision } from './rule.ts'

/** A file's key, and the address to use instead. */
type Entry = [key: string, address: string]

export function withFileTable(html: string, files: readonly Decision[], site: Site): string {
  const entries = process.env[SINGLE_FILE_ENV] ? embeddedCopies(files, site) : ambiguousAddresses(files, site)
  if (entries.length === 0) return html
  const table = `<script type="application/json" id="${FILE_TABLE_ID}">${JSON.stringify(entries)}</script>`
  return html.replace('</head>', end => table + end)
}

/** The single HTML file has a copy of what its pages load. */
function embeddedCopies(files: readonly Decision[], { lists, root }: Site): Entry[] {
  function isLoaded({ file, isPublished, mentions }: Decision): boolean {
    if (!isPublished) return false
    if (listOf(file, lists) === 'publish') return true
    // The style sheets and the slides' images have their own copies.
    return mentions.some(({ role, id }) => role !== 'link' && !id?.endsWith('.css'))
  }
  const copyOf = (file: string) => `data:${lookup(file) ?? ''};base64,${readFileSync(join(root, file), 'base64')}`
  return files.filter(isLoaded).map(({ file }) => [keyOf(file), copyOf(file)])
}

/** If a folder has the name of the base, `/photos/1.png` only seems to have the base `/photos/` already. */
function ambiguousAddresses(files: readonly Decision[], { base }: Site): Entry[] {
  if (base === '/') return []
  const keys = publishedOf(files).map(keyOf)
  return keys.filter(key => `/${key}`.startsWith(base)).map(key => [key, base + key])
}

const keyOf = (file: string) => fileKeyOf(file.replace('public/', ''))
