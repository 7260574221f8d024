<script setup lang="ts">
/** In the PDF of the slides, a QR code that opens the simulation in the lab, at this click. It needs a public URL. */
import { defineAsyncComponent, inject } from 'vue'
import { publicUrl } from '../../composables/place.ts'
import { PRINTED_PAGE } from '../../composables/printed-page.ts'

defineProps<{ scenarioId: string; click: number }>()
const page = inject(PRINTED_PAGE, undefined)
// Disable Vue's default loading delay, since printed pages must not start timers.
const RunAddress = defineAsyncComponent({ loader: () => import('./RunAddress.vue'), delay: 0 })
</script>

<template>
  <div v-if="page?.hasCode && publicUrl()" class="print-link" data-waitfor=".run-address">
    <RunAddress :scenario-id="scenarioId" :click="click" />
  </div>
</template>

<!-- Positioned in a column that only its page reserves, to the right of the scene, so nothing overlaps. -->
<style>
/* stylelint-disable-next-line plugin/no-unsupported-browser-features -- only the export's Chromium prints the code */
.run:has(.print-link) :is(.stage-row, .still-row) {
  padding-right: var(--print-link-room, 112px);
}
.run .print-link.print-link {
  position: absolute;
  z-index: 2;
  bottom: var(--print-link-bottom, 0);
  right: var(--print-link-right, 0);
  width: 96px;
  margin: 0;
}
</style>
