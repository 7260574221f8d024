/**
 * Applies the rule to a build. The modules that bundle the drawings and the scenarios wait until the others are
 * compiled. The files of `public/` are chosen once the bundle exists.
 */
import { cpSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Plugin, Rolldown } from 'vite'
import { loadCatalogue } from '../../../../sim/catalogue/files.ts'
import { siteUrl } from '../../../deck/address.ts'
import { isPublic } from '../../../deck/audience.ts'
import { readDeck, ROOT, type SourceSlide } from '../../../deck/deck.ts'
import { drawingFiles } from '../../../deck/drawings/files.ts'
import { textsOf } from '../../../deck/figures.ts'
import { listOf, listsOf } from '../../../deck/file-lists.ts'
import { isSystemFile, listFiles } from '../../../deck/files.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { compileScenarios } from '../../../deck/scenarios/compile.ts'
import { publishedScenarioTest } from '../../../deck/scenarios/published.ts'
import { isSettingsFile } from '../../downloads.ts'
import { readingOf } from '../../reading/plugin.ts'
import { addToReport } from '../build-report.ts'
import { stopOn } from '../refusals.ts'
import { checkReplacedDrawingTexts } from '../replaced-texts.ts'
import { checkAddresses, checkFigures, checkLists, type Survey } from './checks.ts'
import { withFileTable } from './file-table.ts'
import { decideGlobbed, excludeFromGlobs } from './globs.ts'
import { isAuthored, loadModules, slideIndicesOf } from './graph.ts'
import { mentionsInBundle, mentionsInHeaders, mentionsInModules } from './pages.ts'
import { decideFigures, decideFiles, isKeptUnasked, isShipped, nameOf, type Decision } from './rule.ts'

const DRAWING_LOADER = /\/components\/figure\/(?:Picture|Schema)\.vue/

const isScenario = ({ file }: Decision) => file.startsWith('scenarios/')
const publishedOf = (decisions: readonly Decision[]) =>
  decisions.filter(each => each.isPublished).map(({ file }) => file)

