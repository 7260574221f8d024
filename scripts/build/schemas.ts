/**
 * `npm run schemas`: renders the Mermaid diagrams that have changed, as `npm run dev` and the build do, and deletes
 * the renderings that nothing uses.
 */
import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runCommand } from '../main.ts'
import { formatProblem, ROOT } from '../deck/deck.ts'
import { loadDiagram, readDiagramSource, RENDERED_FOLDER, renderingOf } from '../deck/drawings/diagrams.ts'
import { DRAWINGS_FOLDER } from '../deck/drawings/files.ts'
import { GUIDE_FILE, guideSource } from './recovery-guide.ts'
import { parseSummary, summarySource } from './summary.ts'
import { SUMMARY_FILE } from '../deck/source-lines.ts'

const filesOf = (folder: string) =>
  existsSync(join(ROOT, folder)) ? readdirSync(join(ROOT, folder)).map(name => `${folder}/${name}`) : []

/** The `.mmd` files, and the blocks of the summary sheet and of the recovery guide. */
export function diagramSources(): { file: string; source: string }[] {
  const files = filesOf(DRAWINGS_FOLDER).filter(file => file.endsWith('.mmd'))
  const blocks = Object.entries({ [SUMMARY_FILE]: summarySource(), [GUIDE_FILE]: guideSource() }).flatMap(
    ([file, text]) =>
      parseSummary(text)
        .flat()
        .flatMap(section => section.blocks)
        .flatMap(block => (block.kind === 'diagram' ? { file, source: block.source } : [])),
  )
  return [...files.map(file => ({ file, source: readDiagramSource(file) })), ...blocks]
}

async function main(): Promise<void> {
  const sources = diagramSources()
  for (const { file, source } of sources) {
    const { problems } = await loadDiagram(file, source)
    if (problems.length > 0) throw new Error(problems.map(formatProblem).join('\n'))
  }
  const used = sources.map(({ file, source }) => renderingOf(source, file).path)
  for (const path of filesOf(RENDERED_FOLDER).map(file => join(ROOT, file))) if (!used.includes(path)) rmSync(path)
  console.log('Every schema is up to date.')
}

if (import.meta.main) await runCommand('schemas', main)
