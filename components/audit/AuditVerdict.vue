<script setup lang="ts">
/** One line's verdict for one site, in a few words, with an icon and a colour. */
import type { ApplicationReport, Outcome } from '../../sim/ui/audit.ts'
import type { IconName } from '../../core/drawing/icon-names.ts'
import { ICON_GRID, iconPath } from '../scene/kit/icons.ts'

defineProps<{ line: Pick<ApplicationReport, 'outcome' | 'summary'> }>()

const STYLES: Record<Outcome, { icon: IconName; colour: string }> = {
  down: { icon: 'x-circle', colour: 'var(--bad)' },
  manual: { icon: 'user-gear', colour: 'var(--bad)' },
  degraded: { icon: 'warning', colour: 'var(--warning)' },
  unknown: { icon: 'question', colour: 'var(--ink-soft)' },
  conditional: { icon: 'question', colour: 'var(--warning)' },
  recovers: { icon: 'clock', colour: 'var(--accent-text)' },
  serving: { icon: 'check-circle', colour: 'var(--good)' },
}

/** A count stays on one line, and a path may break before each of its slashes. */
const partsOf = (summary: string) => summary.replace(/ sur (?=\d)/, '\u00a0sur\u00a0').split(/\b(?=\/)/)
</script>

<template>
  <strong :style="{ color: STYLES[line.outcome].colour }">
    <svg :viewBox="`0 0 ${ICON_GRID} ${ICON_GRID}`" aria-hidden="true">
      <path :d="iconPath(STYLES[line.outcome].icon)" />
    </svg>
    <span>
      <slot>
        <template v-for="(part, i) in partsOf(line.summary)" :key="i">
          <wbr v-if="i > 0" />
          <span>{{ part }}</span>
        </template>
      </slot>
    </span>
  </strong>
</template>

<style scoped>
strong {
  display: inline-flex;
  gap: 0.35em;
  align-items: baseline;
  max-width: 100%;
  line-height: 1.25;
  text-align: left;
  overflow-wrap: break-word;
}
span {
  min-width: 0;
}
svg {
  flex: none;
  width: 1.25em;
  translate: 0 0.27em;
  fill: currentcolor;
}
</style>
