<script setup lang="ts">
/** The card that counts a side's workers, and says if they are Ready. */
import { computed } from 'vue'
import { plural } from '../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitText from '../../kit/KitText.vue'
import type { RequestLayout } from './layout.ts'
import { workersOn, type Parts } from './parts.ts'
import { workerCardOf } from './workers.ts'

const { view, layout, site, focus } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  parts: Parts
  site: string
  focus: readonly string[]
}>()

const workers = computed(() => workersOn(view, site))
const card = computed(() => workerCardOf(layout, site))
const outline = computed(() =>
  workers.value.some(({ name }) => focus.includes(name))
    ? { 'stroke': 'var(--gold)', 'stroke-width': 7 }
    : { 'stroke': 'var(--link)', 'stroke-width': 2 },
)
</script>

<template>
  <g class="workers" pointer-events="none">
    <rect v-bind="{ ...card.box, ...outline }" rx="18" fill="var(--surface)" />
    <KitText v-bind="card.name" :text="plural(workers.length, 'worker', 'workers')" />
    <KitText v-if="parts.readySites.includes(site)" v-bind="card.status" text="Ready" :size="40" tone="good" />
  </g>
</template>
