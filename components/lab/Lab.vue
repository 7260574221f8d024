<script setup lang="ts">
/**
 * One run in the lab: the scenario, challenge or custom cluster that the URL's fragment encodes. The etcd bench is a
 * running default cluster with its settings form.
 */
import { computed, defineAsyncComponent, nextTick, onMounted, useTemplateRef, watch, watchEffect } from 'vue'
import { useEventListener, useMediaQuery } from '@vueuse/core'
import { challengeOf } from './challenges.ts'
import { slidesTitle } from '../../composables/slidev.ts'
import { usePanel } from '../../composables/usePanel.ts'
import type { TraceImport } from '../share/traceFile.ts'
import { BENCH_FRAGMENT, fragmentOf } from './fragment.ts'
import { useLab } from './useLab.ts'
import RecordingProgress from '../share/RecordingProgress.vue'
import TraceDrop from '../share/TraceDrop.vue'
import SiteLinks from '../site/SiteLinks.vue'
import Player from '../player/Player.vue'
import { useRenderer } from '../player/worlds.ts'
import { customClusterScenario, defaultRun, customClusterOf, type CustomCluster } from './custom-cluster.ts'
import CustomClusterForm from './CustomClusterForm.vue'
import { useFocusRecovery } from './useFocusRecovery.ts'
import ChallengeList from './ChallengeList.vue'
import LabAdvanced from './LabAdvanced.vue'
import LabChallenge from './LabChallenge.vue'
import LabCues from './LabCues.vue'
import LabHead from './LabHead.vue'
import LabLinks from './LabLinks.vue'
import './challenge.css'
import './console.css'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import { hasModifier, onSlashKey } from '../../composables/focus.ts'

const LabComparison = defineAsyncComponent(() => import('./LabComparison.vue'))
const RecoveryOffer = defineAsyncComponent(() => import('./RecoveryOffer.vue'))
const RunShare = defineAsyncComponent(() => import('../share/RunShare.vue'))

const lab = useLab(defaultRun())
const { frame, error, notice, source, cue, captions, live, digest, progress, variantId } = lab

const renderer = useRenderer(() => (frame.value ? source.value.scenario.world : undefined), lab.showError)

const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
const isUpright = useMediaQuery(BREAKPOINTS.upright)
const isTouchScreen = useMediaQuery(BREAKPOINTS.touch)
/** A phone or tablet in either orientation. */
const isMobile = computed(() => isNarrow.value || isTouchScreen.value)
const hint = computed(() => `${isTouchScreen.value ? 'Touchez' : 'Cliquez sur'} un membre, un site ou un lien.`)
/** Null for other scenarios and while loading. */
const customCluster = computed(() => (lab.ready.value || error.value ? customClusterOf(source.value.scenario) : null))
const challenge = computed(() => challengeOf(source.value))
const listsChallenges = computed(() => customCluster.value !== null || challenge.value !== undefined)
/** A story tells its own recovery, and a challenge has its own goal. */
const offersRecovery = computed(
  () => source.value.scenario.world === 'etcd' && lab.branch.value !== '' && !challenge.value,
)
/** A challenge has its own place for the console. */
const showsConsole = computed(() => lab.playback.value?.viewOptions.panel === 'console' && !challenge.value)
/** A tablet has room above the console for the sites side by side. */
const stacksSites = computed(() => isUpright.value && !challenge.value && (isNarrow.value || !showsConsole.value))
const isLarge = useMediaQuery(BREAKPOINTS.large)
const hasRoomAbove = computed(() => isLarge.value && !isMobile.value)
const caption = computed(() => {
  // After a user action, the scripted captions no longer apply.
  if (lab.branch.value) return ''
  if (customCluster.value) return hint.value
  return captions.value.length === 1 || lab.isPausedAtCue(cue.value) ? captions.value[cue.value] : ''
})
/** The same cluster with one setting changed, for comparison. A custom scenario may have none. */
const variants = computed(() => renderer.value?.variantsOf?.(lab.scenario.value.description as never) ?? [])
const selectedVariant = computed(() => variants.value.find(({ id }) => id === variantId.value))
/** The open `<LabComparison>`. It exposes its two sides and summary, from which `<RunShare>` draws its `image`. */
const comparison = useTemplateRef('comparison')
const { content: isSharing, ...sharing } = usePanel<true>()
const player = useTemplateRef('player')
const page = useTemplateRef('page')
const head = useTemplateRef('head')
const heading = () => head.value?.heading ?? null

watchEffect(() => {
  document.title = `${source.value.scenario.title} · Labo · ${slidesTitle}`
})
useFocusRecovery(page, heading)
// With the console, the player may be taller than a phone's screen.
watch(
  [showsConsole, player, isUpright],
  ([isOpen], [wasOpen]) => {
    if (!isMobile.value || !(isOpen || wasOpen)) return
    page.value?.querySelector('.player')?.scrollIntoView?.({ block: 'end' })
  },
  { flush: 'post' },
)

onMounted(() => {
  // The link that led here may have been at the bottom of another part of the lab.
  scrollTo({ top: 0 })
  void openFromUrl()
})
// Fires when a link is followed, but not for the lab's own `replaceState` calls.
useEventListener(window, 'hashchange', async () => {
  await openFromUrl()
  await nextTick()
  heading()?.focus()
})
onSlashKey(() => player.value?.openCommandList())

