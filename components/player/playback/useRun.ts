/**
 * Connects a simulation run to a slide: each click plays to the next cue. The player's state, a `Playback`, is shared
 * with the other browser windows through `session`.
 *
 * Previews, the overview, print, background slides and slides with `still` in their frontmatter just show the frame at
 * the click's cue.
 */
import { computed, onMounted, onUnmounted, ref, shallowRef, watch } from 'vue'
import { cueInstant, findChoice, outcomeCueOf, withChoice } from '../../../sim/ui/run.ts'
import { slideAlias } from '../../../composables/place.ts'
import { exposeToPlayer, replaySpeed } from '../../../composables/replay-state.ts'
import { currentRun } from './current-run.ts'
import { DEFAULT_VIEW_OPTIONS, isNewer, includesActionsOf, lastChoiceOf, type Playback } from './playback.ts'
import { pausedAtCue, playingToCue } from './playhead.ts'
import { clickCountOf, loadWorldOf, runOf } from './runs.ts'
import { scenarioOf } from './scenario-lookup.ts'
import { useSession } from '../../windows/session.ts'
import { useLive, useSlideContext } from '../../../composables/slidev.ts'
import { onSimulationShortcut } from '../../windows/key-actions.ts'
import { usePlaybackController } from './usePlaybackController.ts'
import { CHOICE_SECONDS } from './usePlayhead.ts'
import type { SlideRun } from './slide-run.ts'

/** Version of a local-only playback. Any playback from another window supersedes it. */
const UNPUBLISHED = 0

