<script setup lang="ts">
/** Tells the author what is wrong with a figure's file. */
const { problems = [] } = defineProps<{ problems?: readonly string[] }>()

/** More would push the figure off the slide. `npm run outline` lists them all. */
const MAX_SHOWN = 3
</script>

<template>
  <p v-if="problems.length > 0" class="picture-error" role="alert">{{ problems.slice(0, MAX_SHOWN).join('\n') }}</p>
</template>

<style scoped>
.picture-error {
  color: var(--bad);
  font-size: 24px;
  font-weight: 700;
  line-height: 1.2;
  white-space: pre-line;
}
</style>
