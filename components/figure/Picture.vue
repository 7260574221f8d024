<script setup lang="ts">
/** Draws the illustration of `drawings/<name>.yaml` at the current click. */
import { shallowRef, watchEffect } from 'vue'
import { useSlideContext } from '../../composables/slidev.ts'
import FigureProblems from './FigureProblems.vue'
import PictureDrawing from './PictureDrawing.vue'
import { moduleOfPicture, type PictureModule } from './picture-modules.ts'

const props = defineProps<{
  /** File name in `drawings/`, without the extension. */
  name: string
  alt?: string
  /** Stays on this step, whatever the slide's click. */
  click?: number
}>()

const { $clicks } = useSlideContext()
const modules = import.meta.glob<PictureModule>('/drawings/*.{yaml,yml}')
const loaded = shallowRef<PictureModule>({})

watchEffect(async () => {
  const { name } = props
  const load = moduleOfPicture(name, modules)
  loaded.value = load ? {} : { problems: [`Illustration inconnue : « ${name} ».`] }
  const module = await load?.()
  // The prop may have changed while loading.
  if (module && name === props.name) loaded.value = module
})
</script>

<template>
  <!-- `data-waitfor` makes the export wait for the drawing or its error. Slidev needs a single match. -->
  <div class="picture" data-waitfor=":scope > :first-child">
    <PictureDrawing
      v-if="loaded.default"
      :picture="{ ...loaded.default, alt: alt ?? loaded.default.alt }"
      :click="click ?? $clicks"
    />
    <FigureProblems :problems="loaded.problems" />
  </div>
</template>

<style scoped>
.picture {
  display: flex;
  flex-direction: column;
  width: 100%;
  min-height: 0;
}
.picture > .picture-drawing {
  flex: auto;
}
</style>
