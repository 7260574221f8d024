/**
 * Applies the rule to a build. The modules that bundle the drawings and the scenarios wait until the others are
 * compiled. The files of `public/` are chosen once the bundle exists.
 */
import { cpSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Plugin, Rolldown } from 'vite'
import { siteUrl } from '../../../deck/address.ts'
import { isPublic } from '../../../deck/audience.ts'
import { readDeck } from '../../../deck/deck.ts'
import { drawingFiles } from '../../../deck/drawings/files.ts'
import { textsOf } from '../../../deck/figures.ts'
import { listOf, listsOf } from '../../../deck/file-lists.ts'
import { listFiles } from '../../../deck/files.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { readClaims, readPrivateText } from '../../../deck/private-text.ts'
import { compileScenarios } from '../../../deck/scenarios/compile.ts'
import { isSettingsFile } from '../../downloads.ts'
import { readingOf } from '../../reading/plugin.ts'
import { sendReport, type BuildReport } from '../build-report.ts'
import { stopOn } from '../refusals.ts'
import { checkSelection } from './checks.ts'
import { withFileTable } from './file-table.ts'
import { decideGlobbed, excludeFromGlobs, findPrivateOnly } from './globs.ts'
import { isAuthored, loadModules } from './graph.ts'
import { isDecisionLoader, isDrawingLoader, isSettingsLoader } from './loaders.ts'
import { mentionsInBundle, mentionsInHeaders, mentionsInModules } from './pages.ts'
import { reportOf } from './report.ts'
import { decideFigures, decideFiles, leftOutOf, publishedOf, scenarioIdsOf, type Decision } from './rule.ts'
import { isKeptUnasked } from './shipped.ts'
import type { Survey } from './survey.ts'

/**
 * With the plugin that compiles the scenarios, which the development server needs too.
 *
 * @param report filled in once the bundle exists
 */
export function publishedFiles(root: string, report: BuildReport): Plugin[] {
  const components = new Map<string, string>()
  const listPublic = () => listFiles(join(root, 'public'), { followLinks: true })
  let entries: string[] = []
  let pending: Promise<Survey & { figures: Decision[] }> | undefined
  let copied: string[] = []
  const keptFromGlobs: string[] = []

  /** Neither the simulator nor a library names a file. Slidev's client, a theme and an addon lead to the slides. */
  function isSkipped(id: string): boolean {
    if (isDrawingLoader(id) || fileOf(id, root).startsWith('sim/')) return true
    const [, ...inPackages] = id.split('/node_modules/')
    return inPackages.length > 0 && !inPackages.at(-1)!.includes('slidev')
  }

  const surveyOnce = (context: Rolldown.PluginContext) =>
    (pending ??= loadModules(context, entries, isSkipped).then(async modules => {
      const deck = await readDeck(root)
      const site = {
        root,
        base: context.environment.config.base,
        url: siteUrl(deck.headmatter),
        lists: listsOf(deck.headmatter),
        privateText: isPublic() ? await readPrivateText(root) : '',
        claimOf: isPublic() ? await readClaims(root) : undefined,
      }
      const mentions = [...mentionsInModules(modules, components, root), ...mentionsInHeaders(deck, root)]
      return { ...site, slides: deck.slides, modules, mentions, figures: decideFigures(mentions, site) }
    }))

  /** The development server has no entries. */
  const findLoadedIds = async (context: Rolldown.PluginContext) =>
    entries.length > 0 ? scenarioIdsOf((await surveyOnce(context)).figures) : []

  /** The files that a module's globs must not bundle. */
  async function findExcluded(id: string, source: string, context: Rolldown.PluginContext): Promise<string[]> {
    if (isSettingsLoader(id)) {
      // The lab offers only the settings that it knows.
      const unknown = listPublic().filter(file => isSettingsFile(file) && !isKeptUnasked(file))
      return unknown.map(file => `public/${file}`)
    }
    if (!isPublic()) return []
    if (isDecisionLoader(id)) {
      const isShown = textsOf(await readingOf(root), ['kind']).includes('decision')
      return isShown ? [] : drawingFiles(root)
    }
    if (isDrawingLoader(id)) return leftOutOf((await surveyOnce(context)).figures)
    if (!isAuthored(id, root)) return []
    const lists = listsOf((await readDeck(root)).headmatter)
    const files = listFiles(root, { ignore: ['node_modules'] })
    const privateFiles = await findPrivateOnly(source, root)
    keptFromGlobs.push(...privateFiles)
    return [...files.filter(file => listOf(file, lists) === 'withhold'), ...privateFiles]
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
        if (source.includes('import.meta.glob')) return excludeFromGlobs(source, await findExcluded(id, source, this))
      },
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
        const bundled = isPublic() ? [...(await decideGlobbed(publishedOf(files), survey)), ...figures] : []
        const decisions = [...files, ...bundled]
        const built = [...Object.keys(bundle), ...copied]
        if (isPublic()) stopOn(await checkSelection(decisions, { built, files: listPublic() }, survey))
        Object.assign(report, reportOf(decisions, keptFromGlobs, survey))
        sendReport(report)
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
