<script setup lang="ts">
/** Takes the terminal's place while no command is the point: the count of votes, and the API's status. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitClock from '../../kit/KitClock.vue'
import KitTally from '../../kit/KitTally.vue'
import { centreOf, grid } from '../../kit/layout.ts'
import { stableComputed } from '../../stable.ts'
import { useApiStatus } from '../useApiStatus.ts'
import ApiStatus from './ApiStatus.vue'
import type { PlatformLayout } from './layout.ts'
import { tallyOf } from '../votes.ts'
import { markXsOf } from './member-routes.ts'

const { view, layout } = defineProps<{
  view: PlatformView
  layout: PlatformLayout
  /** The wait that playback is skipping, µs. */
  wait?: number
}>()

const TALLY_HEIGHT = 92
const MAX_TALLY_SCALE = 1.3

const box = computed(() => layout.command)
const tally = computed(() => tallyOf(view))
/** The count is in the middle, under neither site. Without customers, it has the whole box. */
const columns = computed(() => grid(box.value, view.service ? (tally.value ? 3 : 2) : 1))
const usualSide = computed(() => (tally.value ? 'right' : 'left'))
const { side } = useApiStatus(() => ({ view, usualSide: usualSide.value }))
/** The API's status, and across from it the clock, which would otherwise be read as the length of its outage. */
const sides = computed(() => {
  const [left, right] = [columns.value[0], columns.value.at(-1)!]
  return side.value === 'left' ? { api: left, clock: right } : { api: right, clock: left }
})
const scale = computed(() => (view.service ? 1 : Math.min(MAX_TALLY_SCALE, box.value.height / TALLY_HEIGHT)))
const centre = computed(() => centreOf(box.value))
const markXs = stableComputed(() => (view.service ? [] : markXsOf(view, layout, scale.value)))
</script>

<template>
  <g v-if="tally" :transform="`translate(${centre.x} ${centre.y}) scale(${scale})`">
    <KitTally v-bind="tally" :width="columns[0].width / scale - 24" :mark-xs="markXs" />
  </g>
  <ApiStatus v-if="view.service" v-bind="{ view, layout, usualSide }" :box="sides.api" />
  <KitClock v-if="view.service && wait" :x="sides.clock.x" :y="centre.y" :elapsed="wait" />
</template>
