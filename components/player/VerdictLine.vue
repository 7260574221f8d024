<script setup lang="ts">
/** Status banner above a simulation, with text, icon and colour. */
import { computed } from 'vue'
import type { Verdict } from '../scene/renderer.ts'
import { verdictParts } from './verdict-text.ts'

const { verdict, next } = defineProps<{
  verdict: Verdict
  /** Follow-up sentence: wait, intervene, or no intervention was needed. */
  next: string
  /** Mobile layout, with the headline on its own line. */
  mobile?: boolean
}>()
const parts = computed(() => verdictParts(verdict))
/** Characters that fit on the narrowest phone. */
const MAX_HEADLINE_LENGTH = 29
const MAX_DETAIL_LENGTH = 40
const isLong = computed(
  () =>
    parts.value.headline.length > MAX_HEADLINE_LENGTH || parts.value.detail.length + next.length > MAX_DETAIL_LENGTH,
)
const TONE_SYMBOLS = { good: '✓', waiting: '…', bad: '✕' } as const
</script>

<template>
  <p class="verdict-line" :class="[verdict.tone, { mobile, long: isLong }]">
    <span class="sign" aria-hidden="true">{{ TONE_SYMBOLS[verdict.tone] }}</span>
    <span
      ><strong
        ><span>{{ parts.headline }}</span
        ><span v-if="parts.detail" class="rest">{{ ` ${parts.detail}` }}</span></strong
      ><span class="outlook">{{ next && ` ${next}` }}</span></span
    >
  </p>
</template>

<style scoped>
.verdict-line {
  display: flex;
  align-items: center;
  gap: 12px;
  min-height: 44px;
  margin: 0;
  padding: 5px 14px;
  border: 2px solid;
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
  color: var(--surface);
  font-size: 18px;
  line-height: 26px;
  font-weight: 700;
  text-align: center;
}
.good {
  border-color: var(--good);
  background: var(--good-tint);
}
.good .sign {
  background: var(--good);
}
.waiting {
  border-color: var(--warning);
  background: var(--warning-tint);
}
.waiting .sign {
  background: var(--warning);
}
.bad {
  border-color: var(--bad-text);
  background: var(--bad-tint);
}
.bad .sign {
  background: var(--bad-text);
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
