<script setup lang="ts">
/** Stops the steady flows of every scene on the page. They never end, and a scene at rest has no « Pause ». */
import { wantsFlows } from './flows-option.ts'
</script>

<template>
  <label class="flows-option check-option"><input v-model="wantsFlows" type="checkbox" />Animer le trafic</label>
</template>

<style scoped src="./check-option.css"></style>
<style scoped>
@media print, (prefers-reduced-motion: reduce) {
  label.flows-option {
    display: none;
  }
}
</style>
