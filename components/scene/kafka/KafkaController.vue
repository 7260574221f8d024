<script setup lang="ts">
/**
 * Draws a Kafka KRaft controller. The active one gets a crown only in the detailed view, so that on slides a crown
 * always means a partition leader.
 */
import { computed } from 'vue'
import type { ControllerView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import KitVoter from '../kit/KitVoter.vue'
import type { Box } from '../kit/layout.ts'
import { describeController, isDown } from './labels.ts'
import { controllerCentre } from './layout.ts'

const { controller } = defineProps<{
  controller: ControllerView
  box: Box
  detail: boolean
  highlight?: boolean
  hasJustWon?: boolean
}>()
defineEmits<{ open: [] }>()

const nameFits = computed(() => controller.name.length <= 2)
const role = computed(() => (controller.status === 'up' ? controller.role : controller.status))
</script>

<template>
  <KitButton class="controller" :box="box" :label="describeController(controller)" @open="$emit('open')">
    <KitVoter
      :name="nameFits ? controller.name : ''"
      v-bind="{ ...controllerCentre(box), r: 22, highlight: highlight || hasJustWon }"
      :lost="isDown(controller)"
      :leader="detail && (role === 'active' || hasJustWon)"
      :tone="role === 'candidate' ? 'vote' : 'ink'"
    >
      <KitIcon
        v-if="role === 'paused' || role === 'candidate'"
        :name="role === 'paused' ? 'pause' : 'question'"
        :x="-33"
        :size="22"
      />
      {{ ' ' }}
      <KitText
        v-if="box.width > 190 || !nameFits"
        :text="nameFits ? 'contrôleur' : controller.name"
        v-bind="{ x: 36, size: 24, width: box.width - 66 }"
        anchor="start"
      />
    </KitVoter>
  </KitButton>
</template>
