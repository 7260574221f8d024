<script setup lang="ts">
/**
 * The area beside a simulation's drawing. It shows the inspector if the user is inspecting a machine or message
 * (`subject`), otherwise the selected panel, by default the event log (journal).
 */
import { computed, defineAsyncComponent, ref } from 'vue'
import type { Frame, JournalEntry } from '../../../sim/ui/run.ts'
import { inspectionAt, journalAt } from '../playback/queries.ts'
import type { PlaybackController } from '../playback/usePlaybackController.ts'
import Journal from './Journal.vue'
import { LEGEND, type AnyRenderer } from '../../scene/renderer.ts'

const Inspector = defineAsyncComponent(() => import('./Inspector.vue'))
const SceneLegend = defineAsyncComponent(() => import('./SceneLegend.vue'))

const { renderer, controller, frame, panel, interactive } = defineProps<{
  renderer: AnyRenderer
  controller: PlaybackController<unknown>
  frame: Frame<unknown>
  panel: string
  /** When false, as in print, the panel has no controls. */
  interactive: boolean
}>()

/** The event group that the journal is filtered on; '' for all. */
const group = ref('')
const subject = computed(() => controller.playback.value?.viewOptions.subject ?? null)
/** Expensive and recomputed on every frame, so evaluated only while the inspector is open. */
const inspection = computed(() => (subject.value ? inspectionAt(controller.run(), frame, subject.value) : null))
const MAX_JOURNAL_ENTRIES = 9
/** Reuses the previous array when the entries are equal, to avoid rerendering the journal. */
const entries = computed<readonly JournalEntry[]>(previous => {
  const current = journalAt(controller.run(), frame, MAX_JOURNAL_ENTRIES, group.value)
  return previous?.length === current.length &&
    current.every((s, i) => s.rowIndex === previous[i].rowIndex && s.text === previous[i].text)
    ? previous
    : current
})
/** The selected panel among those specific to this simulated system. If undefined, the journal is shown. */
const selectedPanel = computed(() => renderer.panels.find(p => p.id === panel))
</script>

<template>
  <Inspector
    v-if="subject && interactive"
    :inspection="inspection"
    @close="controller.setViewOptions({ subject: null })"
  />
  <component
    :is="selectedPanel.component"
    v-else-if="selectedPanel"
    v-bind="selectedPanel.propsOf({ frame, controller, interactive })"
  />
  <SceneLegend v-else-if="panel === LEGEND.id" :world="controller.run().scenario.world" />
  <Journal
    v-else
    :entries="entries"
    :groups="interactive ? controller.run().world.groups : []"
    :group="group"
    @filter="group = $event"
  />
</template>
