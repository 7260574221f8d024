/** Decides which scenarios, and which of their archived revisions, a public build holds. */
import { hash } from 'node:crypto'
import { join, parse, relative } from 'node:path'
import { cataloguePaths } from '../../../sim/catalogue/files.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { readAllSlides } from '../all-slides.ts'
import { readDeck, readPublishedSlides } from '../deck.ts'
import { isListedToPublish, listOf, listsOf } from '../file-lists.ts'
import { oncePerBuild } from '../once-per-build.ts'
import { quotesName, readClaims, readPrivateText } from '../private-text.ts'
import { scenarioPathOf } from './resolve.ts'
import releasedTexts from './shipped-texts.json' with { type: 'json' }
import released from './shipped-fingerprints.json' with { type: 'json' }

/**
 * A scenario is published if a published slide plays it, if `publish` lists it, or if the project has released it with
 * the same words. One of the project's lab scenarios only needs its name, unless a slide plays it or `withhold` lists
 * it: rewording it must not take it off the site.
 *
 * @param loadedIds those that the code of the published pages asks for, which only a build knows
 */
export const publishedScenarioTest = (root: string, loadedIds: readonly string[] = []) => createTest(root, loadedIds)

const createTest = oncePerBuild(async (root: string, loadedIds: readonly string[]) => {
  const slides = await readPublishedSlides(root)
  const { shown, hidden } = await readAllSlides(root)
  const played = slides.flatMap(({ file, frontmatter }) => playedPaths(frontmatter, join(root, file), root))
  const named = [...shown, ...hidden].flatMap(({ filepath, frontmatter }) => playedPaths(frontmatter, filepath, root))
  const isForLab = (path: string) =>
    path.startsWith(join(root, 'scenarios/labo/')) && isReleasedName(parse(path).name) && !named.includes(path)
  const lists = listsOf((await readDeck(root)).headmatter)
  const privateText = lists.publish.length > 0 ? await readPrivateText(root) : ''
  const claimOf = lists.publish.length > 0 ? await readClaims(root) : undefined
  function isSelected(path: string): boolean {
    if (played.includes(path)) return true
    const file = relative(root, path)
    if (!listOf(file, lists)) return isForLab(path)
    const name = parse(path).name.normalize()
    const isPrivate = quotesName(privateText, name) || claimOf?.([name]) !== undefined
    return isListedToPublish(file, lists, { isPrivate })
  }
  const ids = new Set([
    ...loadedIds,
    ...cataloguePaths({ root })
      .filter(isSelected)
      .map(path => parse(path).name.normalize()),
    ...slides.flatMap(({ scenarios }) => scenarios?.custom ?? []).map(({ id }) => id),
  ])
  return (scenario: Scenario): boolean => ids.has(scenario.id) || isReleased(scenario)
})

const playedPaths = ({ scenario, beside }: Record<string, unknown>, markdownPath: string, root: string) =>
  [scenario, beside].filter(Boolean).map(name => scenarioPathOf(String(name), markdownPath, root))

export function isReleased(scenario: Scenario): boolean {
  // The recorded words keep the minutes of « 1 h 30 », which a longer duration adds to a caption.
  const withWholeHours = () => JSON.parse(JSON.stringify(scenario).replaceAll(/(?<=\d\sh)\s\d\d\b/g, '')) as Scenario
  return released.includes(fingerprintOf(scenario)) || released.includes(fingerprintOf(withWholeHours()))
}

/** Whether the project has a scenario of this name, or a drawing at this path, even if the speakers have edited it. */
export const isReleasedName = (name: string): boolean => released.some(entry => entry.split(' ')[0] === name)

/** Whether one of the project's scenarios or drawings has this name or caption. */
export const isReleasedText = (text: string): boolean => releasedTexts.includes(hashOfWords(text))

export const drawingFingerprintOf = (file: string, source: string): string => `${file} ${hashOfWords(source)}`

/** Whether the project has released the drawing at this path with the same words. */
export const isReleasedDrawing = (file: string, source: string): boolean =>
  released.includes(drawingFingerprintOf(file, source))

export const fingerprintOf = (scenario: Scenario): string => `${scenario.id} ${hashOfWords(scenario)}`

export const hashOfWords = (value: unknown): string => hash('sha256', wordsOf(value).join()).slice(0, 8)

/** Of its names and captions, without durations, which `durees.yaml` changes in many scenarios at once. */
export function wordsOf(value: unknown): string[] {
  if (typeof value === 'string') return value.replaceAll(/\d[\d,]*\s(?:s|min|h|j)\b/g, '').match(/[\p{L}\d]+/gu) ?? []
  return typeof value === 'object' && value !== null ? [...new Set(Object.values(value).flatMap(wordsOf))].sort() : []
}
