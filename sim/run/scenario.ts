/**
 * A scenario is a world description, a seed and a story: a list of steps. Each step waits for an event or a delay, then
 * applies an action or marks a cue, a captioned instant that a click plays to. A slide opens on cue 0, so it has one
 * click fewer than cues.
 *
 * Durations are in µs of virtual time. A scenario is plain data and can be stored in a file.
 */
import * as v from 'valibot'
import { dayMicros, fields, firstIssue, list, micros, rejectArrays, text, integer } from '../kernel/schema.ts'
import type { Micros } from '../kernel/time.ts'
import {
  ANSWER_LIMIT,
  CAPTION_LIMIT,
  CHOICE_LIMIT,
  ID_LIMIT,
  LABEL_LIMIT,
  STEP_LIMIT,
  TITLE_LIMIT,
  CONDITION_LIMIT,
  CONDITION_VALUE_LIMIT,
} from './limits.ts'

export interface Wait {
  /** Name of the event to wait for. Without it, the step only waits `plus`. */
  readonly event?: string
  readonly where?: Readonly<Record<string, string | number>>
  /** Which matching event to wait for, from 1. */
  readonly nth?: number
  /** Time after the event, or after the step before. */
  readonly plus?: Micros
  /** When the audience sees the step, in µs of real time after the click. It changes nothing in the run. */
  readonly afterClick?: Micros
}

/** A question put to the audience at the previous cue. The answer whose event occurs first wins. */
export interface Bet {
  readonly question: string
  readonly answers: readonly (Pick<Wait, 'event' | 'where'> & { readonly text: string })[]
}

export type Step = Wait &
  /** `focus`: names of the elements to emphasize at this cue. */
  (
    | {
        readonly cue: string
        readonly focus?: readonly string[]
        readonly bet?: Bet
        /** The results that the speech quotes, by their path in the view. `npm run outline` checks them. */
        readonly expect?: Readonly<Record<string, string | number | boolean>>
      }
    | { readonly act: { readonly type: string } & Readonly<Record<string, unknown>> }
  )

/** Another ending of the story, which a speaker or a reader may pick (`choices.ts`). */
export interface Choice {
  readonly name: string
  /** The text of its button. */
  readonly label: string
  /** Index of the cue that it starts from. Default: 0. */
  readonly from?: number
  /** Its steps, of which only the last is a cue. The default choice has none. */
  readonly story?: readonly Step[]
  /** The choice is the story's own next cue, which a click plays. */
  readonly default?: boolean
}

export interface Scenario {
  readonly id: string
  readonly title: string
  readonly world: string
  readonly seed: number
  readonly description: unknown
  readonly story: readonly Step[]
  readonly choices?: readonly Choice[]
  /** How long the run continues after its last step. Default: 1 s. */
  readonly tail?: Micros
}

export const DEFAULT_TAIL: Micros = 1_000_000
/** How long a step waits for its event, unless the world sets `stepTimeout`. */
export const STEP_TIMEOUT: Micros = 60_000_000

export function cuesOf(scenario: Pick<Scenario, 'story'>): readonly string[] {
  return scenario.story.flatMap(step => ('cue' in step ? [step.cue] : []))
}

/** The step without its wait for an event, and so without its bet. */
export function withFixedDelay(step: Step, delay: Micros): Step {
  const { event: _event, where: _where, nth: _nth, bet: _bet, ...rest } = step as Step & { bet?: Bet }
  return { ...rest, plus: delay } as Step
}

const fieldName = v.pipe(
  v.string(),
  v.regex(/^[a-zA-Z][a-zA-Z0-9-]{0,39}$/, 'n’est pas un nom de champ'),
  v.metadata({ not: { enum: ['constructor', 'prototype'] } }),
)
const eventFilterSchema = v.pipe(
  v.record(
    fieldName,
    v.union(
      [text(CONDITION_VALUE_LIMIT), v.pipe(v.number(), v.finite('n’est pas un nombre fini'))],
      'doit être un texte ou un nombre',
    ),
    'doit être un objet',
  ),
  v.maxEntries(CONDITION_LIMIT, `compte plus de ${CONDITION_LIMIT} conditions`),
)
const betSchema = fields({
  question: text(CAPTION_LIMIT),
  answers: list(
    fields({ text: text(TITLE_LIMIT), event: text(ID_LIMIT), where: v.optional(rejectArrays(eventFilterSchema)) }),
    2,
    ANSWER_LIMIT,
  ),
})
const statedResultsSchema = v.record(
  text(CONDITION_VALUE_LIMIT),
  v.union([text(CONDITION_VALUE_LIMIT), v.number(), v.boolean()], 'doit être un texte, un nombre ou une durée'),
  'doit être un objet',
)
export const actionSchema = v.looseObject({ type: text(ID_LIMIT) }, 'doit être une action, nommée par son « type »')

