<script setup lang="ts">
/** A kit icon or a product logo in a line of text. It is decorative: the text beside it names it. */
import KitIcon from '../scene/kit/KitIcon.vue'
import type { IconName } from '../../core/drawing/icon-names.ts'
import type { Tone } from '../../core/drawing/tones.ts'
import { isLogo, logoPath, type LogoName } from './logos.ts'

defineProps<{ name: IconName | LogoName; tone?: Tone }>()
</script>

<template>
  <svg class="inline-icon" viewBox="0 0 24 24" aria-hidden="true">
    <path v-if="isLogo(name)" :d="logoPath(name)" fill="currentColor" />
    <KitIcon v-else :name="name" :x="12" :y="12" :size="26" :tone="tone" />
  </svg>
</template>

<style scoped>
.inline-icon {
  display: inline-block;
  width: 1.2em;
  height: 1.2em;
  vertical-align: -0.25em;
}
</style>
