<script setup lang="ts">
/**
 * Counts the KRaft controllers in the strip, where machines would seem to run on the site above them. Each mark opens
 * its controller's menu.
 */
import { computed } from 'vue'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { plural } from '../../../sim/ui/numbers.ts'
import KitButton from '../kit/KitButton.vue'
import KitTally from '../kit/KitTally.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, type Box } from '../kit/layout.ts'
import { activityOf, votingControllers } from './footer.ts'
import { describeController } from './labels.ts'

const { cluster, boxes, captionBox } = defineProps<{
  cluster: KafkaView
  boxes: Readonly<Record<string, Box>>
  /** Its y is the middle of the text. */
  captionBox: Box
  focus: readonly string[] | null
  interactive: boolean
}>()
defineEmits<{ open: [name: string] }>()

const tally = computed(() => {
  const voting = votingControllers(cluster)
  const others = cluster.controllers.filter(controller => !voting.includes(controller))
  const markXs = [...voting, ...others].map(({ name }) => centreOf(boxes[name]).x)
  return { votes: voting.length, total: markXs.length, markXs }
})
const activity = computed(() => activityOf(cluster, cluster.controllers))
const caption = computed(() => ({ x: captionBox.x, width: captionBox.width, size: 26, anchor: 'start' }) as const)
</script>

<template>
  <KitButton
    v-for="controller in cluster.controllers"
    :key="controller.name"
    class="controller"
    v-bind="{ box: boxes[controller.name], label: describeController(controller), interactive }"
    @open="$emit('open', controller.name)"
  >
    <rect v-if="focus?.includes(controller.name)" v-bind="boxes[controller.name]" rx="25" fill="var(--gold)" />
  </KitButton>
  <g pointer-events="none">
    <KitTally v-bind="tally" :y="captionBox.y" :width="captionBox.x + captionBox.width" text="" inline />
  </g>
  <KitText
    v-bind="caption"
    :text="`${plural(tally.votes, 'contrôleur', 'contrôleurs')} sur ${tally.total}`"
    :y="captionBox.y - (activity ? 15 : 0)"
  />
  <KitText v-if="activity" v-bind="{ ...caption, ...activity }" :y="captionBox.y + 15" />
</template>
