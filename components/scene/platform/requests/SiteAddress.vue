<script setup lang="ts">
/** The customers' address on a site, held or not, and the check of the service on which a VIP depends. */
import { computed } from 'vue'
import type { EntryPointView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitText from '../../kit/KitText.vue'
import { isMap } from '../../map/layout.ts'
import type { RequestLayout } from './layout.ts'
import { holdsAddress, type Parts } from './parts.ts'

const { entryPoint, layout, parts, site, lost } = defineProps<{
  entryPoint: EntryPointView
  layout: RequestLayout
  parts: Parts
  site: string
  lost: boolean
  highlight?: boolean
}>()

const places = computed(() => layout.places[site])
const size = computed(() => layout.textSize)
const name = computed(() => entryPoint.service.kind.toUpperCase())
const holds = computed(() => holdsAddress(entryPoint, site))
const isChecked = computed(() => parts.checkedSites.includes(site) && !lost)
const failsCheck = computed(() => isChecked.value && entryPoint.service.failingChecks.includes(site))
/** A check must fail several times in a row. Until the holder gives up, the other site stays on standby. */
const givesUp = computed(() => {
  const { holders, failingChecks } = entryPoint.service
  return failsCheck.value && (site === entryPoint.sites[0] || !holders.some(holder => failingChecks.includes(holder)))
})
const checkTone = computed(() => (failsCheck.value ? 'bad' : 'good'))
/** Why no customer comes here. It takes the room of the Service. */
const note = computed(() => {
  if (lost || parts.comparison || !isMap(layout)) return ''
  if (holds.value) return entryPoint.service.sites.includes(site) ? '' : 'en double'
  return givesUp.value ? (site === entryPoint.sites[0] ? 'lâchée' : 'refusée') : 'en secours'
})
const checkArrow = computed(() => {
  const { check, pod } = places.value
  const start = { ...check, x: check.x + Math.sign(pod.x - check.x) * 2.4 * size.value }
  return [start, { ...check, x: pod.x }, { ...pod, y: pod.y + layout.radius + 5 }]
})
</script>

<template>
  <g class="load-balancer" :class="{ holder: holds }" data-group="address">
    <KitChip
      v-if="holds || failsCheck || note"
      v-bind="{ ...places.address, size, lost, text: name }"
      :tone="holds ? 'good' : givesUp ? 'bad' : 'quiet'"
      :hollow="!holds"
      :highlight="highlight && holds"
      round
    />
    <KitText
      v-if="note"
      v-bind="{ size, text: note, x: places.address.x, y: places.address.y - 1.7 * size }"
      :tone="givesUp && !holds ? 'bad' : 'quiet'"
    />
    <g v-if="isChecked" class="check">
      <KitArrow v-if="isMap(layout)" :points="checkArrow" :tone="checkTone" />
      <g :transform="`translate(${places.check.x} ${places.check.y})`">
        <KitIcon
          :name="failsCheck ? 'x-circle' : 'check-circle'"
          :x="-1.55 * size"
          :size="1.2 * size"
          :tone="checkTone"
        />
        <KitText text="sonde" :x="-0.85 * size" :size="size" anchor="start" :tone="checkTone" />
      </g>
    </g>
  </g>
</template>
