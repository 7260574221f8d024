<script setup lang="ts">
/** Draws the simulated Kubernetes cluster with one of its drawings, each of which has a folder. */
import { computed, type Component } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { layoutModeOf, type LayoutMode, type SceneProps } from '../kit/props.ts'
import { drawingOf } from './drawing.ts'
import EntryPointScene from './entry-point/EntryPointScene.vue'
import type { Target } from './menu-items.ts'
import RequestScene from './requests/RequestScene.vue'
import SitesScene from './sites/SitesScene.vue'
import StorageScene from './storage/StorageScene.vue'

interface Drawing {
  readonly scene: Component
  /** The layouts in which the lab, which asks for `detail`, shows `sites` instead. */
  readonly lacksDetailIn: readonly LayoutMode[]
}

const DRAWINGS: Record<ReturnType<typeof drawingOf>, Drawing> = {
  'sites': { scene: SitesScene, lacksDetailIn: [] },
  'storage': { scene: StorageScene, lacksDetailIn: [] },
  'entry-point': { scene: EntryPointScene, lacksDetailIn: ['wide', 'narrow', 'portrait'] },
  'requests': { scene: RequestScene, lacksDetailIn: ['wide'] },
}

const props = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const scene = computed(() => {
  const drawing = DRAWINGS[drawingOf(props.view)]
  return props.detail && drawing.lacksDetailIn.includes(layoutModeOf(props)) ? SitesScene : drawing.scene
})
const open = (target: Target, x: number, y: number) => emit('open', target, x, y)
</script>

<template>
  <component :is="scene" v-bind="props" @open="open" />
</template>
