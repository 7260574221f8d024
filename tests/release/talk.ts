/** Records the files that speakers edit, and the slides, notes and drawings that a release makes of them. */
import { execFileSync } from 'node:child_process'
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readDeck, ROOT, type SourceSlide } from '../../scripts/build/deck.ts'
import { compileDrawing } from '../../scripts/build/drawings/compile.ts'
import { contentOf } from '../support/released/drawing-content.ts'
import { formatArchive } from '../support/text-archive.ts'
import { formatJson, readPreviousCases, type Files } from './files.ts'

const TALK_PATHS = [
  'slides.md',
  'pages',
  'scenarios',
  'drawings',
  'public/reglages',
  'docs/fiche.md',
  'docs/reprise.md',
]

const aliasOf = ({ frontmatter }: SourceSlide) => frontmatter.routeAlias

export async function recordTalk(): Promise<Files> {
  const paths = execFileSync('git', ['ls-files', '-z', ...TALK_PATHS], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean)
  const cuts = []
  for (const { minutes } of readPreviousCases<{ minutes: number }>('cuts')) cuts.push(await shorterVersion(minutes))
  return {
    'deck.txtar': formatArchive(Object.fromEntries(paths.map(path => [path, readFileSync(path, 'utf8')]))),
    'aliases.json': formatJson((await readDeck(ROOT)).slides.map(aliasOf)),
    'cuts.json': formatJson(cuts),
    'solo.json': formatJson(await soloNotes()),
    'drawings.json': formatJson(globSync('*.yaml', { cwd: 'drawings' }).sort().map(describeDrawing)),
  }
}

async function shorterVersion(minutes: number) {
  const { slides } = await readDeck(ROOT, minutes)
  const conditional = slides.filter(({ raw }) => /\[(?:si|sans) /.test(raw))
  const notes = Object.fromEntries(conditional.map(slide => [aliasOf(slide), slide.note]))
  return { minutes, aliases: slides.map(aliasOf), notes }
}

async function soloNotes() {
  const root = mkdtempSync(join(tmpdir(), 'deck-solo-'))
  try {
    for (const path of TALK_PATHS) cpSync(path, join(root, path), { recursive: true })
    writeFileSync(
      join(root, 'slides.md'),
      readFileSync('slides.md', 'utf8').replace('speakers: ""', 'speakers: Camille'),
    )
    const { slides } = await readDeck(root)
    return slides
      .filter(({ raw }) => /\[(?:si|sans) solo/.test(raw))
      .map(slide => ({ alias: aliasOf(slide), note: slide.note }))
  } finally {
    rmSync(root, { recursive: true })
  }
}

function describeDrawing(file: string) {
  const { picture } = compileDrawing(readFileSync(join('drawings', file), 'utf8'), file)
  if (!picture) throw new Error(`drawings/${file} is invalid: run “npm run outline”.`)
  return { file, ...contentOf(picture) }
}
