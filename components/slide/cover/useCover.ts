/**
 * The simulated cluster on the cover slide. Online readers can stop and restart members and sites, and move a vote to
 * the third zone. During a presentation its leader fails automatically while the audience arrives. It is not
 * synchronized between windows.
 */
import { computed, onScopeDispose, ref, watch, type ComputedRef } from 'vue'
import { useIntervalFn } from '@vueuse/core'
import { cover } from '../../../sim/ui/catalogue.ts'
import { majorityOf, type EtcdDescription, type EtcdView } from '../../../sim/ui/etcd.ts'
import type { Scenario } from '../../../sim/ui/run.ts'
import { MAX_PLAYHEAD, pausedAtCue } from '../../player/playback/playhead.ts'
import { prepareRun } from '../../player/playback/recording.ts'
import { runOf } from '../../player/playback/runs.ts'
import { usePlaybackController } from '../../player/playback/usePlaybackController.ts'
import { isSiteLost } from '../../scene/topology/site-loss.ts'

/** Seconds before the leader is stopped, then before it is restarted: slow enough to follow at a glance. */
const UP_SECONDS = 12
const DOWN_SECONDS = 9
/** Enough time for a new leader to be elected, µs. */
const ELECTION_TIME = 4_000_000
const WINDOW_ID = 'accueil'
export const THIRD_ZONE = 'C'
export const MOVED_MEMBER = 'm2'

function withThirdZone(scenario: Scenario): Scenario {
  const description = scenario.description as EtcdDescription
  const sites = [...description.sites.filter(({ name }) => name !== THIRD_ZONE), { name: THIRD_ZONE }]
  const members = description.members.map(m => (m.name === MOVED_MEMBER ? { ...m, site: THIRD_ZONE } : m))
  return { ...scenario, description: { ...description, sites, members } }
}

/**
 * @param live whether the cover is visible
 * @param isInteractive whether a reader controls the cluster; otherwise failures are injected automatically
 */
export function useCover(live: ComputedRef<boolean>, isInteractive: ComputedRef<boolean>) {
  const ready = ref(false)
  const hasThirdZone = ref(false)
  const scenario = computed(() => (hasThirdZone.value ? withThirdZone(cover) : cover))
  const controller = usePlaybackController<EtcdView>({
    scenario,
    ready,
    live: computed(() => live.value && ready.value),
    windowId: () => WINDOW_ID,
  })
  const { frame, playing, refusal, reducedMotion } = controller
  onScopeDispose(controller.stop)

  function restart(): void {
    controller.setPlayback(pausedAtCue(runOf(scenario.value, []), 0, 1, WINDOW_ID))
  }
  void prepareRun(cover).then(() => {
    ready.value = true
    restart()
  })
  // A cluster without a quorum could not move a member, so the other layout starts with everything running.
  watch(hasThirdZone, restart, { flush: 'sync' })
  watch(isInteractive, () => (hasThirdZone.value = false))

  /** The run then rests, and only its heartbeats move. */
  function playElectionTime(): void {
    const end = frame.value!.at + ELECTION_TIME
    if (reducedMotion.value) controller.seek(end)
    else controller.resume(end)
  }

  function act(action: Parameters<typeof controller.act>[0]): void {
    controller.act(action)
    playElectionTime()
  }

  const members = computed(() => frame.value?.view.members ?? [])
  // A split vote takes longer.
  watch([frame, playing], () => {
    if (!frame.value || playing.value || refusal.value) return
    const hasMajority = members.value.filter(m => m.status === 'up').length >= majorityOf(members.value.length)
    if (hasMajority && !frame.value.view.served.can) playElectionTime()
  })

  /** Switched off as a whole, rather than member by member. */
  const isSiteOff = (site: string) => members.value.some(m => m.site === site && m.exit === 'site-lost')

  function toggleSite(site: string): void {
    act({ type: isSiteLost(members.value, site) ? 'restore-site' : 'lose-site', site })
  }

  function toggleMember(name: string): void {
    const member = members.value.find(m => m.name === name)
    if (!member) return
    if (isSiteOff(member.site)) toggleSite(member.site)
    else act({ type: member.status === 'up' ? 'crash' : 'restart', member: name })
  }

  let idleSeconds = 0
  const autoplay = useIntervalFn(
    () => {
      const stoppedMember = members.value.find(m => m.status !== 'up')
      if (++idleSeconds < (stoppedMember ? DOWN_SECONDS : UP_SECONDS)) return
      idleSeconds = 0
      // The cover may stay up for hours, and a run keeps its whole history.
      if (!stoppedMember && (frame.value?.at ?? 0) > MAX_PLAYHEAD) return restart()
      const next = stoppedMember ?? members.value.find(m => m.role === 'leader')
      if (next) toggleMember(next.name)
    },
    1_000,
    { immediate: false },
  )
  watch(
    [live, isInteractive, reducedMotion],
    () => {
      if (live.value && !isInteractive.value && !reducedMotion.value) autoplay.resume()
      else autoplay.pause()
    },
    { immediate: true },
  )

  return { frame, members, hasThirdZone, isSiteOff, toggleSite, toggleMember }
}
