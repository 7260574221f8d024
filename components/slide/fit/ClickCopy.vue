<script setup lang="ts">
/** An invisible copy of the slide at one click. The slide takes the size at which all its copies fit. */
import { provideStillClick } from '../../../composables/slidev.ts'

const props = defineProps<{ click: number }>()

const route = provideStillClick(props.click)
</script>

<template>
  <div class="click-copy" inert><component :is="route.component" /></div>
</template>

<style scoped>
.click-copy {
  position: absolute;
  inset: 0;
  visibility: hidden;
  opacity: 0;
  contain: strict;
}
</style>
