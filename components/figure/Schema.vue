<script setup lang="ts">
/** Draws the Mermaid diagram of `drawings/<name>.mmd` at the current click, under the slide's `captions`. */
import { computed, shallowRef, watchEffect } from 'vue'
import { useSlideContext } from '../../composables/slidev.ts'
import type { Diagram } from '../../core/drawing/diagram.ts'
import { usePortrait } from '../../composables/replay-state.ts'
import { captionAt } from './captions.ts'
import DiagramSvg from './DiagramSvg.vue'
import FigureProblems from './FigureProblems.vue'

interface DiagramModule {
  readonly default?: Diagram
  readonly problems?: readonly string[]
}

const props = defineProps<{
  /** File name in `drawings/`, without the extension. */
  name: string
  alt: string
}>()

const { $clicks, $frontmatter } = useSlideContext()
const modules = import.meta.glob<DiagramModule>('/drawings/*.mmd')
const loaded = shallowRef<DiagramModule>({})
const isPortrait = usePortrait()
const caption = computed(() => captionAt($clicks.value, [], $frontmatter))

watchEffect(async () => {
  const { name } = props
  const load = modules[`/drawings/${name}.mmd`] as (() => Promise<DiagramModule>) | undefined
  loaded.value = load ? {} : { problems: [`Schéma inconnu : « ${name} ».`] }
  const module = await load?.()
  // The prop may have changed while loading.
  if (module && name === props.name) loaded.value = module
})
</script>

<template>
  <!-- `data-waitfor` makes the export wait for the drawing or its error. Slidev needs a single match. -->
  <div class="picture schema" :class="{ upright: isPortrait }" data-waitfor=":scope > :last-child:not(.caption)">
    <div v-if="caption" class="caption">{{ caption }}</div>
    <DiagramSvg
      v-if="loaded.default"
      :svg="isPortrait ? loaded.default.upright : loaded.default.wide"
      :click="$clicks"
      :alt="alt"
    />
    <FigureProblems :problems="loaded.problems" />
  </div>
</template>

<style scoped>
/* It has the room of a `<Picture>`, and its caption the same place and size. */
.schema {
  display: flex;
  flex-direction: column;
  width: 100%;
  min-height: 0;
  aspect-ratio: 1168 / 530;
}
.schema.upright {
  aspect-ratio: auto;
}
.diagram {
  flex: 1 1 0;
  justify-content: center;
}
.upright .diagram {
  flex: none;
}
.caption {
  margin-bottom: 8px;
  font-size: 27px;
  line-height: 1.3;
}
.upright .caption {
  min-height: 2.6em;
  font-size: 17px;
}
</style>
