<script setup lang="ts">
/** Draws a pod in its box, with the text that `textMode` asks for. */
import { computed } from 'vue'
import { useReword } from '../../../../composables/wording/useReword.ts'
import { centreOf, splitLeft, type Box } from '../../kit/layout.ts'
import type { Tone } from '../../../../core/drawing/tones.ts'
import type { Target } from '../menu-items.ts'
import type { PodAppearance } from '../pod-appearance.ts'
import type { PodDisplayState } from '../pod-display.ts'
import { fitsCaption, podShapeOf, staleStatusPlaceOf } from './shapes.ts'
import KitButton from '../../kit/KitButton.vue'
import KitChip from '../../kit/KitChip.vue'
import KitOutcome from '../../kit/KitOutcome.vue'
import KitPod from '../../kit/KitPod.vue'
import KitText from '../../kit/KitText.vue'
import { useIsOnPaper } from '../../kit/paper.ts'

const { pod, textMode, highlight, showsStaleStatus, inwards } = defineProps<{
  pod: PodAppearance
  /** `caption` is a phone's word above or below the pod. `status` is the detailed view's name and kubectl status. */
  textMode: 'none' | 'caption' | 'status'
  highlight: boolean
  overloaded?: boolean
  /** There is room beside the pod to say that the API still reports it as Running. */
  showsStaleStatus?: boolean
  /** On the map, the direction of the middle column along x: 1, -1, or 0 inside it. Absent on a phone. */
  inwards?: number
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const TONES: Partial<Record<PodDisplayState, Tone>> = { blocked: 'bad', isolated: 'warning', released: 'vote' }

/** With a status, the pod is a small icon at the left of its box, and the text takes the rest. */
const STATUS_ICON = { x: 22, r: 21, width: 48 }
/** From the pod's edge to the middle of its caption. A highlight or a second line needs `aboveWithMargin`. */
const CAPTION_GAP = { below: 21, above: 15, aboveWithMargin: 22 }
const MAX_ONE_LINE_LENGTH = 12

const reword = useReword()
const isOnPaper = useIsOnPaper()

const shape = computed(() =>
  textMode === 'status'
    ? { x: pod.box.x + STATUS_ICON.x, y: centreOf(pod.box).y, r: STATUS_ICON.r }
    : podShapeOf(pod.box, textMode === 'caption' ? pod.captionSide : 'none'),
)
/** The props of its `KitText`; null if there is no caption, or no room for it. */
const caption = computed(() => {
  const text = reword(pod.caption)
  if (textMode !== 'caption' || !fitsCaption(pod.box, text)) return null
  // Two small lines could not be read on paper.
  const hasTwoLines = !isOnPaper && text.length > MAX_ONE_LINE_LENGTH
  const { x, y, r } = shape.value
  const gapAbove = highlight || hasTwoLines ? CAPTION_GAP.aboveWithMargin : CAPTION_GAP.above
  return {
    text: pod.caption,
    x,
    y: pod.captionSide === 'below' ? y + r + CAPTION_GAP.below : y - r - gapAbove,
    width: pod.box.width - 4,
    ...(hasTwoLines ? { size: 16, lines: 2 } : { size: 24, lines: 1 }),
  }
})
/** Only the side sites of the map, and a phone's pod that has room for a caption, have room for it. */
const staleStatus = computed(() =>
  showsStaleStatus && pod.isStale && (inwards || caption.value)
    ? staleStatusPlaceOf(pod.box, shape.value, inwards)
    : null,
)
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
    <KitText v-if="caption && !staleStatus?.replacesCaption" v-bind="caption" />
    <KitOutcome
      v-if="textMode === 'status'"
      :class="{ 'on-dark': pod.isNodeLost }"
      :box="splitLeft(pod.box, STATUS_ICON.width)[1]"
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
