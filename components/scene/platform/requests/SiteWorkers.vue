<script setup lang="ts">
/** The frame around a side's pods. Its tab names their workers, and says if they are Ready. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitText from '../../kit/KitText.vue'
import type { RequestLayout } from './layout.ts'
import { workersOn, type Parts } from './parts.ts'
import { workerFrameOf } from './workers.ts'

const { view, layout, site, focus } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  parts: Parts
  site: string
  focus: readonly string[]
}>()

const workers = computed(() => workersOn(view, site))
const frame = computed(() => workerFrameOf(layout, site))
const outline = computed(() =>
  workers.value.some(({ name }) => focus.includes(name))
    ? { 'stroke': 'var(--gold)', 'stroke-width': 14 }
    : { 'stroke': 'var(--link)', 'stroke-width': 3 },
)
</script>

<template>
  <g class="workers" pointer-events="none">
    <!-- Filling the boxes after their outlines leaves one outline around both. -->
    <rect v-for="(box, i) in frame.boxes" :key="i" v-bind="{ ...box, ...outline }" rx="18" fill="none" />
    <rect v-for="(box, i) in frame.boxes" :key="i" v-bind="box" rx="18" fill="var(--surface)" />
    <KitText v-bind="frame.name" :text="workers.length > 1 ? 'workers' : 'worker'" />
    <KitText v-if="parts.readySites.includes(site)" v-bind="frame.status" text="Ready" :size="40" tone="good" />
  </g>
</template>
