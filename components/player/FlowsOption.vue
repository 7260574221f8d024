<script setup lang="ts">
/** Stops the steady flows of every scene on the page. They never end, and a scene at rest has no « Pause ». */
import { wantsFlows } from './flows-option.ts'
</script>

<template>
  <label class="flows-option"><input v-model="wantsFlows" type="checkbox" />Animer le trafic</label>
</template>

<style scoped>
.flows-option {
  display: flex;
  align-items: center;
  gap: 10px;
  min-height: 44px;
  cursor: pointer;
}
input {
  flex: none;
  width: 24px;
  height: 24px;
}
@media print, (prefers-reduced-motion: reduce) {
  .flows-option {
    display: none;
  }
}
</style>
