<script setup lang="ts">
/** A small message that is only a round icon, such as a question mark or a tick. */
import type { IconName } from '../../../core/drawing/icon-names.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import KitIcon from '../kit/KitIcon.vue'
import KitMessage from '../kit/KitMessage.vue'

defineProps<{ icon: IconName; tone?: Tone; from: string; to: string }>()
</script>

<template>
  <KitMessage v-bind="{ from, to }">
    <circle r="20" fill="var(--surface)" />
    <KitIcon :name="icon" :size="46" :tone="tone" />
  </KitMessage>
</template>
