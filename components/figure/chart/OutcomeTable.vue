<script setup lang="ts">
/**
 * A table of architectures by failure. It is a grid, so that on an upright phone a row's name can go above its cells.
 * The slot is the heading of the names. Without `role="none"` on its note, Orca reads a row's header as blank.
 */
import { usePortrait } from '../../../composables/replay-state.ts'
import InlineIcon from '../InlineIcon.vue'
import { inkOf } from '../../../core/drawing/tones.ts'
import ArchitectureSites from './ArchitectureSites.vue'
import type { OutcomeRow } from './failure-cells.ts'

defineProps<{ headings: readonly string[]; rows: readonly OutcomeRow[] }>()
const isPortrait = usePortrait()
</script>

<template>
  <div class="outcomes" :class="{ upright: isPortrait }" :style="{ '--columns': headings.length }" role="table">
    <div class="headings" role="row">
      <div role="columnheader">
        <slot><span class="sr-only">Architecture</span></slot>
      </div>
      <div v-for="heading in headings" :key="heading" role="columnheader">{{ heading }}</div>
    </div>
    <div v-for="(row, index) in rows" :key="index" :class="{ recommended: row.isRecommended }" role="row">
      <div :class="{ variant: !row.voters }" role="rowheader">
        <ArchitectureSites v-if="row.voters" :voters="row.voters" />
        <span
          >{{ row.name }} <small v-if="row.note" role="none">{{ row.note }}</small></span
        >
      </div>
      <div v-for="(cell, i) in row.cells" :key="i" role="cell" :style="cell && { color: inkOf(cell.tone) }">
        <template v-if="cell">
          <InlineIcon :name="cell.icon" :tone="cell.tone" />
          <span
            >{{ cell.text }} <small v-if="cell.note" role="none">{{ cell.note }}</small></span
          >
        </template>
        <template v-else>–</template>
      </div>
    </div>
  </div>
</template>

<style scoped>
.outcomes {
  display: flex;
  flex: auto;
  flex-direction: column;
  gap: 3px;
  font-weight: 700;
  line-height: 1.05;
}
[role='row'] {
  display: grid;
  flex: 1 1 0;
  grid-template-columns: var(--name-width) var(--cell-widths, repeat(var(--columns), minmax(0, 1fr)));
  align-items: center;
  padding-inline: 0.3em 0;
}
[role='row'] > * {
  display: flex;
  align-items: center;
  gap: 0.2em;
  white-space: nowrap;
}
.headings {
  flex: none;
  align-items: end;
  padding-block: 0.3em;
  border-bottom: 2px solid var(--ink);
}
.recommended {
  border-radius: 0.3em;
  background: var(--good-tint);
  box-shadow: inset 0 0 0 2px var(--good-fill);
}
.variant {
  padding-left: 4.5em;
  font-weight: 400;
}
.inline-icon {
  flex: none;
}
small {
  display: block;
  color: var(--ink);
  font-size: 0.8em;
  font-weight: 400;
}
.upright [role='row'] {
  flex: none;
  grid-template-columns: var(--cell-widths, repeat(var(--columns), minmax(0, 1fr)));
  gap: var(--row-padding, 3px) 0;
  padding-block: var(--row-padding, 4px);
}
.upright [role='row'] > :first-child {
  grid-column: 1 / -1;
  padding-left: 0;
}
.upright [role='cell'] {
  gap: 1px;
}
.upright small {
  font-size: 12px;
}
</style>
