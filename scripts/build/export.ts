/**
 * `npm run export`: writes the deck in the formats of `--format`: what can be handed out to `exports/`, and the
 * speakers' own files to `private/`. Each format succeeds or fails on its own.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { groupBy, partition } from 'es-toolkit'
import { ParseSpeeds, PDFDocument } from 'pdf-lib'
import { withBuiltDeck } from './build.ts'
import { selectedCut } from '../deck/cut.ts'
import { readDeck, ROOT } from '../deck/deck.ts'
import { isExported } from '../deck/export-key.ts'
import { recoveryFiles } from './downloads.ts'
import { GUIDE_FILE, hasGuide } from './recovery-guide.ts'
import { exitWithNpm } from '../exit-with-npm.ts'
import { renderDocument, verifySingleFile, type DocumentFormat, type RenderCache } from './export/documents.ts'
import { describeFailures } from './export/failures.ts'
import { takeSlideWarnings } from './export/slide-warnings.ts'
import { EXPORT_OPTIONS } from '../deck/command-help.ts'
import { runCommand } from '../main.ts'
import { checkDeck } from './check-deck.ts'
import { startBuild } from '../deck/once-per-build.ts'
import { applyDeckOptions, hasFlag } from '../deck/options.ts'
import { findRecorded, replaceFiles } from './out-folder.ts'
import { isPublic, selectAudience } from '../deck/audience.ts'
import { refuseUnpublishable } from './privacy/refusals.ts'
import { emptyReport, type BuildReport } from './privacy/build-report.ts'
import { closingLines } from './privacy/closing-lines.ts'

type Format = DocumentFormat | 'html'

const SUFFIXES: Record<Format, string> = {
  'html': '.html',
  'pdf': '.pdf',
  'handout': '-livret.pdf',
  'summary': '-fiche.pdf',
  'recovery': '-reprise.pdf',
  'timing': '-minutage.pdf',
  'script': '-script.pdf',
  'pdf-per-slide': '-diapositives.pdf',
  'pptx': '.pptx',
}

const DEFAULT_FORMATS = 'html,pdf,pdf-per-slide,handout,summary,timing,script'

/** They can do without the appendix. The first is what a conference asks for. */
const SLIDE_FORMATS: Format[] = ['pdf-per-slide', 'pdf', 'pptx']

/** They have the private cues, or the slides that are not handed out. The others never do, whatever the build. */
const SPEAKER_FORMATS: Format[] = ['html', 'script', 'timing']

/** Three queues of about the same length. Formats that share pages are in the same one; the texts have the third. */
const QUEUES: Partial<Record<Format, string>> = {
  'pdf': 'clicks',
  'script': 'clicks',
  'pptx': 'slides',
  'pdf-per-slide': 'slides',
}

const isPrivate = (format: Format) => !isPublic() && SPEAKER_FORMATS.includes(format)

/** Who each file is for. The file with the plainest name is the speakers' backup, which is easily sent by mistake. */
const USES: [string, Format[]][] = [
  ['À donner à la conférence', ['pdf-per-slide']],
  ['À distribuer', ['handout', 'summary']],
  ['Votre secours sur scène, une page par clic', ['pdf']],
]

/** Relative to the project's folder. Each shorter version has its own names, so it does not overwrite the full talk. */
export function exportPath(format: Format): string {
  const cut = selectedCut()
  const folder = isPrivate(format) ? 'private' : 'exports'
  const version = (cut === undefined ? '' : `-${cut}min`) + (hasFlag('without-appendix') ? '-sans-annexes' : '')
  return `${folder}/deux-sites-trois-voix${version}${SUFFIXES[format]}`
}

/**
 * Renders one document of the deck built in `folder`, whose slides are in `root`, and writes it there.
 *
 * @param cache the same object for every document of `folder`
 * @throws Error when there is no browser or a page is incomplete; an existing file is then left unchanged
 */
export async function exportDocument(
  folder: string,
  format: DocumentFormat,
  root = ROOT,
  cache?: RenderCache,
): Promise<void> {
  console.log(`Impression de ${exportPath(format)}…`)
  const bytes = await renderDocument(folder, root, format, cache)
  const [scripts, exports] = [format === 'recovery' ? recoveryFiles(folder) : [], join(root, 'exports')]
  if (scripts.length > 0) replaceFiles(folder, scripts, exports, findRecorded(exports, scripts))
  save(root, format, bytes, format === 'pptx' ? 'one picture per click' : `${await countPages(bytes)} pages`)
  for (const file of scripts) console.log(`  ✓ exports/${file}`)
}

const countPages = async (pdf: Uint8Array) =>
  (await PDFDocument.load(pdf, { parseSpeed: ParseSpeeds.Fastest })).getPageCount()

function exportSingleFile(): Promise<BuildReport> {
  return withBuiltDeck(['--single-file'], async folder => {
    const file = join(folder, 'index.html')
    await verifySingleFile(file)
    save(ROOT, 'html', readFileSync(file), 'opens by a double-click')
  })
}

function save(root: string, format: Format, bytes: Uint8Array, description: string): void {
  const file = join(root, exportPath(format))
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, bytes)
  console.log(`  ✓ ${exportPath(format)}: ${description}, ${(bytes.length / 1e6).toFixed(1)} MB`)
}

/** One line per use of these files. */
export function describeUses(written: readonly Format[]): string[] {
  return USES.flatMap(([use, formats]) => {
    const files = formats.filter(format => written.includes(format)).map(exportPath)
    return files.length > 0 ? `${use} : ${files.join(' ou ')}` : []
  })
}

