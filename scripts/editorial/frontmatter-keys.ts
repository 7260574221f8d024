/** Warns about frontmatter that would be ignored: an unknown key, or one that has no effect on its slide. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { getDefaultConfig } from '@slidev/parser/core'
import { PICTURE_NAMES } from '../../core/drawing/chapter-pictures.ts'
import { SLIDE_KEYS, THEME_KEYS, themeErrorsOf } from '../../core/frontmatter.ts'
import { withoutMarkup } from '../../core/html.ts'
import { COLOUR_KEYS, isColour } from '../../core/theme/colours.ts'
import { MAX_MARGIN_PERCENT, parseMargins } from '../../core/theme/margins.ts'
import { nearestName, suggestName } from '../../sim/kernel/nearest-name.ts'
import { ROOT, type Problem, type SourceSlide } from '../deck/deck.ts'
import { figureLabelsOf } from '../deck/figures.ts'
import { checkApplication, checkKeysAt, checkLabels, type Warn } from './wording-checks.ts'
import { isFields } from '../../sim/catalogue/merge.ts'

/** Keys that have an effect only beside another key. */
const REQUIRED_KEY: Record<string, string> = {
  adjust: 'scenario',
  choices: 'scenario',
  still: 'scenario',
  panel: 'scenario',
  beside: 'scenario',
  besideAdjust: 'beside',
  besideCaptions: 'beside',
  seenFrom: 'beside',
  panelAt: 'panel',
}
const HEADMATTER_KEYS = [...Object.keys(getDefaultConfig()), 'defaults', 'keywords', 'article', 'publish', 'withhold']

export function checkFrontmatterKeys(slides: readonly SourceSlide[], root: string): Problem[] {
  const problems = new Map<string, Problem>()
  const entry = { file: 'slides.md', line: 1, raw: readFileSync(join(root, 'slides.md'), 'utf8') }
  for (const slide of slides) {
    const warn: Warn = (path, message) => {
      // A key may come from `src:` or `defaults:` in slides.md. One that is in neither file was added by the preparser.
      const source = [slide, ...(slide.importedBy ?? []), entry].find(({ raw }) => offsetOf(raw, path.slice(0, 1)) >= 0)
      if (!source) return
      const [file, line] = [source.file, source.line + offsetOf(source.raw, path)]
      problems.set(`${file}:${line}:${message}`, { file, line, message, advisory: true })
    }
    const isHeadmatter = slide.file === entry.file && slide.line === 1
    checkKnownKeys(slide, isHeadmatter, root, warn)
    if (isHeadmatter) checkTheme(slide.frontmatter, warn)
    checkEffects(slide, root, warn)
  }
  return [...problems.values()]
}

function checkKnownKeys(slide: SourceSlide, isHeadmatter: boolean, root: string, warn: Warn): void {
  const { frontmatter, content, scenarios } = slide
  const layoutKeys = keysOfLayout(layoutSource(slide, root))
  const known = [...SLIDE_KEYS, ...layoutKeys, ...(isHeadmatter ? HEADMATTER_KEYS : [])]
  const scenarioKeys = Object.keys(scenarios?.scenario?.description ?? {})
  for (const key of Object.keys(frontmatter)) {
    if (known.includes(key) || content.includes(`$frontmatter.${key}`)) continue
    const nearest = nearestName(key, known)
    if (scenarioKeys.includes(key))
      warn([key], `« ${key} » est sans effet ici : ce champ du scénario se règle sous « adjust »`)
    else if (THEME_KEYS.includes(key)) warn([key], `« ${key} » s’écrit sous « themeConfig », en tête de slides.md`)
    else if (HEADMATTER_KEYS.includes(key)) warn([key], `« ${key} » n’a d’effet qu’en tête de slides.md`)
    else
      warn(
        [key],
        `« ${key} » n’est pas une clé connue${nearest ? suggestName(key, known) : ' : voir docs/reference/frontmatter.md'}`,
      )
  }
}

/** Empty if neither the project nor Slidev has the slide's layout. */
export function layoutSource({ frontmatter: { layout } }: SourceSlide, root: string): string {
  const folders = [join(root, 'layouts'), join(ROOT, 'layouts'), join(ROOT, 'node_modules/@slidev/client/layouts')]
  const path = folders.map(folder => join(folder, `${String(layout ?? 'default')}.vue`)).find(existsSync)
  return path ? readFileSync(path, 'utf8') : ''
}

