<script setup lang="ts">
/** The person or the script that promotes a replica, where a third site would vote. */
import { computed } from 'vue'
import type { FleetView } from '../../../sim/ui/fleet.ts'
import { SECOND, spanText } from '../../../sim/ui/numbers.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import KitTimer from '../kit/KitTimer.vue'
import { CAUSE_ICONS, type Note } from './note.ts'
import type { FleetLayout } from './places.ts'

const { view, note, layout } = defineProps<{ view: FleetView; note: Note; layout: FleetLayout; highlight?: boolean }>()

const RADIUS = 48

const timeoutLeft = computed(() =>
  note.cause === 'script' ? view.sites.flatMap(site => site.holder?.timeoutLeft ?? []).at(0) : undefined,
)
const name = computed(() => {
  if (note.cause === 'person') return 'vous'
  const host = view.sites.find(site => site.holder?.role === 'copy')?.name ?? note.promoted
  const script = host ? `script de ${host}` : 'script'
  if (timeoutLeft.value === undefined) return script
  const seconds = Math.floor(((1 - timeoutLeft.value) * view.data.silence) / SECOND)
  return seconds > 0 ? `${spanText(seconds * SECOND)} de silence` : script
})
const promotion = computed(() => {
  if (!note.promoted) return undefined
  const [from, { x, y, size }] = [layout.decider!, layout.places[note.promoted].database]
  return [from, { x: x - Math.sign(x - from.x) * size * 0.66, y: y - size * 0.36 }]
})
</script>

<template>
  <KitArrow v-if="promotion" :points="promotion" />
  <g :class="{ operator: note.cause === 'person' }" :transform="`translate(${layout.decider!.x} ${layout.decider!.y})`">
    <KitText :text="name" :y="-RADIUS - 34" :size="note.cause === 'person' ? 38 : 34" :width="300" />
    <circle v-if="highlight" :r="RADIUS + 14" fill="var(--gold)" />
    <circle :r="RADIUS" fill="var(--surface)" stroke="var(--ink)" stroke-width="5" />
    <KitTimer v-if="timeoutLeft !== undefined" :r="RADIUS" :remaining="timeoutLeft" />
    <KitIcon :name="CAUSE_ICONS[note.cause]" :size="64" />
  </g>
</template>
