<script setup lang="ts">
/** A slide's picture for paper, without the blank space above and below it, and without its own caption. */
import { onMounted, ref, useTemplateRef } from 'vue'
import { useMutationObserver } from '@vueuse/core'
import type { FrameBlock } from 'virtual:deck-reading'
import Still from '../figures/Still.vue'
import { SLIDE_CONTENT_SELECTOR } from '../../../core/paper/slide-content.ts'

const { crop } = defineProps<{ slideNo: number; click: number; crop: FrameBlock['crop'] }>()
const emit = defineEmits<{ caption: [text: string] }>()

/** Room for strokes, which a shape's box leaves out. */
const PADDING_PX = 3

const still = useTemplateRef('still')
const isDrawn = ref(false)
const blank = ref({ top: 0, bottom: 0 })

function measure(): void {
  const layout = still.value?.querySelector(SLIDE_CONTENT_SELECTOR)
  if (!layout) return
  isDrawn.value = true
  if (crop !== 'drawing') return
  emit('caption', layout.querySelector('.caption')?.textContent ?? '')
  const boxes = [...layout.querySelectorAll('*')].filter(isPainted).map(part => part.getBoundingClientRect())
  const shown = boxes.filter(({ height }) => height > 0)
  if (shown.length === 0) return
  const { top, bottom } = still.value!.getBoundingClientRect()
  blank.value = {
    top: Math.max(0, Math.min(...shown.map(box => box.top)) - top - PADDING_PX),
    bottom: Math.max(0, bottom - Math.max(...shown.map(box => box.bottom)) - PADDING_PX),
  }
}

/** A shape, or an element that has text of its own. */
const isPainted = (part: Element): boolean =>
  part.childElementCount === 0 || [...part.childNodes].some(node => node instanceof Text && node.data.trim() !== '')

// A chart is drawn as its computation advances, and a board is laid out again once it knows its size.
const CHANGES = { childList: true, subtree: true, characterData: true, attributeFilter: ['viewBox'] }
useMutationObserver(still, measure, CHANGES)
onMounted(() => document.fonts.ready.then(measure))
</script>

<template>
  <div class="paper-still" :class="{ drawn: isDrawn }">
    <div
      ref="still"
      class="still"
      :class="`crop-${crop}`"
      :style="{ marginTop: `${-blank.top}px`, marginBottom: `${-blank.bottom}px` }"
    >
      <Still :slide-no="slideNo" :click="click" />
    </div>
  </div>
</template>

<style scoped>
.paper-still {
  overflow: hidden;
}
.still {
  --scale: calc(126 / 25.4 * 96 / var(--width));
}
.crop-slide {
  outline-offset: -1px;
}
.crop-drawing :deep(.caption) {
  display: none;
}
</style>
