<script setup lang="ts">
/** Draws a `Card`: the status of a simulation, with its icon and colour, and what to do about it. */
import { computed, defineAsyncComponent } from 'vue'
import type { LastResort, Verdict } from '../scene/renderer.ts'
import { repairText } from './card/card.ts'
import type { Repair } from './card/steps.ts'
import { verdictParts } from './verdict-text.ts'

const ScenarioLink = defineAsyncComponent(() => import('./card/ScenarioLink.vue'))

const { verdict, next, repair } = defineProps<{
  verdict: Verdict
  next: string
  repair?: Repair
  link?: LastResort['link']
  /** Mobile layout, with the headline on its own line. */
  mobile?: boolean
}>()
const emit = defineEmits<{ repair: [] }>()

const parts = computed(() => verdictParts(verdict))
/** Characters that fit on the narrowest phone. */
const MAX_HEADLINE_LENGTH = 29
const MAX_DETAIL_LENGTH = 40
const isLong = computed(
  () =>
    repair !== undefined ||
    parts.value.headline.length > MAX_HEADLINE_LENGTH ||
    parts.value.detail.length + next.length > MAX_DETAIL_LENGTH,
)
const TONE_SYMBOLS = { good: '✓', waiting: '…', bad: '✕' } as const

/** A press may bring up a warning. The rest of a double click, or a key that is held, comes before it can be read. */
function press({ detail: clickCount }: MouseEvent): void {
  if (clickCount <= 1) emit('repair')
}

function ignoreHeldKey(event: KeyboardEvent): void {
  if (event.repeat) event.preventDefault()
}
</script>

<template>
  <p class="verdict-line" :class="[verdict.tone, { mobile, long: isLong, advised: repair || link }]">
    <span class="sign" aria-hidden="true">{{ TONE_SYMBOLS[verdict.tone] }}</span>
    <span class="words"
      ><strong
        ><span>{{ parts.headline }}</span
        ><span v-if="parts.detail" class="rest">{{ ` ${parts.detail}` }}</span></strong
      ><span class="outlook">{{ next && ` ${next}` }}</span></span
    >
    <button
      v-if="repair"
      type="button"
      class="advice"
      @pointerdown.prevent
      @keydown.enter="ignoreHeldKey"
      @click="press"
    >
      {{ repairText(repair) }}
    </button>
    <ScenarioLink v-else-if="link" class="advice" v-bind="link" />
  </p>
</template>

<style scoped>
.verdict-line {
  display: flex;
  align-items: center;
  gap: 12px;
  min-height: 44px;
  padding: 5px 14px;
  border: 2px solid var(--tone);
  border-radius: 10px;
  font-size: 21px;
  line-height: 1.2;
  color: var(--ink);
  font-variant-numeric: tabular-nums;
}
.sign {
  flex: none;
  width: 26px;
  height: 26px;
  border-radius: 50%;
  background: var(--tone);
  color: var(--surface);
  font-size: 18px;
  line-height: 26px;
  font-weight: 700;
  text-align: center;
}
.words {
  flex: 1;
}
.advice {
  display: flex;
  align-items: center;
  justify-content: center;
  align-self: stretch;
  max-width: 40%;
  padding: 0 10px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  color: var(--ink);
  font-weight: 700;
  line-height: 1.1;
  text-align: center;
}
.good {
  --tone: var(--good);
  background: var(--good-tint);
}
.waiting {
  --tone: var(--warning);
  background: var(--warning-tint);
}
.bad {
  --tone: var(--bad-text);
  background: var(--bad-tint);
}
@media (--narrow) {
  .verdict-line:not(.mobile) {
    min-height: 38px;
    padding: 3px 10px;
    font-size: 18px;
  }
}
.verdict-line.mobile.bad {
  background: var(--bad-text);
  color: var(--surface);
}
.verdict-line.mobile.bad .sign {
  background: var(--surface);
  color: var(--bad-text);
}
@media (--phone-width) {
  .verdict-line.mobile {
    gap: 8px;
    padding: 1px 8px;
    line-height: 1.25;
  }
  .verdict-line.mobile.advised .sign {
    display: none;
  }
  .verdict-line.mobile:not(.long) {
    font-size: 20px;
  }
  .verdict-line.mobile:not(.long) .rest {
    display: block;
    font-size: 17px;
    font-weight: 400;
  }
  .verdict-line.mobile.long {
    font-size: 15px;
    line-height: 17px;
  }
  .verdict-line.mobile.long .rest {
    font-weight: 400;
  }
}
</style>
