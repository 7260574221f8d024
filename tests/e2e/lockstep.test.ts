/**
 * Applies random actions to the presenter and projector windows. After each one, both must show the same slide, click,
 * simulated state, panel and branches (the alternative timelines that user actions create). A failure prints its seed
 * and actions.
 *
 * `LOCKSTEP=500` runs 500 sequences; `LOCKSTEP_SEED=1234 LOCKSTEP=1` replays one.
 */
import process from 'node:process'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isLongSuite, seedsForSuite } from '../support/amount.ts'
import { openPair, type Pair } from './pair.ts'
import { startDeck, waitForFrames, type Deck } from './support.ts'
import {
  createRandom,
  generateSteps,
  describeFocus,
  ACTION_KINDS,
  describeStep,
  performStep,
  readWindowState,
  pausePlayback,
  type TargetSlide,
  type WindowState,
  type Step,
} from './random-actions.ts'
import { TEST_TIMEOUT_MS, TIMEOUT_MS } from '../support/deadline.ts'

const STEPS_PER_SEQUENCE = 7
/** Seeds whose actions have desynchronised the windows or lost a key press. */
const REGRESSION_SEEDS = [1190, 1273, 1284, 1430, 7, 1605]
/** A small set that covers every kind of action. */
const QUICK_SEEDS = [...REGRESSION_SEEDS.slice(0, 4), 2]
/** The long suite runs the seeds 1 to 50 too. */
const DEFAULT_SEEDS = isLongSuite() ? [...new Set([...REGRESSION_SEEDS, ...seedsForSuite(50, 50)])] : QUICK_SEEDS
const { LOCKSTEP, LOCKSTEP_SEED } = process.env
const SEEDS =
  LOCKSTEP === undefined && LOCKSTEP_SEED === undefined
    ? DEFAULT_SEEDS
    : Array.from({ length: Number(LOCKSTEP ?? 50) }, (_, i) => Number(LOCKSTEP_SEED ?? 1) + i)

let deck: Deck
let pair: Pair

beforeAll(async () => {
  deck = await startDeck()
  pair = await openPair(deck, { reducedMotion: 'no-preference' })
  await pair.open(targetSlides()[0].no)
})
afterAll(() => deck?.close())

/** The slides with an animated simulation. */
const targetSlides = (): TargetSlide[] =>
  deck.slides.filter(slide => slide.scenario && !slide.still && slide.clicks > 0)

/** Pauses playback and waits until both windows show the same state twice in a row. */
async function waitForSync({ no }: TargetSlide): Promise<readonly [WindowState, WindowState]> {
  const deadline = Date.now() + TIMEOUT_MS
  let previousStates = ''
  for (;;) {
    const [presenterState, projectorState] = await Promise.all([
      readWindowState(pair.presenter, no),
      readWindowState(pair.projector, no),
    ])
    const states = JSON.stringify([presenterState, projectorState])
    const areInSync =
      presenterState.digest !== '' &&
      JSON.stringify(presenterState) === JSON.stringify(projectorState) &&
      presenterState.isVisible
    if ((areInSync && states === previousStates) || Date.now() > deadline) return [presenterState, projectorState]
    if (presenterState.digest === '') await pausePlayback(pair.presenter, no)
    previousStates = states
    await waitForFrames(pair.presenter, 2)
  }
}

const slideForSeed = (seed: number): TargetSlide =>
  targetSlides()[Math.floor(createRandom(seed)() * targetSlides().length)]

async function runSequence(seed: number): Promise<void> {
  const slide = slideForSeed(seed)
  const firstWindow = pair.both[seed % 2]
  const performedSteps: string[] = []
  /** `step` is null for the check made just after the reset. */
  const check = async (step: Step | null) => {
    const [presenter, projector] = await waitForSync(slide)
    const replayHint = `LOCKSTEP_SEED=${seed} LOCKSTEP=1: slide ${slide.no}\n${performedSteps.join('\n')}`
    expect(projector, replayHint).toEqual(presenter)
    expect(presenter, replayHint).toMatchObject({
      isVisible: true,
      error: '',
      digest: expect.stringMatching(/./) as string,
    })
    if (step === null) expect(presenter, replayHint).toMatchObject({ click: 0, branches: [] })
  }
  await pair.restart(slide.no, firstWindow)
  await check(null)
  for (const step of generateSteps(seed, STEPS_PER_SEQUENCE)) {
    performedSteps.push(describeStep(step))
    await pair.both[step.windowIndex].bringToFront()
    try {
      await performStep(step, pair.both, slide)
    } catch (error) {
      const focus = await describeFocus(pair.both[step.windowIndex])
      throw new Error(
        `LOCKSTEP_SEED=${seed} LOCKSTEP=1: slide ${slide.no}\n${performedSteps.join('\n')}\nfocus on ${focus}`,
        {
          cause: error,
        },
      )
    }
    await waitForFrames(pair.both[step.windowIndex], step.playFrames)
    await check(step)
  }
  expect(pair.browserErrors, `seed ${seed}`).toEqual([])
}

it('the default seeds cover every kind of action', () => {
  expect(
    new Set(DEFAULT_SEEDS.flatMap(seed => generateSteps(seed, STEPS_PER_SEQUENCE).map(({ kind }) => kind))),
  ).toEqual(new Set(ACTION_KINDS))
})

it(
  `two windows stay in sync through ${SEEDS.length} sequences of ${STEPS_PER_SEQUENCE} actions, seeds from ${SEEDS[0]}`,
  async () => {
    const failures: unknown[] = []
    const startedAt = Date.now()
    for (const [i, seed] of SEEDS.entries()) {
      await runSequence(seed).catch((failure: unknown) => {
        console.error(`seed ${seed}, slide ${slideForSeed(seed).no}`, failure)
        failures.push(failure)
      })
      if (failures.length >= 5) break
      if ((i + 1) % 50 === 0)
        console.log(
          `${i + 1} sequences in ${Math.round((Date.now() - startedAt) / 1000)} s, ${failures.length} came apart`,
        )
    }
    if (failures.length > 0)
      throw new AggregateError(failures, `${failures.length} sequences came apart: ${String(failures[0])}`)
  },
  // `LOCKSTEP` may ask for any number of sequences.
  TEST_TIMEOUT_MS + SEEDS.length * 20_000,
)
