<script setup lang="ts">
/** Draws the fail-stop illustration at the current click. */
import { useSlideContext } from '../../composables/slidev.ts'
import { failStopPicture } from '../../core/drawing/fail-stop.ts'
import PictureDrawing from './PictureDrawing.vue'

defineProps<{
  /** etcd's message: "… tocommit(405) … lastIndex(104) …". */
  panic: string
  alt: string
}>()

const { $clicks } = useSlideContext()
</script>

<template>
  <PictureDrawing class="fail-stop" :picture="failStopPicture(panic, alt)" :click="$clicks" />
</template>
