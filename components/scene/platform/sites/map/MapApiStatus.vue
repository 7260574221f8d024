<script setup lang="ts">
/** The result of a cluster without customers: its votes, or whether its API answers. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import KitIcon from '../../../kit/KitIcon.vue'
import KitTally from '../../../kit/KitTally.vue'
import { centreOf } from '../../../kit/layout.ts'
import MapResult from '../../../map/MapResult.vue'
import { stableComputed } from '../../../stable.ts'
import { shownApiStatusOf } from '../../api-outage.ts'
import { storeLossText } from '../../labels.ts'
import { tallyOf } from '../../votes.ts'
import { markXsOf } from '../member-routes.ts'
import type { PlatformMap } from './layout.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: PlatformMap; showsTally: boolean }>()

const TALLY_SCALE = 1.75

const status = stableComputed(() => shownApiStatusOf(view))
const centre = computed(() => centreOf(layout.result))
const markXs = stableComputed(() => markXsOf(view, layout, TALLY_SCALE))
const loss = computed(() => storeLossText(view))
</script>

<template>
  <g v-if="showsTally" :transform="`translate(${centre.x} ${centre.y + 18}) scale(${TALLY_SCALE})`">
    <KitTally v-bind="tallyOf(view)!" :width="layout.width / 2" :mark-xs="markXs" />
  </g>
  <template v-else>
    <MapResult :layout="layout" :headline="status.text" :tone="status.tone" :detail="loss" detail-tone="bad" />
    <KitIcon v-if="!loss" :name="status.icon" :tone="status.tone" :x="centre.x" :y="centre.y + 28" :size="96" />
  </template>
</template>
