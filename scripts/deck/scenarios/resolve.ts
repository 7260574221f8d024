/**
 * Finds the simulation scenarios that a slide names in `scenario:` and `beside:` (a second one, shown side by side),
 * among the built-in ones or in a file, and applies the slide's adjustments and captions.
 *
 * The rest of the deck refers to scenarios by id, so each custom one gets an id of its own: `name-hash` for a file, and
 * `id~hash` for a scenario that the slide changes.
 */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { dirname, join, parse, relative, sep } from 'node:path'
import type { Frontmatter } from '../../../core/frontmatter.ts'
import { cataloguePaths, loadCatalogue } from '../../../sim/catalogue/files.ts'
import { loadScenarioFile, locateError, type LocatedError } from '../../../sim/catalogue/load.ts'
import { SCENARIO_FILE } from '../../../sim/formats/scenario-file.ts'
import { firstIssue, text } from '../../../sim/kernel/schema.ts'
import { findChoice, outcomeCueOf, outcomeOf } from '../../../sim/run/choices.ts'
import { CAPTION_LIMIT } from '../../../sim/run/limits.ts'
import { cuesOf, type Scenario, type Step } from '../../../sim/run/scenario.ts'
import { adjustScenario } from './adjust.ts'
import { durationsOf } from './slide-durations.ts'

/** A mistake in the slide's frontmatter, at `key`, or in a scenario file, at `location`. */
interface ScenarioError {
  key: string
  message: string
  location?: { file: string; line: number }
}

export interface SlideScenarios {
  /** Undefined for an unknown id or an invalid file. */
  scenario?: Scenario
  beside?: Scenario
  /** The scenarios that the browser does not have in its catalogue. */
  custom: Scenario[]
  errors: ScenarioError[]
  /** The slide can be shown, but may say something wrong. Those with a `location` are only likely mistakes. */
  warnings: ScenarioError[]
}

/** An unknown id gives neither a scenario nor an error. */
interface Loaded {
  original?: Scenario
  error?: Omit<ScenarioError, 'key'>
  warnings?: readonly LocatedError[]
}

const KEYS = [
  { key: 'scenario', adjustKey: 'adjust', captionKey: 'captions' },
  { key: 'beside', adjustKey: 'besideAdjust', captionKey: 'besideCaptions' },
] as const

export async function resolveScenarios(
  frontmatter: Frontmatter,
  markdownPath: string,
  root: string,
): Promise<SlideScenarios> {
  const resolved: SlideScenarios = { custom: [], errors: [], warnings: [] }
  for (const { key, adjustKey, captionKey } of KEYS) {
    const reference = frontmatter[key]
    if (reference === undefined) continue
    const isFile = SCENARIO_FILE.test(reference)
    const loaded = isFile ? await resolveFile(reference, markdownPath, root) : await resolveId(reference)
    const { original, error, warnings = [] } = loaded
    resolved.warnings.push(...warnings.map(warning => ({ key, ...fromFileError(warning) })))
    if (error) resolved.errors.push({ key, ...error })
    if (!original) continue
    const [changes, captions] = [frontmatter[adjustKey], frontmatter[captionKey] ?? {}]
    let scenario = original
    const adjusted = changes ? await adjustScenario(original, changes, durationsOf(root)) : null
    if (typeof adjusted === 'string')
      resolved.errors.push({ key: adjustKey, message: `« ${adjustKey} » : ${adjusted}` })
    else if (adjusted) {
      scenario = { ...adjusted.scenario, id: variantId(original.id, changes) }
      for (const [captionName, reason] of [...adjusted.changedClicks, ...adjusted.changedChoices])
        if (!(captions as Record<string, unknown>)[captionName])
          resolved.warnings.push({
            key: adjustKey,
            message:
              `la légende ${describeCaption(original, captionName)}, n’est sans doute plus vraie : ` +
              `écrivez la vôtre sous « ${captionKey} ». Avec ces réglages, ${reason}`,
          })
    }
    scenario = overrideCaptions(scenario, captions, message => resolved.errors.push({ key: captionKey, message }))
    resolved[key] = scenario
    if (isFile) resolved.custom.push(original)
    if (scenario !== original) resolved.custom.push(scenario)
  }
  return resolved
}

