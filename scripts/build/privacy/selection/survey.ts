/** What a build knows of its published pages, and where to report a problem with one of their mentions. */
import { existsSync } from 'node:fs'
import { posix } from 'node:path'
import type { Problem, SourceSlide } from '../../../deck/deck.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { placeOf, PUBLISHED_DOCUMENTS, readSource, type Source } from '../../../deck/source-lines.ts'
import { pathOf, type Site } from './addresses.ts'
import { slideIndicesOf, type Module } from './graph.ts'
import type { Mention } from './mentions.ts'

export interface Survey extends Site {
  slides: SourceSlide[]
  modules: Module[]
  mentions: Mention[]
}

/** In the first slide that leads to the mention, or else in the file that has it. */
export function problemAt({ id = '', text }: Mention, message: string, { root, slides, modules }: Survey): Problem {
  const sought = posix.basename(pathOf(text ?? ''))
  const [slideIndex] = slideIndicesOf(id, modules)
  const ownFiles = existsSync(id) ? [fileOf(id, root)] : []
  const documents = [...ownFiles, ...PUBLISHED_DOCUMENTS].map(file => readSource(root, file))
  const source: Source | undefined =
    slides[slideIndex] ?? [...documents, ...slides].find(({ raw }) => raw.includes(sought))
  const place = source ? placeOf(source, source.raw.indexOf(sought)) : placeOf(slides[0], 0)
  return { ...place, message }
}
