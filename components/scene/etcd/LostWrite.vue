<script setup lang="ts">
/** Footer of the etcd scene that shows a client's write being discarded from a member's Raft log. */
import { computed } from 'vue'
import { useReword } from '../../../composables/wording/useReword.ts'
import type { RequestView } from '../../../sim/ui/etcd.ts'
import KitChip from '../kit/KitChip.vue'
import KitText from '../kit/KitText.vue'
import { CANVAS, type Point } from '../kit/layout.ts'
import { measureText } from '../kit/text.ts'
import { formatKeyValue } from './labels.ts'

/** `y` is the middle of the footer, and `from` a point under the write's member. A low footer has no `from`. */
const { request, from } = defineProps<{ request: RequestView; client: string; y: number; from?: Point }>()

const reword = useReword()
const stamp = computed(() => ({ text: formatKeyValue(request.label), x: 250, size: from ? 52 : 34, width: 430 }))
/** The stamp, the verdict and the remark follow each other, as one sentence. */
const verdict = computed(() => {
  const { text, x, size, width } = stamp.value
  const stampWidth = Math.min(width, measureText(reword(text), size, true) + size)
  return { text: 'perdue', x: x + stampWidth / 2 + 16, size: from ? 88 : 56 }
})
const remarkX = computed(() => verdict.value.x + measureText(reword(verdict.value.text), verdict.value.size) + 40)
</script>

<template>
  <g>
    <path
      v-if="from"
      :d="`M${from.x} ${from.y}C${from.x} ${y - 40} 250 ${y - 110} 250 ${y - 40}`"
      fill="none"
      stroke="var(--bad)"
      stroke-width="5"
      stroke-linecap="round"
      stroke-dasharray="3 11"
    />
    <KitChip v-bind="stamp" :y="y - 6" tone="bad" mono struck />
    <KitText v-bind="verdict" :y="y - 10" anchor="start" tone="bad" />
    <KitText
      :text="`${client} ${request.outcome === 'ok' ? 'avait pourtant reçu « OK »' : 'n’a jamais reçu de « OK »'}`"
      :x="remarkX"
      :y="y - 2"
      :width="CANVAS.width - remarkX"
      :lines="2"
      anchor="start"
      regular
    />
  </g>
</template>
