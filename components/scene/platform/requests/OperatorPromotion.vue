<script setup lang="ts">
/** The database's operator, beside the replica that it promotes. It stands on the lane of a link that is out of use. */
import { computed } from 'vue'
import KitArrow from '../../kit/KitArrow.vue'
import KitPod from '../../kit/KitPod.vue'
import KitText from '../../kit/KitText.vue'
import { pointAlong } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { UPRIGHT, type RequestLayout } from './layout.ts'

const { layout, site, isDone } = defineProps<{ layout: RequestLayout; site: string; isDone: boolean }>()

const RADIUS = 28
/** From the database, towards the middle of the map and downwards. */
const OFFSET = { x: 126, y: 60 }

const text = computed(() => `l’opérateur ${isDone ? 'a promu' : 'promeut'} ${site}`)
const database = computed(() => layout.places[site].database)
const place = computed(() => {
  const { x, y } = database.value
  return { x: x + Math.sign(layout.width / 2 - x) * OFFSET.x, y: y + OFFSET.y }
})
const arrow = computed(() => [0.24, 0.6].map(share => pointAlong([place.value, database.value], share)))
</script>

<template>
  <g class="promotion" pointer-events="none">
    <template v-if="isMap(layout)">
      <KitPod v-bind="place" :r="RADIUS" icon="gear" tone="good" />
      <KitArrow :points="arrow" tone="good" />
      <KitText :text="text" :x="place.x" :y="place.y + 2 * RADIUS + 2" :size="26" :width="150" :lines="2" tone="good" />
    </template>
    <KitText v-else v-bind="UPRIGHT.note" :text="text" :size="20" :width="130" :lines="2" tone="good" />
  </g>
</template>
