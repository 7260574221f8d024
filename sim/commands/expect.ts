/** Compares the results stated under `expect` with those of the simulation, for the build and the command line. */
import { isFields, merge } from '../catalogue/merge.ts'
import { spanText } from '../kernel/durations.ts'
import { suggestName } from '../kernel/nearest-name.ts'
import { parseDuration } from '../kernel/parse-duration.ts'
import type { Micros } from '../kernel/time.ts'
import { outcomeCueOf, withChoice } from '../run/choices.ts'
import { runOf, viewAtClick } from '../run/played-run.ts'
import { cuesOf, type Choice, type Scenario } from '../run/scenario.ts'

/** A stated result that is wrong. `actual` is missing when its path leads to no result. */
export interface Mismatch {
  readonly click: number
  readonly path: string
  readonly message: string
  readonly actual?: string
  /** Of the click, if the result has changed. */
  readonly caption?: string
}

/** One message per wrong result, in the story and in its choices. A story that cannot be played is one too. */
export async function findWrongResults(scenario: Scenario): Promise<string[]> {
  const messages = await checkCues(scenario, {}).then(
    mismatches => mismatches.map(({ click, message }) => `clic ${click} : ${message}`),
    (error: Error) => [error.message.replace(/\.$/, '')],
  )
  for (const choice of scenario.choices ?? [])
    for (const { message } of await checkChoice(scenario, choice, undefined))
      messages.push(`choix « ${choice.name} » : ${message}`)
  return messages
}

/** The cues before a choice, and the default's own, are checked with the story. */
export async function checkChoice(scenario: Scenario, choice: Choice, overrides: unknown): Promise<Mismatch[]> {
  if (!choice.story && overrides === undefined) return []
  const click = outcomeCueOf(choice)
  try {
    const played = withChoice(scenario, choice.name)
    // A choice without `expect` must still reach its cue.
    viewAtClick(await runOf(played), click)
    return (await checkCues(played, { [click]: overrides })).filter(mismatch => mismatch.click === click)
  } catch (error) {
    return [{ click, path: '', message: (error as Error).message.replace(/^Scénario .*?\s: |\.$/g, '') }]
  }
}

/** @param overrides results by click, merged into those of the cues */
export async function checkCues(scenario: Scenario, overrides: Readonly<Record<string, unknown>>): Promise<Mismatch[]> {
  const statedByClick = scenario.story
    .filter(step => 'cue' in step)
    .map((step, click) => merge(step.expect ?? {}, overrides[click] ?? {}))
  const run = await runOf(scenario)
  return statedByClick.flatMap((stated, click) =>
    isFields(stated)
      ? Object.entries(stated).flatMap(([path, value]) => {
          const mismatch = compare(path, value, viewAtClick(run, click))
          const caption = mismatch?.actual === undefined ? undefined : cuesOf(scenario)[click]
          return mismatch ? [{ click, path, caption, ...mismatch }] : []
        })
      : [{ click, path: '', message: 'un résultat s’écrit avec son nom, comme `{ partitions.commandes.lost: 3 }`' }],
  )
}

/** Follows a path such as "members.m1.role" in the view. Returns what is wrong, or null. */
function compare(path: string, stated: unknown, view: unknown): Pick<Mismatch, 'message' | 'actual'> | null {
  let actual = view
  let rest = `${path}.`
  while (typeof actual === 'object' && actual !== null) {
    const children = childrenOf(actual)
    // A name may contain dots, as the topic "paris.commandes" does.
    const name = [...children.keys()].filter(each => rest.startsWith(`${each}.`)).sort((a, b) => b.length - a.length)[0]
    if (name === undefined)
      return { message: `« ${path} » n’est pas un résultat${suggestName(rest.split('.')[0], [...children.keys()])}` }
    actual = children.get(name)
    rest = rest.slice(name.length + 1)
  }
  if (rest !== '') return { message: `« ${path} » n’est pas un résultat : retirez « .${rest.slice(0, -1)} »` }
  const mismatch = (value: string) => ({
    message: `${path} est annoncé à ${String(stated)}, la simulation donne ${value}`,
    actual: value.replaceAll('\u00A0', '').replace(',', '.'),
  })
  const duration = typeof actual === 'number' ? parseDuration(String(stated)) : null
  if (duration === null) return String(actual) === String(stated) ? null : mismatch(String(actual))
  const precision = precisionOf(String(stated))
  const rounded = Math.round(Number(actual) / precision) * precision
  return rounded === duration ? null : mismatch(statableText(rounded))
}

/** A list's items go by their names, or else by position, and `length` counts them. */
function childrenOf(value: object): Map<string, unknown> {
  if (!Array.isArray(value)) return new Map(Object.entries(value))
  const items = value.map((item: unknown, i) => [String((isFields(item) && item.name) || i), item] as const)
  return new Map([...items, ['length', value.length]])
}

/** One unit of a duration's last digit, µs: a second for "2min 18s", and a tenth of one for "1.4s". */
function precisionOf(duration: string): number {
  const [, decimals = '', unit] = /(?:[.,](\d+))?\s*(\p{L}+)\s*$/u.exec(duration)!
  return parseDuration(`1${unit}`)! / Number(`1e${decimals.length}`)
}

/** In a form that can be stated again. */
function statableText(micros: Micros): string {
  if (micros % 100_000 !== 0) return `${micros / 1_000}\u00A0ms`
  return spanText(micros).replace(/h\s\d+$/, '$&\u00A0min')
}