/** The cause of each format that was not written. */
const failures = new Map<Format, string>()

function reportFailure(formats: Format[], error: Error): void {
  for (const format of formats) console.error(`  ✗ ${exportPath(format)} was not written:`)
  console.error(error.message.replaceAll(/^/gm, '    '))
  for (const format of formats) failures.set(format, error.message)
}

/**
 * The formats to write. With `--public` every file is fit to publish, so the script is left out.
 *
 * @param options the values of `--format`, if any
 * @throws Error for an unknown format, for `recovery` without a guide, or for `script` with `--public`
 */
export function parseFormats(options: string[] | undefined): Format[] {
  const formats = Object.keys(SUFFIXES) as Format[]
  // PowerShell passes `a,b` as `a b`.
  const names = (options ?? [DEFAULT_FORMATS]).flatMap(option => option.toLowerCase().split(/[,\s]+/))
  const unknown = names.find(name => name !== 'all' && !Object.hasOwn(SUFFIXES, name))
  if (unknown !== undefined) throw new Error(`Unknown format “${unknown}”: choose from ${formats.join(', ')} or all.`)
  if (names.includes('recovery') && !hasGuide())
    throw new Error(`There is no recovery guide: ${GUIDE_FILE} is missing.`)
  const isNamed = (format: Format) => names.includes(format) || names.includes('all')
  // Scripts that ask for `summary` expect the recovery guide too.
  const chosen = formats.filter(format =>
    format === 'recovery' ? hasGuide() && (isNamed(format) || isNamed('summary')) : isNamed(format),
  )
  if (!isPublic() || !chosen.includes('script')) return chosen
  if (options && names.includes('script'))
    throw new Error(
      'The script has the private cues and is never published: export it without --public or DECK_PUBLIC.',
    )
  return chosen.filter(format => format !== 'script')
}

/** @throws Error for a format that would keep its appendix */
export function formatsWithoutAppendix(options: string[] | undefined): Format[] {
  const formats = parseFormats(options ?? [SLIDE_FORMATS[0]])
  if (formats.every(format => SLIDE_FORMATS.includes(format))) return formats
  throw new Error(`--without-appendix goes only with these formats: ${SLIDE_FORMATS.join(', ')}.`)
}

/** Prints in one browser per queue. */
function exportDocuments(formats: DocumentFormat[]): Promise<BuildReport> {
  // The URLs of the printable routes must not depend on the headmatter's `routerMode`.
  return withBuiltDeck(['--router-mode', 'history', '--without-prerendering'], async folder => {
    async function exportInTurn(group: DocumentFormat[]): Promise<void> {
      const cache: RenderCache = {}
      for (const format of group)
        await exportDocument(folder, format, ROOT, cache).catch((error: Error) => reportFailure([format], error))
    }
    await Promise.all(Object.values(groupBy(formats, format => QUEUES[format] ?? 'texts')).map(exportInTurn))
  })
}

/** Its two builds select the same files, so either report will do. It is empty if neither has succeeded. */
async function buildAndExport(formats: Format[]): Promise<BuildReport> {
  const documents = formats.filter(format => format !== 'html')
  if (formats.length > 0) console.log('Compilation…')
  const [ofDocuments, ofSingleFile] = await Promise.all([
    documents.length > 0 && exportDocuments(documents).catch((error: Error) => reportFailure(documents, error)),
    formats.includes('html') && exportSingleFile().catch((error: Error) => reportFailure(['html'], error)),
  ])
  return ofDocuments || ofSingleFile || emptyReport()
}

/** @throws Error when the deck cannot be read, before any file is written */
async function exportFormats(formats: Format[]): Promise<BuildReport> {
  startBuild()
  console.log('Vérification des diapositives…')
  await checkDeck()
  const [own, handedOut] = partition(formats, isPrivate)
  if (isPublic() || handedOut.length === 0) return buildAndExport(formats)
  try {
    await refuseUnpublishable(ROOT)
  } catch (error) {
    reportFailure(handedOut, error as Error)
    return buildAndExport(own)
  }
  if ((await readDeck()).slides.every(({ frontmatter }) => isExported(frontmatter))) return buildAndExport(formats)
  // In the speakers' build, any slide can show the title of a withheld one: in a table of contents, as the name of its
  // chapter, or through Slidev's navigation. Only a second build, without those slides, rules that out.
  await buildAndExport(own)
  selectAudience('public')
  return buildAndExport(handedOut).finally(() => selectAudience('speakers'))
}

async function main(): Promise<void> {
  exitWithNpm()
  const { values, positionals } = parseArgs({
    args: applyDeckOptions(),
    options: EXPORT_OPTIONS,
    // Without the `--`, npm takes `--format` for one of its own options and passes only the value.
    allowPositionals: true,
  })
  const names = [...(values.format ?? []), ...positionals]
  const chooseFormats = values['without-appendix'] ? formatsWithoutAppendix : parseFormats
  const formats = chooseFormats(names.length > 0 ? names : undefined)
  await exportFormats(formats).then(
    async report => {
      const written = formats.filter(format => !failures.has(format))
      for (const line of [...describeUses(written), ...(await closingLines(report))]) console.log(line)
    },
    (error: Error) => reportFailure(formats, error),
  )
  for (const warning of takeSlideWarnings()) console.warn(warning)
  const missing = formats
    .filter(format => failures.has(format))
    .map(format => ({ format, path: exportPath(format), cause: failures.get(format)! }))
  if (missing.length > 0) throw new Error(await describeFailures(missing, ROOT))
}

if (import.meta.main) await runCommand('export', main)
