<script setup lang="ts">
/** Draws the illustration defined in `pictures/<name>.ts` at the current click. */
import { shallowRef, watchEffect } from 'vue'
import { useSlideContext } from '../../composables/slidev.ts'
import type { Picture } from '../../core/drawing/picture.ts'
import PictureDrawing from './PictureDrawing.vue'

const props = defineProps<{
  /** File name in `core/drawing/pictures/`, without the extension. */
  name: string
  alt?: string
}>()

const { $clicks } = useSlideContext()
const pictures: Record<string, (() => Promise<Picture>) | undefined> = import.meta.glob<Picture>(
  ['./pictures/*.ts', '../../core/drawing/pictures/*.ts'],
  { import: 'default' },
)
const picture = shallowRef<Picture>()
const error = shallowRef('')

watchEffect(async () => {
  const { name } = props
  // A speaker's picture may still be in the folder of release d61fc179.
  const load = pictures[`./pictures/${name}.ts`] ?? pictures[`../../core/drawing/pictures/${name}.ts`]
  picture.value = undefined
  error.value = load ? '' : `Illustration inconnue : « ${name} ».`
  const loaded = await load?.()
  // The prop may have changed while loading.
  if (name === props.name) picture.value = loaded
})
</script>

<template>
  <p v-if="error" class="picture-error" role="alert">{{ error }}</p>
  <!-- `data-waitfor` makes the export wait for the drawing. -->
  <div v-else class="picture" data-waitfor="svg">
    <PictureDrawing v-if="picture" :picture="{ ...picture, alt: alt ?? picture.alt }" :click="$clicks" />
  </div>
</template>

<style scoped>
.picture {
  display: flex;
  flex-direction: column;
  width: 100%;
  min-height: 0;
}
.picture-error {
  color: var(--bad);
  font-weight: 700;
}
</style>
