<script setup lang="ts">
/** The customers' address on a site: held, on standby or released, and the health check on which a VIP depends. */
import { computed } from 'vue'
import type { EntryPointView } from '../../../../sim/ui/platform.ts'
import KitChip from '../../kit/KitChip.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, pathThrough } from '../../kit/layout.ts'
import type { RequestLayout } from './layout.ts'
import { holdsAddress, type Parts } from './parts.ts'
import { entryRoutes } from './routes.ts'

const { entryPoint, layout, parts, site, lost } = defineProps<{
  entryPoint: EntryPointView
  layout: RequestLayout
  parts: Parts
  site: string
  lost: boolean
  highlight?: boolean
}>()

const places = computed(() => layout.places[site])
const size = computed(() => layout.grid.textSize)
const holds = computed(() => parts.addressSites.includes(site) && holdsAddress(entryPoint, site))
const isChecked = computed(() => parts.checkedSites.includes(site) && !lost)
const failsCheck = computed(() => entryPoint.releasesVip && entryPoint.service.failingChecks.includes(site))
const isReleased = computed(() => isChecked.value && failsCheck.value && !holds.value)
const isStandby = computed(() => !holds.value && !lost && !failsCheck.value)
const dashes = computed(() => (holds.value || isReleased.value ? undefined : '8 7'))
const checkY = computed(() => layout.grid.rows[layout.grid.hasMachines ? 'status' : 'address'])
const checkTone = computed(() => (failsCheck.value ? 'bad' : 'good'))
</script>

<template>
  <g
    class="load-balancer"
    :class="{ holder: holds, standby: isStandby }"
    :stroke-dasharray="dashes"
    data-group="address"
  >
    <path
      v-if="isStandby && !entryPoint.service.sites.includes(site)"
      :d="pathThrough(entryRoutes(layout, site, true)[0])"
      stroke="var(--ink-quiet)"
      stroke-width="4"
    />
    <KitChip
      v-bind="{ ...places.address, size, lost, text: entryPoint.service.kind.toUpperCase() }"
      :tone="holds ? 'good' : isReleased ? 'bad' : 'quiet'"
      :hollow="!holds"
      :highlight="highlight && holds"
      round
    />
    <!-- A comparison gives its room to the load balancer. -->
    <KitText
      v-if="(isReleased || isStandby) && !parts.comparison"
      v-bind="{ x: places.address.x, y: places.address.y - 1.5 * size, size: layout.grid.noteSize }"
      :text="isReleased ? 'lâchée' : 'en secours'"
      :tone="isReleased ? 'bad' : 'ink'"
      :regular="isStandby"
    />
    <g v-if="isChecked" class="check" :transform="`translate(${centreOf(places.workers).x} ${checkY})`">
      <KitIcon
        :name="failsCheck ? 'x-circle' : 'check-circle'"
        :x="-1.55 * size"
        :size="1.2 * size"
        :tone="checkTone"
      />
      <KitText text="sonde" :x="-0.85 * size" :size="size" anchor="start" :tone="checkTone" />
    </g>
  </g>
</template>