const stepSchema = v.pipe(
  fields({
    event: v.optional(text(ID_LIMIT)),
    where: v.optional(rejectArrays(eventFilterSchema)),
    nth: v.optional(integer(1, 1_000_000, { below: 'compte à partir de 1' })),
    plus: v.optional(dayMicros()),
    afterClick: v.optional(micros(100_000, 'doit durer au moins 100 ms : écrivez son unité, comme « 4s »')),
    // Code tells steps apart with `'cue' in step`, so an explicit undefined is invalid.
    cue: v.exactOptional(text(CAPTION_LIMIT)),
    focus: v.optional(list(text(ID_LIMIT), 1, CONDITION_LIMIT)),
    bet: v.optional(betSchema),
    expect: v.optional(rejectArrays(statedResultsSchema)),
    act: v.exactOptional(actionSchema),
  }),
  v.check(
    step => (step.cue === undefined) !== (step.act === undefined),
    'doit être soit un repère (« cue »), soit une action (« act »)',
  ),
  v.check(
    step => step.event !== undefined || (step.where === undefined && step.nth === undefined),
    'a « where » ou « nth » sans « event »',
  ),
  v.check(
    step => step.cue !== undefined || (step.focus ?? step.bet ?? step.expect) === undefined,
    'a « focus », « bet » ou « expect » sans « cue »',
  ),
  v.metadata({
    oneOf: [{ required: ['cue'] }, { required: ['act'] }],
    dependentRequired: { where: ['event'], nth: ['event'], focus: ['cue'], bet: ['cue'], expect: ['cue'] },
  }),
)

const storySchema = v.pipe(
  list(stepSchema, 0, STEP_LIMIT, {
    typeMessage: 'doit être une liste d’étapes',
    above: `compte plus de ${STEP_LIMIT} étapes`,
  }),
  v.check(story => story.some(step => step.cue !== undefined), 'n’a aucun repère (« cue »)'),
  v.metadata({ contains: { required: ['cue'] } }),
)

const choiceSchema = v.pipe(
  fields({
    // A slide's `captions` and `expect` take a click's number or a choice's name, so a name starts with a letter.
    name: v.pipe(
      v.string('doit être un texte'),
      v.regex(/^[a-z][a-z0-9-]{0,39}$/, 's’écrit en minuscules sans accent, chiffres et tirets, comme « eteindre-a »'),
    ),
    label: text(LABEL_LIMIT),
    from: v.optional(integer(0, STEP_LIMIT)),
    story: v.optional(storySchema),
    default: v.optional(v.boolean('doit valoir true ou false')),
  }),
  v.check(
    choice => (choice.story === undefined) === (choice.default === true),
    'doit avoir soit ses étapes (« story »), soit « default: true » pour jouer la suite du scénario',
  ),
  v.check(
    ({ story = [] }) => story.slice(0, -1).every(step => step.cue === undefined),
    'ne doit avoir qu’un repère (« cue »), sa dernière étape',
  ),
  v.metadata({ anyOf: [{ required: ['story'] }, { required: ['default'] }] }),
)

/** The world-independent schema. Each world validates its own description and actions. */
export const baseScenarioSchema = fields({
  id: text(ID_LIMIT),
  title: text(TITLE_LIMIT),
  world: text(ID_LIMIT),
  seed: integer(0, 0xffff_ffff),
  description: v.unknown(),
  story: storySchema,
  choices: v.optional(list(choiceSchema, 0, CHOICE_LIMIT)),
  tail: v.optional(micros()),
})

/** Returns an error message, or null. */
export const validateScenario = (candidate: unknown) => firstIssue(baseScenarioSchema, candidate, 'le scénario')
