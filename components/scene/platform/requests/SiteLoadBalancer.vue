<script setup lang="ts">
/** A site's address and its load balancer: filled while customers use it, outlined on standby, dark when stopped. */
import { computed } from 'vue'
import { fillOf, LOST_LOOK } from '../../../../core/drawing/tones.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitButton from '../../kit/KitButton.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, type Box } from '../../kit/layout.ts'
import type { Target } from '../menu-items.ts'
import type { RequestLayout } from './layout.ts'
import { isEntryDown, type Parts } from './parts.ts'
import SiteAddress from './SiteAddress.vue'

const { view, layout, site } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  parts: Parts
  site: string
  highlight: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const LOOKS = {
  used: { status: 'en service', tone: 'white', shape: { fill: fillOf('good') } },
  standby: { status: 'en réserve', tone: 'good', shape: { fill: 'var(--surface)', stroke: fillOf('good') } },
  stopped: { status: 'arrêté', tone: 'lost', shape: LOST_LOOK },
} as const

const box = computed(() => layout.places[site].service)
const lines = computed(() => {
  const { x, y } = centreOf(box.value)
  return ['load', 'balancer'].map((text, i) => ({ text, x, y: y + (i - 0.5) * 1.15 * layout.grid.textSize }))
})
const lost = computed(() => isEntryDown(view, site))
const look = computed(() => {
  if (lost.value) return LOOKS.stopped
  return view.entryPoint!.service.sites.includes(site) ? LOOKS.used : LOOKS.standby
})
const open = () => emit('open', { kind: 'load-balancer', name: site }, box.value)
</script>

<template>
  <KitButton
    v-if="parts.comparison"
    v-bind="{ box, interactive }"
    :label="`load balancer de ${site}, ${look.status}`"
    @open="open"
  >
    <rect v-bind="{ ...box, ...look.shape }" rx="14" stroke-width="3" />
    <!-- The space keeps the two words apart for a screen reader. -->
    <template v-for="line in lines" :key="line.text">
      <KitText v-bind="line" :size="layout.grid.textSize" :width="box.width - 6" :tone="look.tone" />{{ ' ' }}
    </template>
  </KitButton>
  <!-- A click on the address counts for its holder. -->
  <g :pointer-events="interactive ? undefined : 'none'" @click.stop="open">
    <SiteAddress
      v-if="view.entryPoint!.sites.length > 1"
      v-bind="{ layout, parts, site, lost, highlight, entryPoint: view.entryPoint! }"
    />
  </g>
</template>