/** Reads `scenario`, `choices`, `still` and `clickDurations` in the slide's frontmatter (`setup/preparser.ts`). */
export function useRun<V = unknown>(): SlideRun<V> {
  const { $clicksContext, $frontmatter, $page } = useSlideContext()
  const isStill = $frontmatter.still === true
  const isSlideLive = useLive()
  const session = useSession()
  const scenarioOrError = scenarioOf($frontmatter.scenario)
  const scenario = shallowRef(typeof scenarioOrError === 'string' ? null : scenarioOrError)
  const ready = ref(false)
  const isViewed = computed(() => isSlideLive.value && ready.value)
  const live = computed(() => isViewed.value && !isStill)
  const key = `${slideAlias({ no: $page.value, meta: { slide: { frontmatter: $frontmatter } } })}/${scenario.value?.id}`
  const windowId = () => session.value?.id ?? 'seul'

  const sharedPlayback = () => session.value?.shownPlaybacks.value[key]
  /** Latest playback version broadcast by any window, at any click. */
  const latestVersion = () => session.value?.playbacks[key]?.version ?? 0
  const publish = (playback: Playback) => session.value?.publishPlayback(key, playback)

  const controller = usePlaybackController<V>({
    scenario,
    ready,
    live,
    clickDurations: $frontmatter.clickDurations?.map(seconds =>
      $frontmatter.choices ? Math.min(seconds, CHOICE_SECONDS) : seconds,
    ),
    transitionRate: () => replaySpeed.value,
    windowId,
    latestVersion,
    publish(playback) {
      publish(playback)
      // A choice stands for the click that leads to its outcome, so that the next click moves on.
      if (playback.choice && playback.cue !== step.value) $clicksContext.current += playback.cue - step.value
    },
    // If a presenter's window is open, it applies the change and broadcasts the result.
    defer: change => session.value?.requestChange(key, change) ?? false,
  })
  const { playback, error, refusal, reducedMotion, captureErrors, setPlayback } = controller
  if (typeof scenarioOrError === 'string') error.value = scenarioOrError

  const step = ref(0)
  let isUnmounted = false

  onMounted(() => {
    if (!scenario.value) return
    // A run is loaded too late to register clicks: the slide's frontmatter says how many there are.
    const clicks = clickCountOf(scenario.value)
    const clicksInfo = $clicksContext.calculateSince('+1', clicks)
    // `currentOffset` is 0 on the first click, so -1 before it. Without click information, show the last cue.
    if (clicksInfo) {
      watch(
        clicksInfo.currentOffset,
        offset => {
          step.value = Math.min(Math.max(offset + 1, 0), clicks)
        },
        { immediate: true, flush: 'sync' },
      )
    } else {
      step.value = clicks
    }
    loadWorldOf(scenario.value).then(start, controller.showError)
  })
  onUnmounted(() => {
    isUnmounted = true
    controller.stop()
  })

  const scriptedRun = (choice?: string) => runOf(withChoice(scenario.value!, choice), [])

  /** The choice that was picked last is played at its own click, and only remembered at the others. */
  function choicesAt(cue: number, latest?: Playback | null): Pick<Playback, 'choice' | 'earlierChoice'> {
    const picked = findChoice(scenario.value!, lastChoiceOf(latest))
    return picked && outcomeCueOf(picked) === cue ? { choice: picked.name } : { earlierChoice: picked?.name }
  }

  function pauseAtStep(): void {
    const choices = choicesAt(step.value, sharedPlayback())
    setPlayback({ ...pausedAtCue(scriptedRun(choices.choice), step.value, UNPUBLISHED, windowId()), ...choices })
  }

  function start(): void {
    if (isUnmounted) return
    ready.value = true
    // Entering or leaving the slide changes its step too, but is no click: the shared playback must survive it.
    watch([step, live], ([cue, isLive], [previousCue, wasLive]) =>
      captureErrors(() => (isLive === wasLive ? moveTo(cue, previousCue) : resume())),
    )
    captureErrors(resume)
    watch(
      [live, session],
      ([isLive, currentSession], _, onCleanup) => {
        if (isLive && currentSession) onCleanup(currentSession.onChangeRequest(key, controller.commitChange))
      },
      { immediate: true },
    )
    watch(
      sharedPlayback,
      (remote, before) =>
        captureErrors(() => {
          if (remote) adopt(remote)
          // A new visit or a new session (« Nouvelle séance ») cleared it, so versions restart from zero.
          else if (before) pauseAtStep()
        }),
      { immediate: true },
    )
  }

  /** Follows a slide click: animates to the next cue or jumps to any other, and tells the other windows. */
  function moveTo(cue: number, previousCue: number): void {
    refusal.value = ''
    const remote = sharedPlayback()
    // The leading window's playback for this cue arrived before the click itself.
    if (
      live.value &&
      session.value?.isFollowing() &&
      remote?.cue === cue &&
      (session.value.isAudienceDevice() || remote.version > (playback.value?.version ?? 0))
    )
      return setPlayback(remote)
    const version = live.value ? Math.max(playback.value?.version ?? 0, latestVersion()) + 1 : UNPUBLISHED
    const animates = live.value && cue === previousCue + 1 && !reducedMotion.value
    // A choice made here is published again, in case another window has played the default.
    const local = playback.value
    const choices = choicesAt(cue, local?.cue === cue && local.choice ? local : session.value ? remote : local)
    // A follower's author sorts first, so that the playback of the window that moved wins at an equal version.
    const author = session.value?.isFollowing() ? ` ${windowId()}` : windowId()
    const scripted = animates
      ? playingToCue(scriptedRun(choices.choice), cue, Date.now(), version, author)
      : pausedAtCue(scriptedRun(choices.choice), cue, version, author)
    // Keep the open panel. Keep the poll answer (`bet`, -1 for none) only for the next cue, which reveals the result.
    const viewOptions = playback.value?.viewOptions ?? DEFAULT_VIEW_OPTIONS
    const next = {
      ...scripted,
      ...choices,
      viewOptions: {
        ...viewOptions,
        subject: null,
        bet: cue === previousCue + 1 && controller.betAt(cue) ? viewOptions.bet : -1,
      },
    }
    setPlayback(next)
    if (live.value) publish(next)
  }

  /** An inactive slide shows its cue. When it becomes active, it resumes the shared playback. */
  function resume(): void {
    const remote = sharedPlayback()
    if (live.value && remote?.cue === step.value) setPlayback(remote)
    else pauseAtStep()
  }

  /** Shows the session's playback if it is for this click. */
  function adopt(remote: Playback): void {
    if (!live.value || remote.cue !== step.value || remote === playback.value) return
    // The session has merged what this window published, so only a playback that brings nothing new is skipped. An
    // audience device publishes nothing, and always adopts.
    const local = playback.value
    const isUpToDate = local?.epoch === remote.epoch && isNewer(local, remote) && includesActionsOf(local, remote)
    if (isUpToDate && !session.value?.isAudienceDevice()) return
    setPlayback(remote)
  }

  const caption = computed(() => (controller.isPausedAtCue(step.value) ? controller.captions.value[step.value] : ''))

  function finishStep(): void {
    const cueTime = cueInstant(scriptedRun(playback.value?.choice), step.value)
    if (!controller.playing.value && (controller.frame.value?.at ?? cueTime) < cueTime) controller.resume(cueTime)
  }

  const slideRun: SlideRun<V> = {
    ...controller,
    world: scenario.value?.world,
    caption,
    step,
    live,
    isViewed,
    revert: () => controller.backToScenario(step.value, playback.value?.choice),
    restartStep: () => captureErrors(() => moveTo(step.value, Math.max(0, step.value - 1))),
    finishStep: () => captureErrors(finishStep),
    skipToCue: () => captureErrors(() => controller.seek(cueInstant(controller.run(), step.value))),
  }
  // The R key discards the user's actions.
  onSimulationShortcut('scenario', () => {
    if (live.value) slideRun.revert()
  })
  // Lets the self-paced replay of the talk control the run on the slide being viewed.
  exposeToPlayer(currentRun, () => (isViewed.value ? slideRun : null))
  return slideRun
}