/** With the plugin that compiles the scenarios, which the development server needs too. */
export function publishedFiles(root = ROOT): Plugin[] {
  const components = new Map<string, string>()
  const listPublic = () => listFiles(join(root, 'public'), { followLinks: true })
  let entries: string[] = []
  let pending: Promise<Survey & { figures: Decision[] }> | undefined
  let copied: string[] = []

  /** Neither the simulator nor a library names a file. Slidev's client, a theme and an addon lead to the slides. */
  const isSkipped = (id: string) =>
    DRAWING_LOADER.test(id) ||
    fileOf(id, root).startsWith('sim/') ||
    (id.includes('/node_modules/') && !id.split('/node_modules/').at(-1)!.includes('slidev'))

  const surveyOnce = (context: Rolldown.PluginContext) =>
    (pending ??= loadModules(context, entries, isSkipped).then(async modules => {
      const deck = await readDeck(root)
      const site = {
        root,
        base: context.environment.config.base,
        url: siteUrl(deck.headmatter),
        lists: listsOf(deck.headmatter),
      }
      const mentions = [...mentionsInModules(modules, components, root), ...mentionsInHeaders(deck)]
      return { ...site, slides: deck.slides, modules, mentions, figures: decideFigures(mentions, site) }
    }))

  /** The development server has no entries. */
  const findLoadedIds = async (context: Rolldown.PluginContext) =>
    entries.length > 0 ? publishedOf((await surveyOnce(context)).figures.filter(isScenario)).map(nameOf) : []

  /** The files that a module's globs must not bundle. */
  async function findExcluded(id: string, context: Rolldown.PluginContext): Promise<string[]> {
    // The lab bundles the settings, and offers only those that it knows.
    if (id.includes('/components/lab/'))
      return listPublic().flatMap(file => (isSettingsFile(file) && !isKeptUnasked(file) ? `public/${file}` : []))
    if (!isPublic()) return []
    if (id.endsWith('/SummaryDecision.vue'))
      return textsOf(await readingOf(root), ['kind']).includes('decision') ? [] : drawingFiles(root)
    if (DRAWING_LOADER.test(id))
      return (await surveyOnce(context)).figures.flatMap(each => (each.isPublished ? [] : each.file))
    const lists = listsOf((await readDeck(root)).headmatter)
    return isAuthored(id, root)
      ? listFiles(root, { ignore: ['node_modules'] }).filter(file => listOf(file, lists) === 'withhold')
      : []
  }

  const plugin: Plugin = {
    name: 'deck:published-files',
    apply: 'build',
    config: () => ({ build: { copyPublicDir: false } }),
    buildStart({ input }) {
      entries = Object.values(input).map(file => file.replaceAll('\\', '/'))
    },
    // This runs after Slidev's Markdown plugin, and before Vue's.
    transform: {
      filter: { id: /\.(?:vue|md|[cm]?[jt]sx?)$/, code: /<template|<script|import\.meta\.glob/ },
      async handler(source, id) {
        if (/\.(?:vue|md)$/.test(id)) components.set(id, source)
        if (source.includes('import.meta.glob')) return excludeFromGlobs(source, await findExcluded(id, this))
      },
    },
    async renderStart() {
      addToReport({ loadedScenarios: await findLoadedIds(this) })
    },
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const { figures, ...earlier } = await surveyOnce(this)
        const reading = this.getModuleInfo('\0virtual:deck-reading') && (await readingOf(root))
        const survey = { ...earlier, mentions: mentionsInBundle(earlier.mentions, bundle, reading, root) }
        const files = decideFiles(listPublic(), survey.mentions, survey)
        copied = publishedOf(files).map(file => file.replace('public/', ''))
        const page = bundle['index.html']
        if (page?.type === 'asset') page.source = withFileTable(String(page.source), files, survey)
        const decisions = isPublic() ? [...files, ...decideGlobbed(publishedOf(files), survey), ...figures] : files
        if (isPublic()) await check(decisions, [...Object.keys(bundle), ...copied], listPublic(), survey)
        const own = decisions.filter(
          each => !isScenario(each) && !isSystemFile(each.file) && !isShipped(each.file, root),
        )
        addToReport({
          publishedFiles: publishedOf(own),
          leftOutFiles: own.filter(each => !each.isPublished).map(({ file }) => file),
        })
      },
    },
    // Before the plugins that read or rewrite the copies.
    writeBundle: {
      order: 'pre',
      handler({ dir = '' }, bundle) {
        // macOS may store an accent as two characters, whereas a link has one, and a host compares bytes.
        for (const file of copied)
          for (const name of new Set([file.normalize(), file]))
            if (!(name in bundle)) cpSync(join(root, 'public', file), resolve(root, dir, name), { dereference: true })
      },
    },
  }
  return [plugin, compileScenarios(findLoadedIds)]
}

async function check(decisions: Decision[], built: string[], files: string[], survey: Survey): Promise<void> {
  const { root, slides, modules } = survey
  const scenarios = decisions.some(each => each.doubt && isScenario(each))
    ? (await loadCatalogue({ root })).scenarios
    : []
  const playedOrShipped = scenarios.filter(await publishedScenarioTest(root)).map(({ id }) => id)
  const picturesOf = (slide: SourceSlide) =>
    decisions
      .filter(({ file }) => /^drawings\/.*ml$/.test(file))
      .filter(({ mentions }) =>
        mentions.some(({ id = '' }) => slideIndicesOf(id, modules).includes(slides.indexOf(slide))),
      )
      .map(({ file }) => nameOf(file))
  stopOn([
    ...checkFigures(survey),
    ...checkReplacedDrawingTexts(slides, root, picturesOf),
    ...checkAddresses(built, files, survey),
    ...checkLists(
      decisions.map(each =>
        isScenario(each) && playedOrShipped.includes(nameOf(each.file)) ? { ...each, doubt: undefined } : each,
      ),
      survey,
    ),
  ])
}
