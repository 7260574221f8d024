<script setup lang="ts">
/** Renders text as an SVG QR code, with a quiet zone and an accessible label. */
import { computed, useId } from 'vue'
import { qrPath } from './qr.ts'

const props = defineProps<{ text: string; label: string }>()
const code = computed(() => qrPath(props.text))
const titleId = useId()
</script>

<template>
  <svg
    class="qr"
    :viewBox="`0 0 ${code.size} ${code.size}`"
    role="img"
    :aria-labelledby="titleId"
    shape-rendering="crispEdges"
  >
    <title :id="titleId">{{ label }}</title>
    <rect :width="code.size" :height="code.size" fill="#fff" />
    <path :d="code.d" fill="#000" />
  </svg>
</template>

<style scoped>
.qr {
  width: 100%;
  height: auto;
}
</style>
