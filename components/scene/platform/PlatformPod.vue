<script setup lang="ts">
/** Draws a pod in its box: without text, with a caption, or beside its name and kubectl status. */
import { computed } from 'vue'
import { useReword } from '../../../composables/wording/useReword.ts'
import { centreOf, splitLeft, type Box } from '../kit/layout.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import type { Target } from './menu-items.ts'
import type { PodAppearance } from './pod-appearance.ts'
import type { PodDisplayState } from './pod-display.ts'
import { fitsCaption, podShapeOf } from './shapes.ts'
import KitButton from '../kit/KitButton.vue'
import KitChip from '../kit/KitChip.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitPod from '../kit/KitPod.vue'
import KitText from '../kit/KitText.vue'
import { useIsOnPaper } from '../kit/paper.ts'

const { pod, textMode, showsStaleStatus, inwards } = defineProps<{
  pod: PodAppearance
  textMode: 'none' | 'caption' | 'status'
  highlight: boolean
  overloaded?: boolean
  /** There is room beside the pod to say that the API still reports it as Running. */
  showsStaleStatus?: boolean
  /** On the map, the direction of the middle column. That status is on the other side. */
  inwards?: number
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const TONES: Partial<Record<PodDisplayState, Tone>> = { blocked: 'bad', isolated: 'warning', released: 'vote' }

const reword = useReword()
const hasCaption = computed(() => textMode === 'caption' && fitsCaption(pod.box, reword(pod.caption)))
const shape = computed(() =>
  textMode === 'status'
    ? { x: pod.box.x + 22, y: centreOf(pod.box).y, r: 21 }
    : podShapeOf(pod.box, textMode === 'caption' ? pod.captionSide : 'none'),
)
/** Beside the pod, or in place of its caption in a tall box, which a narrow site has. */
const staleStatus = computed(() => {
  if (!showsStaleStatus || !pod.isStale || !(hasCaption.value || inwards)) return null
  const { x, y, r } = shape.value
  return pod.box.height > 1.5 * pod.box.width
    ? { x, y: y - r - 44, labelY: y - r - 90, hidesCaption: true, width: Infinity }
    : {
        x: x + (inwards ? -166 * inwards : 128),
        y,
        labelY: y - r - 22,
        hidesCaption: false,
        width: inwards ? Infinity : 140,
      }
})
// Two small lines could not be read on paper.
const isOnPaper = useIsOnPaper()
const hasTwoLines = computed(() => !isOnPaper && reword(pod.caption).length > 12)
const isLost = computed(() => pod.displayState === 'dead' || pod.displayState === 'replaced')
</script>

<template>
  <KitButton
    class="pod"
    :class="[pod.displayState, { stale: pod.isStale }]"
    :box="pod.box"
    :label="pod.label"
    :interactive="interactive"
    @open="emit('open', { kind: 'pod', name: pod.name }, pod.box)"
  >
    <KitPod
      v-bind="shape"
      :icon="pod.icon"
      :tone="overloaded ? 'bad' : (TONES[pod.displayState] ?? 'good')"
      :pending="pod.displayState === 'starting' || pod.displayState === 'unscheduled'"
      :lost="isLost"
      :highlight="highlight"
    />
    <KitText
      v-if="hasCaption && !staleStatus?.hidesCaption"
      :text="pod.caption"
      :x="shape.x"
      :y="
        pod.captionSide === 'below' ? shape.y + shape.r + 21 : shape.y - shape.r - (highlight || hasTwoLines ? 22 : 15)
      "
      :size="hasTwoLines ? 16 : 24"
      :width="pod.box.width - 4"
      :lines="hasTwoLines ? 2 : 1"
    />
    <KitOutcome
      v-if="textMode === 'status'"
      :class="{ 'on-dark': pod.isNodeLost }"
      :box="splitLeft(pod.box, 48)[1]"
      :lines="[
        { text: pod.name, size: 20 },
        { text: pod.status, size: 20, regular: true },
      ]"
    />
  </KitButton>
  <g v-if="staleStatus" aria-hidden="true">
    <KitChip text="Running" :x="staleStatus.x" :y="staleStatus.y" :size="32" :width="staleStatus.width" mono />
    <KitText
      text="dernier état lu"
      :x="staleStatus.x"
      :y="staleStatus.labelY"
      :size="24"
      :width="staleStatus.width"
      regular
    />
  </g>
</template>
