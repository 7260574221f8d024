<script setup lang="ts">
/**
 * Recovery timelines with RPO and RTO for three kinds of VM storage after the same site loss. Each Slidev click reveals
 * one. The simulations also run in print and previews.
 */
import { computed, shallowRef, watch } from 'vue'
import { loadRecoveries, type Recovery } from '../../composables/study/recoveries.ts'
import { usePortrait } from '../../composables/replay/state.ts'
import { useNav, useSlideContext, useIsDisplayed } from '../../composables/slidev.ts'
import KitIcon from '../scene/kit/KitIcon.vue'
import KitText from '../scene/kit/KitText.vue'
import KitLabelledIcon from '../scene/kit/KitLabelledIcon.vue'
import { fillOf } from '../scene/kit/tones.ts'
import PointerControls from '../figure/PointerControls.vue'
import StoryLink from '../share/StoryLink.vue'
import { STORAGE_LABELS, layOutRecoveries, FRAME, LABEL_SIZE, PORTRAIT_FRAME } from './recovery-layout.ts'

defineProps<{ alt: string }>()
const { $clicks } = useSlideContext()
const isDisplayed = useIsDisplayed()
const { isPresenter } = useNav()
const measured = shallowRef<readonly Recovery[]>([])
const failure = shallowRef('')
watch(
  isDisplayed,
  displayed => {
    if (displayed && measured.value.length === 0)
      loadRecoveries().then(
        all => {
          measured.value = all
        },
        (reason: Error) => {
          failure.value = reason.message
        },
      )
  },
  { immediate: true },
)

const isPortrait = usePortrait()
const frame = computed(() => (isPortrait.value ? PORTRAIT_FRAME : FRAME))
const drawing = computed(() => (measured.value.length > 0 ? layOutRecoveries(measured.value, frame.value) : null))
const rows = computed(() =>
  (drawing.value?.lanes ?? []).map((lane, i) => ({
    ...lane,
    ...STORAGE_LABELS[measured.value[i].from],
    copyText: STORAGE_LABELS[measured.value[i].from].describeCopy(measured.value[i]),
    isRevealed: $clicks.value > i,
  })),
)
// Recovery phases: failure detection, the operator's reaction (`person`), VM boot, API available.
const TONES = { silence: 'ink', person: 'warning', boot: 'bad', api: 'good' } as const
const ICONS = { silence: null, person: 'user-gear', boot: 'hourglass-medium', api: null } as const
const MIN_WIDTH_FOR_ICON = 56
const FIGURE_LABELS = { rpo: 'perdu', rto: 'arrêt' }
</script>

<template>
  <figure class="hypervisors" data-waitfor=".lanes, .failure" role="group" :aria-label="alt">
    <p v-if="failure" class="failure" role="alert">{{ failure }}</p>
    <svg v-else-if="drawing" class="lanes" :viewBox="`0 0 ${frame.width} ${frame.height}`" aria-hidden="true">
      <g v-for="tick in drawing.ticks" :key="tick.text">
        <path :d="`M${tick.x} ${frame.axisY}v10`" stroke="var(--link)" stroke-width="3" />
        <KitText :text="tick.text" :x="tick.x" :y="frame.axisY + 26" :size="24" regular />
      </g>
      <path :d="`M${frame.left} ${frame.axisY}H${frame.right}`" stroke="var(--link)" stroke-width="3" />
      <template v-if="!isPortrait">
        <KitText
          v-for="(label, figure) in FIGURE_LABELS"
          :key="figure"
          :text="label"
          :x="frame[figure].x"
          :y="32"
          :width="110"
          :lines="2"
        />
      </template>
      <g
        v-for="(row, i) in rows"
        :key="row.scenario"
        :transform="`translate(0 ${row.y})`"
        class="lane"
        :data-lane="row.scenario"
      >
        <KitLabelledIcon :icon="row.icon" v-bind="frame.icon" :highlight="$clicks === i + 1" />
        <KitText :text="`${row.name} : ${row.copyText}`" v-bind="frame.title" :size="30" anchor="start" />
        <rect
          v-if="!row.isRevealed"
          class="empty"
          :x="frame.left"
          y="34"
          :width="frame.right - frame.left"
          height="48"
          fill="var(--surface)"
          stroke="var(--link)"
          stroke-width="2"
        />
        <g v-for="{ kind, x, width, text, textX } in row.isRevealed ? row.segments : []" :key="kind">
          <!-- Outlined, since a site that the speakers colour orange is darkened to the same brown. -->
          <rect
            v-if="kind === 'person'"
            :x="x + 2"
            y="36"
            :width="Math.max(1, width - 7)"
            height="44"
            fill="var(--warning-tint)"
            stroke="var(--warning)"
            stroke-width="4"
          />
          <rect v-else :x="x" y="34" :width="Math.max(1, width - 3)" height="48" :fill="fillOf(TONES[kind])" />
          <KitIcon
            v-if="ICONS[kind] && width >= MIN_WIDTH_FOR_ICON"
            :name="ICONS[kind]!"
            :x="x + 32"
            :y="58"
            :size="38"
            :tone="kind === 'person' ? 'ink' : 'white'"
          />
          <KitText v-if="kind === 'api'" :text="text" :x="x + Math.min(44, width / 2)" :y="58" tone="white" />
          <KitText v-else :text="text" :x="textX" :y="100" :size="LABEL_SIZE" anchor="start" :tone="TONES[kind]" />
        </g>
        <template v-for="(label, figure) in FIGURE_LABELS" :key="figure">
          <KitText
            v-if="isPortrait"
            :text="label"
            :x="frame[figure].x - 70"
            :y="frame[figure].y"
            :size="24"
            anchor="end"
            regular
          />
          <KitText
            class="figure"
            :text="row.isRevealed ? row[figure] : '?'"
            v-bind="frame[figure]"
            :size="isPortrait ? 36 : 40"
          />
        </template>
      </g>
    </svg>
    <p v-else role="status">Calcul…</p>
    <p v-for="row in rows.filter(({ isRevealed }) => isRevealed)" :key="row.scenario" class="sr-only">
      {{ row.name }}&nbsp;: perte {{ row.rpo }}, arrêt {{ row.rto }}.
    </p>
    <figcaption>
      <PointerControls v-if="!isPresenter">
        Au labo :
        <StoryLink v-for="row in rows" :key="row.scenario" :scenario="row.scenario">{{ row.name }}</StoryLink>
      </PointerControls>
      <span class="estimated">Durées estimées</span>
    </figcaption>
  </figure>
</template>

<style scoped>
.hypervisors {
  display: flex;
  flex-direction: column;
}
.lanes {
  flex: 1 1 auto;
  width: 100%;
  min-height: 0;
}
figcaption {
  display: flex;
  align-items: baseline;
  font-size: 19px;
}
figcaption a {
  margin-left: 0.7em;
}
.estimated {
  margin-left: auto;
}
.failure {
  color: var(--bad);
}
</style>
