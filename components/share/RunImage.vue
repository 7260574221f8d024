<script setup lang="ts">
/** Layout of an exported image: a title, then one or two simulation drawings, each under its verdict. */
import { onMounted, ref, useTemplateRef } from 'vue'
import KitText from '../scene/kit/KitText.vue'
import type { MessageMode } from '../scene/message-filter.ts'
import type { AnyRenderer } from '../scene/renderer.ts'
import { verdictText } from '../player/verdict-text.ts'
import RunScene from '../player/RunScene.vue'
import type { ImageContent } from './downloads.ts'
import { setAttributes } from './svg.ts'

const { content } = defineProps<{
  renderer: AnyRenderer
  title: string
  messages: MessageMode
  content: ImageContent
}>()

const SCENE_WIDTH = 1168
const GAP = 64
const width = content.sides.length * (SCENE_WIDTH + GAP) - GAP
const sceneTop = content.summary ? 250 : 130
const sceneHeight = ref(0)
const root = useTemplateRef('root')

// Each scene computes its own height, and a nested SVG without a size would fill the whole image.
onMounted(() => {
  for (const scene of root.value!.querySelectorAll<SVGSVGElement>('svg.scene')) {
    const { height } = scene.viewBox.baseVal
    setAttributes(scene, { width: SCENE_WIDTH, height, y: sceneTop, overflow: 'visible' })
    sceneHeight.value = Math.max(sceneHeight.value, height)
  }
})
</script>

<template>
  <svg ref="root" class="exported-image" :viewBox="`0 0 ${width} ${sceneTop + sceneHeight}`">
    <KitText :text="title" :y="28" :size="44" :width="width" anchor="start" />
    <KitText v-if="content.summary" :text="content.summary" :y="88" :size="40" anchor="start" regular />
    <g
      v-for="({ label, verdict, frame }, i) in content.sides"
      :key="i"
      :transform="`translate(${i * (SCENE_WIDTH + GAP)})`"
    >
      <KitText v-if="label" :text="label" :y="sceneTop - 90" :size="34" :width="SCENE_WIDTH" anchor="start" />
      <KitText
        v-if="verdict"
        :text="verdictText(verdict)"
        :y="sceneTop - 44"
        :size="32"
        :width="SCENE_WIDTH"
        :tone="verdict.tone === 'waiting' ? 'ink' : verdict.tone"
        anchor="start"
      />
      <RunScene :renderer="renderer" :frame="frame" :messages="messages" :detail="content.sides.length === 1" />
    </g>
  </svg>
</template>
