<script setup lang="ts">
/** The database's operator, beside the replica that it promotes. It stands on the lane of a link that is out of use. */
import { computed } from 'vue'
import KitArrow from '../../kit/KitArrow.vue'
import KitPod from '../../kit/KitPod.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf } from '../../kit/layout.ts'
import { trim } from '../../lanes/routes.ts'
import { isMap } from '../../map/layout.ts'
import { PHONE, type RequestLayout } from './layout.ts'

const { layout, site, isDone, isEntryDrawn } = defineProps<{
  layout: RequestLayout
  site: string
  isDone: boolean
  /** The Service or the load balancer takes its room, which leaves only the words, under the roof. */
  isEntryDrawn: boolean
}>()

const RADIUS = 26
const TEXT_Y = { aboveOperator: 248, belowOperator: 208 }

const places = computed(() => layout.places[site])
const pod = computed(() => places.value.writeLane[0])
const note = computed(() => {
  if (!isMap(layout)) return { ...PHONE.note, size: 20, width: 130 }
  const { workers, inwards } = places.value
  const width = 150
  const x = centreOf(workers).x + (inwards * (workers.width + width)) / 2
  const y = layout.grid.hasMachines ? TEXT_Y.aboveOperator : TEXT_Y.belowOperator
  return { x, y: isEntryDrawn ? layout.grid.rows.name : y, size: 25, width }
})
const arrow = computed(() => trim([pod.value, centreOf(places.value.databases)], RADIUS + 4, 2 * RADIUS))
</script>

<template>
  <g class="promotion" pointer-events="none">
    <template v-if="isMap(layout) && !isEntryDrawn">
      <KitPod v-bind="pod" :r="RADIUS" icon="gear" tone="good" />
      <KitArrow :points="arrow" tone="good" />
    </template>
    <KitText v-bind="note" :text="`l’opérateur ${isDone ? 'a promu' : 'promeut'} ${site}`" :lines="2" tone="good" />
  </g>
</template>
