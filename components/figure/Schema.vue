<script setup lang="ts">
/**
 * A Mermaid diagram prerendered by `npm run schemas`. The SVG is loaded lazily, and inlined so that it uses the deck's
 * font.
 */
import { ref, watchEffect } from 'vue'

const props = defineProps<{
  /** The source's name in `components/figure/mermaid/`, without its extension. */
  name: string
  alt: string
}>()

const drawings: Record<string, (() => Promise<string>) | undefined> = import.meta.glob<string>('./mermaid/*.svg', {
  query: '?raw',
  import: 'default',
})

const svg = ref('')
const error = ref('')

watchEffect(async () => {
  const { name } = props
  const load = drawings[`./mermaid/${name}.svg`]
  svg.value = ''
  error.value = load ? '' : `Schéma inconnu : « ${name} ».`
  const drawing = await load?.()
  // The prop may have changed while loading.
  if (drawing !== undefined && name === props.name) svg.value = drawing
})
</script>

<template>
  <p v-if="error" class="schema-error" role="alert">{{ error }}</p>
  <!-- `data-waitfor` makes the export wait for the drawing. -->
  <div v-else class="schema" data-waitfor="svg" role="img" :aria-label="alt">
    <!-- eslint-disable-next-line vue/no-v-html -- our own drawing, from the repository -->
    <div v-if="svg" class="drawing" v-html="svg" />
  </div>
</template>

<style scoped>
.schema {
  width: 100%;
}
.drawing :deep(svg) {
  max-height: 400px;
  margin-inline: auto;
}

/* The diagram was rendered with the light scheme's colours. */
:root.dark .drawing {
  border-radius: 10px;
  background: var(--white);
}

.schema-error {
  color: var(--bad);
  font-weight: 700;
}
</style>
