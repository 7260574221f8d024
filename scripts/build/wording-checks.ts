/** Finds the mistakes in `themeConfig.application` and in a slide's `labels`. */
import { ICON_NAMES } from '../../core/drawing/icon-names.ts'
import { APPLICATION_KEYS, parseApplication } from '../../core/wording/application.ts'
import { labelKey, PART_SEPARATOR } from '../../core/wording/labels.ts'
import { isFields } from '../../sim/catalogue/merge.ts'
import { suggestName } from '../../sim/kernel/nearest-name.ts'
import { readThemeConfig, renamerOf } from './application.ts'
import type { SourceSlide } from './deck.ts'
import { successorsOf } from './former-labels.ts'

/** `path` leads to the key, from the top of the frontmatter. */
export type Warn = (path: readonly string[], message: string) => void

/** An expression, or a component other than those whose texts the build knows. */
const COMPUTED_TEXT = /\{\{|<(?!(?:Picture|KraftQuorum|InlineIcon|AskedTitle|VClicks?|VAfter)\b)[A-Z]/
const MARKUP = /^\s*(?:#+|-|\d+\.) |[\n*_`|<>"[\]]|(?<!\p{L})'|'(?!\p{L})/mu

export function checkApplication(setting: unknown, warn: Warn): void {
  const path = ['themeConfig', 'application']
  for (const key of Object.keys(isFields(setting) ? setting : {}))
    if (!APPLICATION_KEYS.includes(key))
      warn(
        [...path, key],
        `« ${[...path, key].join('.')} » n’est pas une clé connue${suggestName(key, APPLICATION_KEYS)}`,
      )
  const application = parseApplication(setting)
  if (typeof application === 'string') warn(path, `l’application n’est pas renommée : ${application}`)
  else if (application?.icon && !ICON_NAMES.some(name => name === application.icon))
    warn([...path, 'icon'], `l’icône « ${application.icon} » est inconnue${suggestName(application.icon, ICON_NAMES)}`)
}

/**
 * A label that matches nothing is reported if a release removed its text, or if all the slide's texts are known without
 * a browser. The visit of the talk (`tests/e2e/slide-checks.ts`) reports the others.
 *
 * @param figureTexts those of the slide's static figures
 */
export function checkLabels(slide: SourceSlide, figureTexts: readonly string[], root: string, warn: Warn): void {
  const { labels, layout, scenario } = slide.frontmatter
  if (!isFields(labels)) return warn(['labels'], '« labels » s’écrit { "texte affiché": "nouveau texte" }')
  const rename = renamerOf(readThemeConfig(root))
  const texts = [...figureTexts, ...writtenTexts(slide), 'éteint'].map(rename)
  const known = [...texts, ...texts.flatMap(text => text.split(PART_SEPARATOR))].map(labelKey)
  const isComputed = layout === 'cover' || scenario || COMPUTED_TEXT.test(slide.content)
  for (const [label, value] of Object.entries(labels)) {
    const path = ['labels', label]
    const successors = successorsOf(label, slide, rename)
    const isKnown = [label, ...(successors ?? [])].some(text => known.includes(labelKey(rename(text))))
    if (/^site [abc]$/i.test(label)) warn(path, 'les sites se nomment sous « themeConfig.sites », en tête de slides.md')
    else if (successors?.length === 0 && !isKnown)
      warn(
        path,
        `« ${label} » n’est plus dessiné tel quel sur « ${slide.title} » : recopiez le nouveau texte, ou retirez l’entrée`,
      )
    else if (!isComputed && !isKnown)
      warn(path, `« ${label} » n’est pas un texte de la diapositive${suggestName(label, texts)}`)
    else if (isFields(value)) warn(path, `le texte qui remplace « ${label} » s’écrit entre guillemets droits`)
  }
}

/** The texts between the marks of a slide's Markdown, its components' attributes, and those of its frontmatter. */
function writtenTexts({ content, frontmatter }: SourceSlide): string[] {
  const { question, chapter, source, captions } = frontmatter
  const values = [question, chapter, source && `Source : ${String(source)}`, ...Object.values(captions ?? {})]
  return [...content.split(MARKUP), ...values.map(value => String(value ?? ''))]
    .map(text => text.trim())
    .filter(Boolean)
}