/** @param name a click's number or a choice's name */
function describeCaption(scenario: Scenario, name: number | string): string {
  return typeof name === 'number'
    ? `du clic ${name}, « ${cuesOf(scenario)[name]} »`
    : `du choix ${name}, « ${outcomeOf(scenario, findChoice(scenario, name)!).cue} »`
}

async function resolveId(id: string): Promise<Loaded> {
  const { scenarios, errors, warnings } = await loadCatalogue({ only: id })
  return errors.length > 0 ? { error: fromFileError(errors[0]), warnings } : { original: scenarios[0], warnings }
}

const fromFileError = ({ message, ...location }: LocatedError) => ({ message, location })

/** The file that a slide's `scenario:` or `beside:` names, by its path or its id. */
export function scenarioPathOf(reference: string, markdownPath: string, root: string): string | undefined {
  if (!SCENARIO_FILE.test(reference)) return cataloguePaths({ root, only: reference })[0]
  return candidatePaths(reference, markdownPath, root)
    .flatMap(each => [each, each.normalize('NFC'), each.normalize('NFD')])
    .find(existsSync)
}

/** Beside the Markdown file, then in the project's folder. */
function candidatePaths(reference: string, markdownPath: string, root: string): string[] {
  const folders = reference.startsWith('/') ? [root] : [dirname(markdownPath), root]
  return [...new Set(folders.map(folder => join(folder, reference.replaceAll('\\', '/'))))]
}

async function resolveFile(reference: string, markdownPath: string, root: string): Promise<Loaded> {
  const fromRoot = (path: string) => relative(root, path).replaceAll(sep, '/')
  const path = scenarioPathOf(reference, markdownPath, root)
  if (!path) {
    const candidates = candidatePaths(reference, markdownPath, root).map(fromRoot)
    return { error: { message: `fichier introuvable : ${candidates.join(' ou ')}` } }
  }
  const file = fromRoot(path).normalize()
  const result = await loadScenarioFile(path, { play: true })
  if (!result.ok) return { error: fromFileError(locateError(result, root)) }
  const warnings = result.warnings.map(warning => locateError(warning, root))
  // The file's own id is not used: a copy of another scenario would collide with its original.
  const name = parse(file)
    .name.normalize('NFD')
    .replace(/[^\w-]/g, '')
    .slice(0, 24)
  return { original: { ...result.scenario, id: `${name}-${shortHash(file)}` }, warnings }
}

/** @param captions texts by click or choice, as a map or a list; an empty entry keeps the original caption */
function overrideCaptions(
  scenario: Scenario,
  captions: NonNullable<unknown>,
  report: (message: string) => void,
): Scenario {
  if (typeof captions !== 'object') {
    report('chaque légende suit le numéro de son clic, comme { 0: "Ma légende" }')
    return scenario
  }
  const overrides = new Map<number | string, string>()
  const lastClick = cuesOf(scenario).length - 1
  for (const [click, value] of Object.entries<unknown>(captions as Record<string, unknown>)) {
    if (value === null) continue
    const caption = String(value)
      .replace(/\s*\n\s*/g, ' ')
      .trim()
    const subject = `la légende « ${click} »`
    const textError = firstIssue(text(CAPTION_LIMIT), caption, subject)
    const choice = findChoice(scenario, click)
    if (!choice && (!/^\d+$/.test(click) || Number(click) > lastClick))
      report(`${subject} n’a pas de clic : ils vont de 0 à ${lastClick}`)
    else if (typeof value === 'object') report(`${subject} s’écrit entre guillemets droits`)
    else if (textError) report(textError)
    else if (choice) overrides.set(choice.story ? choice.name : outcomeCueOf(choice), caption)
    else overrides.set(Number(click), caption)
  }
  if (overrides.size === 0) return scenario
  let click = 0
  const recaption = (steps: readonly Step[], nextName: () => number | string) =>
    steps.map(step => ('cue' in step ? { ...step, cue: overrides.get(nextName()) ?? step.cue } : step))
  const story = recaption(scenario.story, () => click++)
  const choices = scenario.choices?.map(choice =>
    choice.story ? { ...choice, story: recaption(choice.story, () => choice.name) } : choice,
  )
  return { ...scenario, id: variantId(scenario.id, [...overrides]), story, ...(choices && { choices }) }
}

const variantId = (id: string, changes: unknown) => `${id}~${shortHash(JSON.stringify(changes))}`

const shortHash = (content: string) => createHash('sha256').update(content).digest('hex').slice(0, 6)
