<script setup lang="ts">
/** Tells the run of a printed page what to show. */
import { provide } from 'vue'
import { PRINTED_PAGE } from '../../../composables/printed-page.ts'

const props = defineProps<{ choice?: string; hasCode: boolean }>()
provide(PRINTED_PAGE, props)
</script>

<template>
  <slot />
</template>
