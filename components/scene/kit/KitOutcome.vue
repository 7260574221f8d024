<script setup lang="ts">
/** The consequence for users, in large type, after an optional icon in the colour of the first line. */
import { computed } from 'vue'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import type { Box } from './layout.ts'
import { stackLines, type OutcomeLine } from './text.ts'

const { box, lines, icon } = defineProps<{ box: Box; lines: readonly OutcomeLine[]; icon?: IconName }>()

const indent = computed(() => (icon ? 88 : 0))
const rows = computed(() =>
  stackLines(
    lines.map(line => ({ ...line, size: line.size ?? (lines.length === 1 ? 56 : lines.length === 2 ? 36 : 28) })),
    box,
  ),
)
</script>

<template>
  <g class="outcome">
    <KitIcon v-if="icon" :name="icon" :x="box.x + 38" :y="box.y + box.height / 2" :size="76" :tone="lines[0]?.tone" />
    <KitText
      v-for="(row, i) in rows"
      :key="i"
      v-bind="row"
      :x="box.x + indent"
      :width="box.width - indent"
      anchor="start"
    />
  </g>
</template>
