<script setup lang="ts">
/** A site of the etcd scene, with a cloud on its roof if that is its name. */
import KitIcon from '../kit/KitIcon.vue'
import KitSite from '../kit/KitSite.vue'
import type { Box } from '../kit/layout.ts'
import { isCloud } from './labels.ts'

defineProps<{
  name: string
  index: number
  box: Box
  lost: boolean
  status?: string
  highlight?: boolean
  interactive: boolean
}>()
defineEmits<{ open: [] }>()
</script>

<template>
  <KitSite v-bind="{ name, index, box, lost, status, highlight, interactive }" @open="$emit('open')">
    <KitIcon
      v-if="isCloud(name) && !lost"
      name="cloud"
      :x="box.x + box.width - 34"
      :y="box.y + 38"
      :size="44"
      tone="white"
    />
  </KitSite>
</template>
