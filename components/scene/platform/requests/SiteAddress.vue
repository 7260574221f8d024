<script setup lang="ts">
/** The customers' address on a site that holds it, and the failing check for which the site gives a VIP up. */
import { computed } from 'vue'
import type { EntryPointView } from '../../../../sim/ui/platform.ts'
import KitChip from '../../kit/KitChip.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitText from '../../kit/KitText.vue'
import type { SitePlaces } from './layout.ts'

const { entryPoint, site, lost } = defineProps<{
  entryPoint: EntryPointView
  site: string
  places: SitePlaces
  size: number
  lost: boolean
  highlight: boolean
}>()

const holds = computed(() => {
  const { kind, holders, sites } = entryPoint.service
  return (kind === 'vip' ? holders : sites).includes(site)
})
const failsCheck = computed(() => entryPoint.releasesVip && !lost && entryPoint.service.failingChecks.includes(site))
</script>

<template>
  <g class="load-balancer">
    <KitChip
      v-if="holds"
      :text="entryPoint.service.kind.toUpperCase()"
      v-bind="{ ...places.address, size, lost, highlight }"
      :tone="failsCheck ? 'bad' : 'ink'"
      hollow
      round
    />
    <g v-if="failsCheck" :transform="`translate(${places.check.x} ${places.check.y})`">
      <KitIcon name="x-circle" :x="-1.55 * size" :size="1.1 * size" tone="bad" />
      <KitText text="sonde" :x="-0.9 * size" :size="size" anchor="start" tone="bad" />
    </g>
  </g>
</template>
