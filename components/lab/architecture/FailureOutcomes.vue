<script setup lang="ts">
/** One button per failure, with what it does to the architecture. */
import type { Architecture } from '../../../sim/ui/architecture.ts'
import { FAILURES, type Failure, type Outcome } from '../../../sim/ui/catalogue.ts'
import { failureTitle, outcomeLines } from './wording.ts'

defineProps<{
  architecture: Architecture
  outcomes: ReadonlyMap<Failure, Outcome | undefined>
  chosen: Failure | null
}>()
defineEmits<{ play: [failure: Failure] }>()
</script>

<template>
  <div class="failures" role="group" aria-label="Pannes" :aria-busy="[...outcomes.values()].includes(undefined)">
    <button
      v-for="failure in FAILURES"
      :key="failure"
      type="button"
      :class="{ wakes: outcomes.get(failure)?.manual }"
      :disabled="!outcomes.has(failure)"
      :aria-pressed="failure === chosen"
      @click="$emit('play', failure)"
    >
      <b>{{ failureTitle(failure, architecture) }}</b>
      <template v-if="outcomes.get(failure)">
        <span v-for="({ tone, text }, i) in outcomeLines(outcomes.get(failure)!)" :key="i" :class="tone">
          {{ text }}
        </span>
      </template>
      <span v-else>{{ outcomes.has(failure) ? 'calcul…' : 'pas de site C' }}</span>
    </button>
  </div>
</template>

<style scoped>
.failures {
  display: grid;
  grid-template-columns: repeat(5, minmax(0, 1fr));
  gap: 8px;
  padding-block: 4px;
  font-size: clamp(14px, 1.25vw, 16px);
}
button {
  display: flex;
  flex-direction: column;
  min-height: 80px;
  padding: 7px 8px;
  border: 2px solid var(--edge);
  border-radius: 10px;
  background: var(--surface);
  line-height: 1.28;
  text-align: left;
  cursor: pointer;
}
button.wakes {
  background: var(--bad-tint);
}
button:hover:enabled,
button[aria-pressed='true'] {
  border-color: var(--ink);
}
button[aria-pressed='true'] {
  box-shadow: inset 0 0 0 2px var(--ink);
}
button:disabled {
  border-style: dashed;
  background: none;
  color: var(--ink-quiet);
  cursor: default;
}
button:focus-visible {
  outline: 3px solid var(--accent);
  outline-offset: 1px;
}
span {
  color: var(--ink-quiet);
  font-size: 0.94em;
}
b + span[class] {
  font-size: 1em;
  font-weight: 700;
}
.good {
  color: var(--good);
}
.warning {
  color: var(--warning);
}
.bad {
  color: var(--bad);
}
@media (--phone-width) {
  .failures {
    grid-template-columns: repeat(6, minmax(0, 1fr));
    gap: 4px;
    font-size: min(14px, 3.4vw);
  }
  button {
    grid-column: span 2;
    min-height: 58px;
    padding: 3px 4px;
    line-height: 1.2;
  }
  button:nth-child(-n + 2) {
    grid-column: span 3;
  }
}
</style>
