<script setup lang="ts">
/** The idle twin of an application's VM, on the site that holds its mirror. */
import { computed } from 'vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitText from '../../kit/KitText.vue'
import KitVm from '../../kit/KitVm.vue'
import { centreOf, inset, type Box } from '../../kit/layout.ts'

const { box } = defineProps<{ name: string; box: Box; lost: boolean }>()

const card = computed(() => inset(box, 4, 8))
const centre = computed(() => centreOf(card.value))
</script>

<template>
  <KitVm class="standby" :box="card" :name="name" :lost="lost" tone="quiet">
    <KitIcon name="storefront" v-bind="centre" :size="card.height * 0.45" :tone="lost ? 'lost' : 'quiet'" />
    <KitText text="rideau baissé" :x="centre.x" :y="card.y + card.height * 0.84" :width="card.width - 12" />
  </KitVm>
</template>
