/**
 * State of the lab, the sandbox page that plays any scenario with any seed and settings. It is not synchronized with
 * other windows. The state is mirrored in the URL fragment, so a reload or a link restores it.
 */
import { computed, onUnmounted, ref, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue'
import { promiseTimeout, useDocumentVisibility } from '@vueuse/core'
import type { Micros } from '../../sim/ui/numbers.ts'
import { openLink, playedScenario, type SharedRun } from '../../sim/ui/formats.ts'
import { cueInstant, cuesOf, openRun, playStory, type Run, type Scenario, type TimedAction } from '../../sim/ui/run.ts'
import { challengeNamed } from './challenges.ts'
import { useFragmentWriter } from './useFragmentWriter.ts'
import { largeClusterWarning } from './large-cluster.ts'
import { actionLogOf } from '../player/playback/playback.ts'
import { pausedAtCue, pausedAtStart, recordingTarget } from '../player/playback/playhead.ts'
import { useRecorder, type RecordingOutcome } from './useRecorder.ts'
import { failureOf, loadWorldOf, runOf, startOf } from '../player/playback/runs.ts'
import { findScenario } from '../player/playback/scenario-lookup.ts'
import { fragmentOfRun, toSharedRun, VARIANT_SEPARATOR, type RunSource } from '../share/sharing.ts'
import { applyChange } from '../player/playback/change.ts'
import { usePlaybackController, type PlaybackController } from '../player/playback/usePlaybackController.ts'

export interface Lab<V> extends PlaybackController<V> {
  readonly source: ShallowRef<RunSource>
  readonly scenario: ComputedRef<Scenario>
  /** Message about the opened link, such as why it failed or what differs. Empty if there is none. */
  readonly notice: Ref<string>
  /** Id of the variant (the same cluster with one setting changed) to compare with. Empty if there is none. */
  readonly variantId: Ref<string>
  /** The actions that came with the link or the trace being shown. Null if the run was started here. */
  readonly sharedLog: Readonly<Ref<readonly TimedAction[] | null>>
  readonly ready: Ref<boolean>
  /** Progress of a long recording, 0 to 1. Null when none is running. */
  readonly progress: Readonly<Ref<number | null>>
  readonly cancel: () => void
  /** Whether the run is loaded and the tab is visible. */
  readonly live: ComputedRef<boolean>
  /** Index of the cue being played to, otherwise of the last one passed; -1 before the first. */
  readonly cue: ComputedRef<number>
  readonly open: (source: RunSource) => Promise<void>
  readonly openFragment: (fragment: string) => Promise<void>
  readonly openShared: (run: SharedRun, notice: string | null) => Promise<void>
  readonly tryNextSeed: () => Promise<void>
  /** Plays the default run. The URL is left unchanged until the user interacts. */
  readonly playDefaultRun: (run: SharedRun) => Promise<void>
  readonly goToCue: (cue: number) => void
  readonly revert: () => void
}

const WINDOW_ID = 'labo'
const OPEN_CANCELLED = 'Simulation interrompue : voici le début de l’histoire.'
const CHANGE_CANCELLED = 'Simulation interrompue : rien n’a changé.'
const MAX_SEED_ATTEMPTS = 60
/** A seed is a uint32. */
const SEED_COUNT = 0x1_0000_0000
type RequestedPosition = Partial<Pick<SharedRun, 'log' | 'at' | 'cue'>>

export function useLab<V = unknown>(initialSource: RunSource): Lab<V> {
  const source = shallowRef(initialSource)
  const scenario = computed(() => playedScenario({ ...source.value, log: [], at: 0 }))
  const visibility = useDocumentVisibility()
  const ready = ref(false)
  const notice = ref('')
  const variantId = ref('')
  const sharedLog = shallowRef<readonly TimedAction[] | null>(null)
  const live = computed(() => ready.value && visibility.value === 'visible')
  /** Id of the latest request to open a run. An asynchronous step gives up if its own id is no longer the latest. */
  let latestRequest = 0
  /** Id of the request that opened the default run; -1 once the user has interacted. */
  let defaultRunRequest = -1

  const replaceFragment = useFragmentWriter('replaceState')
  const recorder = useRecorder()
  const controller = usePlaybackController<V>({
    scenario,
    ready,
    live,
    windowId: () => WINDOW_ID,
    // Holds each user change until the run it leads to is recorded. Display options need no recording.
    defer(change) {
      defaultRunRequest = -1
      if (change.kind === 'view-options') return false
      const next = applyChange(controller.playback.value!, change, Date.now(), WINDOW_ID)
      whenRecorded(actionLogOf(next), recordingTarget(next), () => controller.commitChange(change))
      return true
    },
  })
  onUnmounted(() => {
    controller.stop()
    recorder.abandon()
  })

  /** Calls back once the run with this log is recorded up to `until`, which is usually synchronous. */
  function whenRecorded(log: readonly TimedAction[], until: Micros, callback: () => void): void {
    const outcome = recorder.record(runOf(scenario.value, log), [until, 'end'])
    if (outcome === 'done') return callback()
    void outcome.then(result => {
      if (result === 'done') controller.captureErrors(callback)
      else if (result === 'cancelled') notice.value = CHANGE_CANCELLED
    }, controller.showError)
  }

  async function open(next: RunSource): Promise<void> {
    await loadRun(next, ++latestRequest)
  }

  /**
   * Shows a run at the requested position, by default its first cue. If requests overlap, the latest wins. A scenario
   * that cannot be played sets `controller.error`.
   */
  async function loadRun(
    next: RunSource,
    request: number,
    message = '',
    position: RequestedPosition = {},
  ): Promise<void> {
    const { log = [], at, cue = 0 } = position
    controller.error.value = ''
    try {
      await loadWorldOf(next.scenario)
      if (request !== latestRequest) return
      clear()
      source.value = { scenario: next.scenario, seed: next.seed, settings: next.settings }
      sharedLog.value = position.log ?? null
      ready.value = true
      notice.value = message
      const scriptedRun = runOf(scenario.value, [])
      const outcome = await record(scriptedRun, log, at)
      if (request !== latestRequest) return
      if (outcome === 'cancelled') {
        notice.value = OPEN_CANCELLED
        return controller.setPlayback(pausedAtStart(scriptedRun, 1, WINDOW_ID))
      }
      const paused = pausedAtCue(scriptedRun, Math.min(cue, cuesOf(next.scenario).length - 1), 1, WINDOW_ID)
      // A link's actions become a branch, created at playback version 1.
      const branches = log.length > 0 ? [{ id: 'lien', createdVersion: 1, log }] : []
      // Someone who was typing commands finds the console again after a reload.
      const wasTyping = log.at(-1)?.action.type === 'etcdctl'
      const viewOptions = wasTyping ? { ...paused.viewOptions, panel: 'console' } : paused.viewOptions
      controller.setPlayback(
        at === undefined
          ? paused
          : { ...paused, viewOptions, branches, branch: branches[0]?.id ?? '', from: at, version: 2 },
      )
      notice.value = [message, scenarioError(scriptedRun), largeClusterWarning(next.scenario)].filter(Boolean).join(' ')
    } catch (reason) {
      if (request === latestRequest) controller.error.value = (reason as Error).message
    }
  }

  async function record(scriptedRun: Run, log: readonly TimedAction[], at: Micros = 0): Promise<RecordingOutcome> {
    const outcome = await recorder.record(scriptedRun, log.length > 0 ? ['end'] : [at, 'end'])
    return outcome === 'done' && log.length > 0 ? recorder.record(runOf(scenario.value, log), [at, 'end']) : outcome
  }

  /** Clears the previous run, so it does not stay on screen if the next one fails to open. */
  function clear(): void {
    recorder.abandon()
    controller.pause()
    controller.playback.value = null
    controller.frame.value = null
    controller.refusal.value = ''
  }

  async function playDefaultRun(run: SharedRun): Promise<void> {
    variantId.value = ''
    const request = (defaultRunRequest = ++latestRequest)
    await loadRun(run, request, '', run)
    if (request === defaultRunRequest && controller.playback.value && !controller.reducedMotion.value)
      controller.setPlayback({ ...controller.playback.value, startedAt: Date.now() })
  }

  async function openFragment(fragment: string): Promise<void> {
    const [encoded, linkedVariantId = ''] = fragment.split(VARIANT_SEPARATOR)
    variantId.value = linkedVariantId
    const challenge = challengeNamed(encoded)?.scenario
    if (challenge) return open(startOf(challenge))
    const request = ++latestRequest
    const link = await openLink(encoded, findScenario)
    if (request !== latestRequest) return
    if (link.ok) return showShared(link.run, link.notice, request)
    // The link is invalid: start its scenario from the beginning if that much could be read.
    await loadRun(link.scenario ? startOf(link.scenario) : source.value, request, link.error)
  }

  async function showShared(run: SharedRun, message: string | null, request: number): Promise<void> {
    // Cue 0 at time 0 means "start at the first cue", whenever that cue occurs (see `startOf`).
    const isAtStart = run.cue === 0 && run.at === 0 && run.log.length === 0
    await loadRun(run, request, message ?? '', isAtStart ? { log: [] } : run)
  }

  async function tryNextSeed(): Promise<void> {
    const { seed, settings, scenario: base } = source.value
    const request = ++latestRequest
    const world = await loadWorldOf(base)
    for (let i = 1; i <= MAX_SEED_ATTEMPTS && request === latestRequest; i++) {
      const next = (seed + i) % SEED_COUNT
      const run = openRun(world, playedScenario({ ...source.value, seed: next, log: [], at: 0 }))
      const outcome = await recorder.record(run, ['end'])
      if (outcome === 'cancelled') notice.value = CHANGE_CANCELLED
      if (outcome !== 'done' || request !== latestRequest) return
      if (scenarioError(run) === '') return open({ scenario: base, seed: next, settings })
      await promiseTimeout(0)
    }
    if (request === latestRequest)
      notice.value = `Aucun des ${MAX_SEED_ATTEMPTS} tirages suivants ne mène à cette histoire.`
  }

  function goToCue(cue: number): void {
    const before = controller.playback.value
    if (!before || cue < 0 || cue >= cuesOf(scenario.value).length) return
    controller.refusal.value = ''
    whenRecorded([], 0, () => {
      const run = runOf(scenario.value, [])
      const isNextCue = cue === currentCue() + 1
      const target = pausedAtCue(run, cue, before.version + 1, WINDOW_ID)
      // Play from the current time or, when leaving a user's branch, from the previous cue.
      const from =
        controller.branch.value === ''
          ? (controller.frame.value?.at ?? before.from)
          : cueInstant(run, Math.max(0, cue - 1))
      const movement =
        isNextCue && !controller.reducedMotion.value ? { from, startedAt: Date.now(), to: target.from } : {}
      // Keeps the view options, but closes the inspector. The bet is kept only for the next cue, which reveals the
      // result.
      const { viewOptions, speed } = before
      controller.setPlayback({
        ...target,
        ...movement,
        speed,
        viewOptions: { ...viewOptions, subject: null, bet: isNextCue ? viewOptions.bet : -1 },
      })
    })
  }

  function updateUrl(): void {
    if (!ready.value || latestRequest === defaultRunRequest || !controller.playback.value) return
    const run = toSharedRun(controller, source.value)
    // The frame may not have reached an action that has just been taken.
    const at = controller.playing.value ? Math.max(run.at, run.log.at(-1)?.at ?? 0) : run.at
    replaceFragment(fragmentOfRun({ ...run, at }, variantId.value))
  }

  // At each action and pause; doing so on every frame would be wasted work.
  watch([() => controller.playback.value?.version, controller.playing, source, variantId], updateUrl, { flush: 'post' })

  /** The cue being played to, otherwise the last one passed; -1 before the first. */
  function currentCue(): number {
    const playback = controller.playback.value
    return playback === null || playback.to !== null
      ? (playback?.cue ?? 0)
      : (controller.frame.value?.cue ?? playback.cue)
  }

  return {
    ...controller,
    source,
    scenario,
    notice,
    variantId,
    sharedLog,
    ready,
    live,
    progress: recorder.progress,
    cancel: recorder.cancel,
    open,
    openFragment,
    tryNextSeed,
    playDefaultRun,
    goToCue,
    openShared: (run, message) => showShared(run, message, ++latestRequest),
    cue: computed(currentCue),
    revert: () => whenRecorded([], 0, () => controller.backToScenario(Math.max(0, currentCue()))),
  }
}

/** Returns a message naming the scenario step that fails under the run's seed, or '' if none does. */
const scenarioError = (run: Run): string => failureOf(() => playStory(run))
