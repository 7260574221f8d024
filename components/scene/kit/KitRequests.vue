<script setup lang="ts">
/** Customers' requests along a route. Each ends as a face: happy where it is served, sad where it fails. */
import { computed } from 'vue'
import type { Flow } from './flow.ts'
import KitFlow from './KitFlow.vue'
import KitIcon from './KitIcon.vue'
import KitMessage from './KitMessage.vue'

const { flow } = defineProps<{ flow: Flow; from: string; to: string; failing?: boolean; late?: boolean }>()

const RADIUS = 17
const lingeringFlow = computed(() => ({ lingerMs: Math.min(600, 0.7 * flow.periodMs), ...flow }))
</script>

<template>
  <KitFlow v-slot="{ hasArrived }" :flow="lingeringFlow">
    <KitMessage v-if="hasArrived" v-bind="{ from, to }">
      <circle :r="RADIUS + 2" fill="var(--surface)" />
      <KitIcon v-if="late" name="smiley-meh" :size="2.5 * RADIUS" tone="warning" />
      <KitIcon v-else :name="failing ? 'smiley-sad' : 'smiley'" :size="2.5 * RADIUS" :tone="failing ? 'bad' : 'good'" />
    </KitMessage>
    <KitMessage v-else v-bind="{ from, to }" icon="user" :r="RADIUS" hollow />
  </KitFlow>
</template>