/** The props that a layout declares, and the frontmatter that it reads. */
function keysOfLayout(source: string): string[] {
  const props = /defineProps[<(][\s\S]*?(?:>\(\)|[\]}]\))/.exec(source)?.[0] ?? ''
  return [...props.matchAll(/(\w+)(?:\??:|')/g), ...source.matchAll(/frontmatter\.(\w+)/g)].map(([, key]) => key)
}

function checkEffects(slide: SourceSlide, root: string, warn: Warn): void {
  const { frontmatter, content, raw } = slide
  const isSet = (key: string) => frontmatter[key] !== undefined && offsetOf(raw, [key]) >= 0
  const warnIneffective = (key: string, missing: string) => warn([key], `« ${key} » est sans effet sans ${missing}`)
  for (const [key, required] of Object.entries(REQUIRED_KEY))
    if (isSet(key) && frontmatter[required] === undefined) warnIneffective(key, `« ${required} »`)
  if (isSet('scenario') && !/<run\b/i.test(content)) warnIneffective('scenario', '<Run /> dans la diapositive')
  if (!parseMargins(frontmatter.margins))
    warn(
      ['margins'],
      `« margins » s’écrit { bottom: 12% } : top, right, bottom ou left, jusqu’à ${MAX_MARGIN_PERCENT}%`,
    )
  if (frontmatter.background === null)
    warn(
      ['background'],
      '« background » attend une image, none, ou une couleur entre guillemets droits, comme "#f4f0ff"',
    )
  const picture = String(frontmatter.picture)
  if (isSet('picture') && frontmatter.layout !== 'chapter') warnIneffective('picture', '« layout: chapter »')
  else if (isSet('picture') && !PICTURE_NAMES.includes(picture))
    warn(['picture'], `« ${picture} » n’est pas un dessin de chapitre${suggestName(picture, PICTURE_NAMES)}`)

  const labels = figureLabelsOf(slide)
  if (isSet('labels')) checkLabels(slide, labels ?? [], root, warn)
  // The captions of a simulation are checked with its scenario.
  if (!isSet('captions') || frontmatter.scenario !== undefined) return
  if (labels) checkCaptions(frontmatter.captions, frontmatter.clicks ?? 0, warn)
  else warnIneffective('captions', 'simulation ni figure fixe')
}

function checkCaptions(captions: unknown, lastClick: number, warn: Warn): void {
  if (typeof captions !== 'object')
    return warn(['captions'], 'chaque légende suit le numéro de son clic, comme { 0: "Ma légende" }')
  for (const [click, value] of Object.entries(captions ?? {})) {
    if (!/^\d+$/.test(click) || Number(click) > lastClick)
      warn(['captions', click], `la légende « ${click} » n’a pas de clic : ils vont de 0 à ${lastClick}`)
    else if (isFields(value)) warn(['captions', click], `la légende « ${click} » s’écrit entre guillemets droits`)
  }
}

function checkTheme({ themeConfig, fonts }: Record<string, unknown>, warn: Warn): void {
  if (isFields(fonts) && !String(fonts.sans ?? 'Atkinson').startsWith('Atkinson'))
    warn(['fonts', 'sans'], '« fonts.sans » est sans effet : la police se choisit sous « themeConfig.font »')
  if (!isFields(themeConfig)) return
  const checkKeys = (value: unknown, known: readonly string[], ...parents: string[]) => {
    const path = ['themeConfig', ...parents]
    if (value && typeof value !== 'object') warn(path, `« ${path.join('.')} » s’écrit { A: …, B: … }`)
    checkKeysAt(path, value, known, warn)
  }
  checkKeys(themeConfig, THEME_KEYS)
  for (const [key, message] of themeErrorsOf(themeConfig)) warn(['themeConfig', key], message)
  for (const [key, value] of Object.entries(themeConfig))
    if (typeof value === 'string' && value !== withoutMarkup(value))
      warn(
        ['themeConfig', key],
        `« ${key} » doit être un texte simple, sans lien ni balise ; la vidéo va sous « videoUrl »`,
      )
  checkApplication(themeConfig.application, warn)
  checkKeys(themeConfig.sites, ['A', 'B', 'C'], 'sites')
  checkKeys(themeConfig.colors, COLOUR_KEYS, 'colors')
  for (const [key, value] of Object.entries(typeof themeConfig.colors === 'object' ? (themeConfig.colors ?? {}) : {}))
    if (!isColour(value))
      warn(['themeConfig', 'colors', key], `la couleur de « ${key} » s’écrit entre guillemets droits, comme "#00796b"`)
}

/** The line, from 0, of the deepest key of `path` that starts a line; -1 if the first is absent. */
function offsetOf(raw: string, path: readonly string[]): number {
  const keys = raw.split('\n').map(line => /^\s*["']?(.*?)["']?\s*:(?:\s|$)/.exec(line)?.[1])
  return path.reduce((offset, key) => Math.max(offset, keys.indexOf(key, Math.max(0, offset))), -1)
}
