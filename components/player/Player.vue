<script setup lang="ts">
/**
 * Plays a run: verdict, scene, menus, side panel, caption and controls. It knows neither clicks nor URLs: `SlidePlayer`
 * and `Lab` connect it to their page.
 */
import { computed, defineAsyncComponent, reactive, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { Frame } from '../../sim/ui/run.ts'
import { DEFAULT_VIEW_OPTIONS } from './playback/playback.ts'
import type { PlaybackController } from './playback/usePlaybackController.ts'
import { replayLayout } from '../../composables/replay-state.ts'
import Narration from './narration/Narration.vue'
import SceneDescription from './narration/SceneDescription.vue'
import type { Step } from './narration/speech.ts'
import PlayerBar from './controls/PlayerBar.vue'
import ActionMenu from './ActionMenu.vue'
import { applyRepair } from './card/apply-repair.ts'
import type { Card } from './card/card.ts'
import { commandsOf } from './command-list.ts'
import FlowsOption from './FlowsOption.vue'
import PlayerChoices from './PlayerChoices.vue'
import { JOURNAL, LEGEND, type AnyRenderer, type PlayerLayout } from '../scene/renderer.ts'
import SidePanel from './panels/SidePanel.vue'
import SlideCaption from './SlideCaption.vue'
import { useInteraction } from './useInteraction.ts'
import { useLatestEvent } from './useLatestEvent.ts'
import VerdictLine from './VerdictLine.vue'
import RunScene from './RunScene.vue'

const CommandList = defineAsyncComponent(() => import('./CommandList.vue'))
const StepControls = defineAsyncComponent(() => import('./controls/StepControls.vue'))

const {
  layout,
  renderer,
  controller,
  frame,
  caption,
  cue,
  live,
  panel = 'none',
} = defineProps<{
  layout: PlayerLayout
  renderer: AnyRenderer
  controller: PlaybackController<unknown>
  frame: Frame<unknown>
  caption: string
  cue: number
  live: boolean
  portrait?: boolean
  narrow?: boolean
  panel?: string
  /** Keeps room for a strip that only some clicks show. */
  reservesStrip?: boolean
  /** Lets the phone's bar step from cue to cue. */
  cueCount?: number
}>()
const emit = defineEmits<{ revert: []; share: []; goToCue: [cue: number] }>()

const isPhone = computed(() => layout === 'phone')
const isLab = computed(() => layout === 'page' || isPhone.value)
/** False once the user has acted. */
const isScripted = computed(() => controller.branch.value === '')
/** The replay player has its own bar and tells the story itself, until the visitor acts. */
const isLedByReplay = computed(() => replayLayout.value !== null && isScripted.value)
const viewOptions = computed(() => controller.playback.value?.viewOptions ?? DEFAULT_VIEW_OPTIONS)
const interaction = reactive(useInteraction(() => ({ layout, renderer, controller, frame, cue, live })))

/** The lab opens on the talk's picture. Details add terms and logs, and replace the legend by the journal. */
const showsDetail = ref(false)
const defaultPanel = computed(() => (panel === LEGEND.id && showsDetail.value ? JOURNAL.id : panel))
const shownPanel = computed(() => viewOptions.value.panel || defaultPanel.value)
/** Slides show the default panel as a one-line strip if it has one. Selecting the panel opens the full version. */
const strip = computed(() =>
  layout === 'slide' && !viewOptions.value.panel ? renderer.strips?.find(({ id }) => id === panel) : undefined,
)
/** The details of one object take the panel's place. */
const isInspecting = computed(() => viewOptions.value.subject !== null)
const hasSidePanel = computed(() => (shownPanel.value !== 'none' && !strip.value) || (live && isInspecting.value))

const offScriptCaption = computed(() =>
  replayLayout.value ? '«\u00A0Reprendre\u00A0» ramène à la conférence.' : 'À vous de jouer.',
)
const shownCaption = computed(() => caption || (isScripted.value ? '' : offScriptCaption.value))
const isJournalInView = computed(() => shownPanel.value === JOURNAL.id && !isPhone.value)
/** The lab has no speaker, so events fill in for a caption. After an action, a journal in view already lists them. */
const showsLatestEvent = computed(() => isLab.value && !caption && (isScripted.value || !isJournalInView.value))
const latestEvent = useLatestEvent(controller, () => showsLatestEvent.value)

/** With reduced motion, the still that the user has stepped to. */
const step = shallowRef<Step | null>(null)
const isMoreOpen = ref(false)
const root = useTemplateRef('root')

watch([() => cue, () => live], () => (step.value = null))
// Only one overlay is open at a time.
watch([() => interaction.menu, () => interaction.isCommandListOpen], overlays => {
  if (overlays.some(Boolean)) isMoreOpen.value = false
})

function showPanel(id: string): void {
  controller.setViewOptions({ panel: id, subject: null })
  if (isPhone.value) root.value?.scrollIntoView?.({ block: 'nearest' })
}

defineExpose({ openCommandList: interaction.openCommandList })

/** Where the page offers this cluster's console, the card sends there rather than to another story. */
const withConsoleAdvice = (card: Card): Card =>
  card.link ? { ...card, link: undefined, next: `${card.next} Dans la console, help en donne les commandes.` } : card
</script>

<template>
  <div ref="root" class="player" :class="`in-${layout}`">
    <VerdictLine
      v-if="interaction.banner"
      class="player-verdict"
      v-bind="$slots.offer ? withConsoleAdvice(interaction.banner) : interaction.banner"
      :mobile="isPhone"
      @repair="applyRepair(controller, interaction.confirmRepair())"
    />
    <div
      class="stage-row"
      :class="{ 'alone': !hasSidePanel, 'with-legend': shownPanel === LEGEND.id && !isInspecting }"
    >
      <div class="stage-scene">
        <RunScene
          v-bind="{ renderer, frame, portrait, narrow }"
          :interactive="live"
          :alive="live && controller.isAlive.value"
          :focus="controller.focusAt(cue)"
          :messages="viewOptions.messages"
          :detail="showsDetail"
          :shows-control-plane="isLab"
          @open="interaction.openMenu"
        />
        <ActionMenu
          v-if="interaction.menuProps && live"
          :key="interaction.menuProps.title"
          class="player-sheet"
          v-bind="interaction.menuProps"
        />
        <CommandList
          v-if="interaction.isCommandListOpen && live"
          class="player-sheet listing"
          :commands="commandsOf(renderer, frame.view)"
          :search-words-of="interaction.searchWordsOf"
          @choose="interaction.choose"
          @close="interaction.close"
        />
      </div>
      <div v-if="hasSidePanel" class="player-sheet stage-side" :data-panel="shownPanel">
        <SidePanel
          class="stage-panel"
          v-bind="{ renderer, controller, frame }"
          :panel="shownPanel"
          :interactive="live"
        />
        <button
          v-if="isPhone && !isInspecting"
          type="button"
          class="close-panel"
          aria-label="Fermer le panneau"
          @pointerdown.prevent
          @click="showPanel('none')"
        >
          ✕
        </button>
        <slot name="beside" />
      </div>
    </div>
    <div class="run-caption">
      <template v-if="isLab">
        <p class="refused" role="status">{{ controller.refusal.value }}</p>
        <slot name="offer" />
        <p v-if="!controller.refusal.value" :class="{ 'latest-event': showsLatestEvent }">
          {{ latestEvent || shownCaption }}
        </p>
      </template>
      <slot v-else name="caption">
        <SlideCaption :text="shownCaption" :cues="controller.hasBranches.value ? [] : controller.captions.value" />
      </slot>
      <slot v-if="!hasSidePanel" name="beside" />
      <PlayerChoices
        v-if="live"
        :controller="controller"
        :cue="cue"
        :bet-only="isPhone"
        :in-lab="isLab"
        @revert="emit('revert')"
      />
    </div>
    <Narration
      :enabled="live && !isLedByReplay"
      :playing="controller.playing.value"
      :at="frame.at"
      :caption="shownCaption"
      :verdict="interaction.spokenVerdict"
      :step="step"
      :narrate="controller.narrate"
    />
    <SceneDescription v-if="live" :renderer="renderer" :frame="frame" :still="!controller.playing.value" />
    <p v-if="live && layout === 'slide'" class="run-refusal" role="status">{{ controller.refusal.value }}</p>
    <div v-if="strip || reservesStrip" class="stage-strip">
      <component :is="strip.component" v-if="strip" v-bind="strip.propsOf({ frame, controller, interactive: live })" />
    </div>
    <PlayerBar
      v-if="isLab || (layout === 'slide' && live && !isLedByReplay)"
      v-model:more-open="isMoreOpen"
      v-bind="{ layout, renderer, controller, at: frame.at, cue, cueCount, live, panel: shownPanel }"
      @go-to-cue="emit('goToCue', $event)"
      @panel="showPanel"
      @command-list="interaction.openCommandList"
      @choose="interaction.choose"
      @share="emit('share')"
    >
      <template #extra>
        <PlayerChoices
          v-if="isPhone"
          :controller="controller"
          :cue="cue"
          in-lab
          @bet="isMoreOpen = false"
          @revert="((isMoreOpen = false), emit('revert'))"
        />
        <StepControls
          v-if="live && isScripted && controller.reducedMotion.value"
          :controller="controller"
          :cue="cue"
          :at="frame.at"
          @step="step = $event"
        />
        <label v-if="isLab" class="option detail-toggle">
          <input v-model="showsDetail" type="checkbox" />Détails
        </label>
      </template>
      <template #more><slot name="more" /><FlowsOption v-if="isLab" /></template>
    </PlayerBar>
  </div>
</template>

<style src="./player.css" scoped></style>
<style src="./player-phone.css" scoped></style>
