<script setup lang="ts">
/** Draws the frame of the in-sync replicas (ISR) behind their brokers, its count, and what keeps a site out of it. */
import { fillOf } from '../../../core/drawing/tones.ts'
import KitChip from '../kit/KitChip.vue'
import KitText from '../kit/KitText.vue'
import { ISR_TEXT_SIZE, type Isr } from './isr.ts'

defineProps<{ isr: Isr; lostSites: readonly string[] }>()
</script>

<template>
  <g class="isr" pointer-events="none">
    <template v-if="isr.count">
      <rect
        v-for="({ coversLostSite, ...box }, i) in isr.frames"
        :key="i"
        class="isr-frame"
        v-bind="box"
        rx="18"
        :fill="coversLostSite ? 'none' : 'var(--veil)'"
        :stroke="fillOf(isr.count.tone)"
        stroke-width="6"
      />
      <KitChip class="isr-count" v-bind="isr.count" :size="ISR_TEXT_SIZE" round />
    </template>
    <KitText
      v-for="{ site, ...note } in isr.notes"
      :key="site"
      v-bind="note"
      :size="ISR_TEXT_SIZE"
      :lines="2"
      :class="{ 'on-dark': lostSites.includes(site) }"
    />
  </g>
</template>
