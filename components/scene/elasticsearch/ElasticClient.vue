<script setup lang="ts">
/** Draws an Elasticsearch client as a face. Without `hasText`, the map's result says what became of its request. */
import KitButton from '../kit/KitButton.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, type Box } from '../kit/layout.ts'
import type { ClientStatus } from './footer.ts'

defineProps<{ client: ClientStatus; box: Box; hasText: boolean; detail: boolean }>()
defineEmits<{ open: [] }>()
</script>

<template>
  <KitButton
    class="client"
    :class="{ 'pointer-only': client.isIdle && !detail }"
    :box="box"
    :label="`${client.text}, client du site ${client.site}`"
    @open="$emit('open')"
  >
    <KitIcon
      v-bind="client.face"
      :x="hasText ? box.x + 22 : centreOf(box).x"
      :y="centreOf(box).y"
      :size="hasText ? 52 : 66"
    />
    <KitText
      v-if="hasText"
      v-bind="{
        text: client.text,
        x: box.x + 56,
        y: centreOf(box).y - 2,
        width: box.width - 56,
        tone: client.face.tone,
      }"
      :size="detail || client.isIdle ? 24 : 36"
      anchor="start"
    />
  </KitButton>
</template>
