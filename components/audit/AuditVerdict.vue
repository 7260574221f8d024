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
</script>

<template>
  <strong :style="{ color: STYLES[line.outcome].colour }">
    <svg :viewBox="`0 0 ${ICON_GRID} ${ICON_GRID}`" aria-hidden="true">
      <path :d="iconPath(STYLES[line.outcome].icon)" />
    </svg>
    <span>{{ line.summary.replace(/ sur (?=\d)/, '\u00a0sur\u00a0') }}</span>
  </strong>
</template>

<style scoped>
strong {
  display: inline-flex;
  gap: 0.35em;
  align-items: baseline;
  line-height: 1.25;
  text-align: left;
  overflow-wrap: break-word;
}
svg {
  flex: none;
  width: 1.25em;
  translate: 0 0.27em;
  fill: currentcolor;
}
</style>
