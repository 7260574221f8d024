<script setup lang="ts">
/** The outline of each workload's band and, between the sites, its name and whether it answers. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import KitButton from '../../../kit/KitButton.vue'
import KitIcon from '../../../kit/KitIcon.vue'
import KitText from '../../../kit/KitText.vue'
import { centreOf, inset, ROOF_OVERHANG, splitLeft, splitTop, type Box } from '../../../kit/layout.ts'
import { stackLines } from '../../../kit/text.ts'
import { isMap } from '../../../map/layout.ts'
import { stableItems } from '../../../stable.ts'
import { storeLossText } from '../../labels.ts'
import type { PlatformLayout } from '../layout.ts'
import type { Target } from '../../menu-items.ts'
import { FACES, healthOf, traitOf } from './fates.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: PlatformLayout; interactive: boolean }>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const FACE_SIZE = 58
/** On a slide, the face is before the name, with this margin. On a phone, it is above. */
const FACE_MARGIN = 30

const bands = stableItems(() =>
  layout.bands!.map(({ name, box }, i) => {
    const middle = inset(box, layout.sites[view.sites[0].name].width - ROOF_OVERHANG - box.x, 0)
    const [face, words] = isMap(layout)
      ? splitLeft(inset(middle, FACE_MARGIN / 2, 0), FACE_SIZE + FACE_MARGIN)
      : splitTop(inset(middle, 6, 2), FACE_SIZE)
    const size = Math.min(32, Math.floor(0.45 * words.height))
    const stackedLines = [
      { text: name, size },
      { text: traitOf(view.workloads[i]), size: 24, regular: true },
    ]
    const lines = stackLines(stackedLines, inset(words, 0, (words.height - size - 24) / 2 - 4))
    const place = isMap(layout) ? ({ x: words.x, anchor: 'start' } as const) : { x: centreOf(words).x }
    const tone = healthOf(view, view.workloads[i])
    return {
      name,
      box,
      middle,
      tone,
      face: centreOf(face),
      lines: lines.map(line => ({ ...line, ...place, width: words.width })),
    }
  }),
)
const loss = computed(() => storeLossText(view))
</script>

<template>
  <g v-for="{ name, box, middle, tone, face, lines } in bands" :key="name" class="band">
    <KitButton
      class="users"
      :box="middle"
      :label="`${lines.map(({ text }) => text).join(' ')}\u00A0: ${FACES[tone].text}`"
      :interactive="interactive && name === view.service!.workload"
      @open="emit('open', { kind: 'service', name: view.service!.name }, middle)"
    >
      <rect v-bind="middle" fill="var(--surface)" />
      <KitIcon :name="FACES[tone].name" v-bind="face" :size="FACE_SIZE" :tone="tone" />
    </KitButton>
    <KitText v-for="(line, i) in lines" :key="i" v-bind="line" aria-hidden="true" pointer-events="none" />
    <rect v-bind="box" rx="12" fill="none" stroke="var(--link)" stroke-width="2" pointer-events="none" />
  </g>
  <KitText v-if="loss" class="loss" :text="loss" v-bind="centreOf(layout.result)" :size="34" tone="bad" />
</template>
