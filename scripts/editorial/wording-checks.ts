/** Finds the mistakes in `themeConfig.application` and in a slide's `labels`. */
import { posix } from 'node:path'
import { ICON_NAMES } from '../../core/drawing/icon-names.ts'
import { APPLICATION_KEYS, parseApplication } from '../../core/wording/application.ts'
import { labelKey, PART_SEPARATOR } from '../../core/wording/labels.ts'
import { isFields } from '../../sim/catalogue/merge.ts'
import { suggestName } from '../../sim/kernel/nearest-name.ts'
import { readThemeConfig, renamerOf } from '../deck/application.ts'
import type { SourceSlide } from '../deck/deck.ts'
import { COMPONENTS, TAGS } from '../deck/modules/known-code.ts'

/** `path` leads to the key, from the top of the frontmatter. */
export type Warn = (path: readonly string[], message: string) => void

/** Those whose texts are known only once they are drawn. */
const DRAWING_COMPONENTS = COMPONENTS.filter(file => /\/(?:Run|Board|Invitation|Speakers|chart\/\w+)$/.test(file))
export const SITE_NAME = /^site [abc]$/i
const MARKUP = /^\s*(?:#+|-|\d+\.) |[\n*_`|<>"[\]]|(?<!\p{L})'|'(?!\p{L})/mu

/** @param value what is written at `path`, which has no keys unless it is a map */
export function checkKeysAt(path: readonly string[], value: unknown, known: readonly string[], warn: Warn): void {
  for (const key of Object.keys(isFields(value) ? value : {}))
    if (!known.includes(key))
      warn([...path, key], `« ${[...path, key].join('.')} » n’est pas une clé connue${suggestName(key, known)}`)
}

export function checkApplication(setting: unknown, warn: Warn): void {
  const path = ['themeConfig', 'application']
  checkKeysAt(path, setting, APPLICATION_KEYS, warn)
  const application = parseApplication(setting)
  if (typeof application === 'string') warn(path, `l’application n’est pas renommée : ${application}`)
  else if (application?.icon && !ICON_NAMES.some(name => name === application.icon))
    warn([...path, 'icon'], `l’icône « ${application.icon} » est inconnue${suggestName(application.icon, ICON_NAMES)}`)
}

/** The files of the slide's simulation and charts, without their extension. */
export const drawingComponentsOf = ({ content }: SourceSlide): string[] =>
  DRAWING_COMPONENTS.filter(file => content.includes(`<${posix.basename(file)}`))

/** Whether some of its texts come from code that only a browser runs. */
export function hasOwnCode({ content, frontmatter }: SourceSlide): boolean {
  const tags = content.match(/(?<=<)[A-Z]\w*/g) ?? []
  return (
    frontmatter.layout === 'cover' || content.includes('{{') || tags.some(tag => !TAGS.includes(tag) || tag === 'Toc')
  )
}

/**
 * `scripts/editorial/labels/` looks for the labels of a simulation or a chart, and the visit of the talk
 * (`tests/e2e/slide-checks.ts`) for those of a slide with its own code.
 *
 * @param figureTexts those of the slide's static figures
 */
export function checkLabels(slide: SourceSlide, figureTexts: readonly string[], root: string, warn: Warn): void {
  const { labels } = slide.frontmatter
  if (!isFields(labels)) return warn(['labels'], '« labels » s’écrit { "texte affiché": "nouveau texte" }')
  const unmatched =
    drawingComponentsOf(slide).length > 0 || hasOwnCode(slide) ? [] : unmatchedLabels(slide, figureTexts, root)
  const texts = [...figureTexts, ...writtenTexts(slide)].map(renamerOf(readThemeConfig(root)))
  for (const [label, value] of Object.entries(labels)) {
    const path = ['labels', label]
    if (SITE_NAME.test(label)) warn(path, 'les sites se nomment sous « themeConfig.sites », en tête de slides.md')
    else if (unmatched.includes(label))
      warn(path, `« ${label} » n’est pas un texte de la diapositive${suggestName(label, texts)}`)
    else if (isFields(value)) warn(path, `le texte qui remplace « ${label} » s’écrit entre guillemets droits`)
  }
}

/** The keys of `labels` that name neither a written text of the slide nor one of `drawnTexts`. */
export function unmatchedLabels(slide: SourceSlide, drawnTexts: readonly string[], root: string): string[] {
  const rename = renamerOf(readThemeConfig(root))
  // A visitor can turn a site off on any slide.
  const texts = [...drawnTexts, ...writtenTexts(slide), 'éteint'].map(rename)
  const known = [...texts, ...texts.flatMap(text => text.split(PART_SEPARATOR))].map(labelKey)
  return Object.keys(slide.frontmatter.labels as object).filter(label => !known.includes(labelKey(rename(label))))
}

/** The texts between the marks of a slide's Markdown, its components' attributes, and those of its frontmatter. */
function writtenTexts({ content, frontmatter }: SourceSlide): string[] {
  const { question, chapter, source, captions } = frontmatter
  const values = [question, chapter, source && `Source : ${String(source)}`, ...Object.values(captions ?? {})]
  return [...content.split(MARKUP), ...values.map(value => String(value ?? ''))]
    .map(text => text.trim())
    .filter(Boolean)
}
