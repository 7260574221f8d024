/** Reads and writes the files of the deck that Slidev has loaded. Synchronous, so that two saves cannot interleave. */
import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { SlideInfo, SlidePatch, SlidevData } from '@slidev/types'
import type { SlideSource } from '../../../core/notes/slide-source.ts'
import { withDraggedPositions } from './drag.ts'
import { parseSlides, patchSlide, RefusedEdit } from './slide-text.ts'

export type LoadedDeck = Pick<SlidevData, 'slides' | 'markdownFiles'>

/** `revision` is that of the text that the editor shows. Slidev's own requests have none. */
export type Edit = SlidePatch & { revision?: string }

const RELOAD_TIMEOUT_MS = 20_000
const POLL_INTERVAL_MS = 50

const CHANGED_ON_DISK = 'son fichier a changé entre-temps. Copiez votre texte, puis rechargez la page.'

/** The slide as it is now on disk. */
export function readSource({ source }: SlideInfo): SlideSource {
  const slide = parseSlides(readFileSync(source.filepath, 'utf8'))[source.index]
  if (!slide) throw new RefusedEdit(CHANGED_ON_DISK)
  return {
    revision: createHash('sha256').update(`${source.filepath}\n${source.index}\n${slide.raw}`).digest('hex'),
    frontmatterRaw: slide.frontmatterRaw?.trim() ?? '',
    content: slide.content,
    note: slide.note ?? '',
  }
}

/** Whether Slidev has read the current version of this file. */
function isLoaded(deck: LoadedDeck, path: string): boolean {
  return new TextDecoder().decode(readFileSync(path)) === deck.markdownFiles[path].raw
}

/** Waits for Slidev to read the files that have just been saved. */
export async function whenLoaded(deck: LoadedDeck): Promise<void> {
  const deadline = Date.now() + RELOAD_TIMEOUT_MS
  while (!Object.keys(deck.markdownFiles).every(path => isLoaded(deck, path))) {
    if (Date.now() > deadline) throw new RefusedEdit(CHANGED_ON_DISK)
    await setTimeout(POLL_INTERVAL_MS)
  }
}

/**
 * Saves an edit of one slide. Slidev then reloads the file as it does after any other change.
 *
 * @throws RefusedEdit, and leaves the file alone
 */
export function saveEdit(deck: LoadedDeck, slide: SlideInfo, edit: Edit): void {
  const { filepath, index } = slide.source
  const current = readSource(slide)
  const bytes = readFileSync(filepath)
  if (!isUtf8(bytes)) throw new RefusedEdit(`enregistrez d’abord ${basename(filepath)} en UTF-8.`)

  // Only a drag sets `skipHmr`.
  const content =
    edit.skipHmr && edit.content ? withDraggedPositions(current.content, slide.content, edit.content) : edit.content
  const file = bytes.toString()
  const patched = patchSlide(file, index, { ...edit, content })
  // An editor repeats a save that got no answer, with the revision that it had before.
  if (patched === file) return
  if (edit.revision === undefined ? !isLoaded(deck, filepath) : edit.revision !== current.revision)
    throw new RefusedEdit(CHANGED_ON_DISK)
  writeFileSync(filepath, patched)
}