// Space and Enter toggle playback unless a control handles them.
useEventListener(window, 'keydown', event => {
  const isPlayKey = event.key === ' ' || event.key === 'Enter'
  if (!isPlayKey || event.defaultPrevented || event.repeat || hasModifier(event) || !frame.value || !isSceneInView())
    return
  if (
    event.target instanceof Element &&
    event.target.closest(
      'a, button, input, select, textarea, summary, dialog, [role=button], [role=menu], [role=dialog]',
    )
  )
    return
  event.preventDefault()
  lab.toggle()
})

const isSceneInView = () => (page.value?.querySelector('.stage-scene')?.getBoundingClientRect().bottom ?? -1) >= 0

function openFromUrl(): Promise<void> {
  const fragment = fragmentOf(location.href)
  sharing.close()
  return fragment === BENCH_FRAGMENT ? lab.playDefaultRun(defaultRun()) : lab.openFragment(fragment)
}

function openTrace({ run, notice: message }: Extract<TraceImport, { ok: true }>): void {
  void lab.openShared(run, message)
  // The file picker is at the bottom of the page.
  heading()?.focus()
}

async function build(customCluster: CustomCluster): Promise<void> {
  const { seed, settings } = source.value
  await lab.open({ scenario: customClusterScenario(customCluster, seed), seed, settings })
  // A custom cluster has no cues to step through, so play it and scroll it into view.
  if (!lab.playing.value) lab.toggle()
  scrollTo({ top: 0 })
}

/** Starts with the number of sites where it can vary, since that is the talk's question. */
function toggleComparison(): void {
  variantId.value = selectedVariant.value
    ? ''
    : (variants.value.find(({ id }) => id === 'sites') ?? variants.value[0]).id
}
</script>

<template>
  <div
    ref="page"
    class="lab"
    :class="{ 'mobile': isMobile, 'with-challenge': challenge, 'with-console': showsConsole }"
    lang="fr"
  >
    <LabHead
      ref="head"
      :title="source.scenario.title"
      :is-custom-cluster="customCluster !== null"
      :is-challenge="challenge !== undefined"
      :mobile="isMobile"
      :has-menu="hasRoomAbove"
    />
    <p v-if="progress !== null" class="recording" role="status">
      Simulation en cours… <RecordingProgress :progress="progress" @cancel="lab.cancel" />
    </p>
    <p v-if="notice" class="notice" role="status">
      <span>{{ notice }}</span><button v-if="isMobile" type="button" aria-label="Fermer" @click="notice = ''">
        <svg viewBox="0 0 20 20" aria-hidden="true"><path d="M4 4l12 12M16 4 4 16" /></svg>
      </button>
    </p>
    <main class="run" :data-digest="digest" :data-at="frame?.at">
      <ChallengeList v-if="listsChallenges && hasRoomAbove" :current="source.scenario.id" />
      <div class="lab-stage">
        <LabChallenge v-if="challenge" :key="challenge.scenario.id" v-bind="{ challenge, lab, renderer }" />
        <p v-if="error" class="error" role="alert">{{ error }}</p>
        <p v-else-if="!frame || !renderer" role="status">
          {{ progress === null ? 'Chargement de la simulation…' : '' }}
        </p>
        <Player
          v-else
          :key="String(isMobile)"
          ref="player"
          :layout="isMobile ? 'phone' : 'page'"
          :renderer="renderer"
          :controller="lab"
          :frame="frame"
          :caption="caption"
          :cue="cue"
          :cue-count="captions.length"
          :live="live"
          :portrait="isMobile && stacksSites"
          :narrow="isNarrow && isUpright && !!challenge"
          :panel="hasRoomAbove && !challenge ? 'legend' : 'none'"
          @revert="lab.revert"
          @share="sharing.open(true)"
          @go-to-cue="lab.goToCue"
        >
          <template v-if="offersRecovery" #offer><RecoveryOffer :lab="lab" /></template>
          <template v-if="isMobile" #more><SiteLinks current="labo" /></template>
        </Player>
      </div>
      <div class="lab-buttons">
        <LabCues
          v-if="!isMobile && !error && frame && renderer && captions.length > 1"
          :cue="cue"
          :captions="captions"
          @go="lab.goToCue"
        />
        <button
          v-if="variants.length > 0 && !challenge"
          type="button"
          :aria-expanded="!!selectedVariant"
          @click="toggleComparison"
        >
          Comparer avec une variante
        </button>
        <button v-if="!isMobile && frame && renderer" type="button" @click="sharing.open(true)">Partager…</button>
      </div>
      <template v-if="frame && renderer">
        <LabComparison
          v-if="selectedVariant"
          ref="comparison"
          :renderer="renderer"
          :lab="lab"
          :frame="frame"
          :variant="selectedVariant"
          :variants="variants"
          @choose="variantId = $event"
          @share="sharing.open(true)"
          @close="toggleComparison"
        />
        <RunShare
          v-if="isSharing"
          :renderer="renderer"
          :controller="lab"
          :source="source"
          :variant="selectedVariant?.id"
          :image="comparison"
          @close="sharing.close"
        />
      </template>
      <ChallengeList v-if="listsChallenges && !hasRoomAbove" :current="source.scenario.id" />
      <CustomClusterForm v-if="customCluster" :cluster="customCluster" @build="build" />
      <LabAdvanced v-if="!challenge" :lab="lab" :renderer="renderer" />
      <LabLinks v-if="!isMobile && !hasRoomAbove" :current="customCluster ? BENCH_FRAGMENT : undefined" />
      <TraceDrop @open="openTrace" />
    </main>
  </div>
</template>
