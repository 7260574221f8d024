<script setup lang="ts">
/** Timeline of a VM's last copy, failure and recovery. The RPO and RTO spans appear once they are known. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { Frame } from '../../../../sim/ui/run.ts'
import type { Micros } from '../../../../sim/ui/numbers.ts'
import { recoveryTimesOf, layOutStrip } from './recovery.ts'

const { frame, cueTimes } = defineProps<{
  frame: Frame<PlatformView>
  cueTimes: readonly Micros[]
}>()

const strip = computed(() => layOutStrip(recoveryTimesOf(frame.view, frame.at), frame.at, cueTimes))
const markStyle = (position: number) => ({ left: `${100 * position}%` })
const rangeStyle = ({ from, to }: { from: number; to: number }) => ({
  left: `${100 * from}%`,
  width: `${100 * (to - from)}%`,
})
const accessibleText = computed(() =>
  [...strip.value.marks.map(m => m.text), ...strip.value.spans.map(s => s.text)].join(' ; '),
)
</script>

<template>
  <div class="recovery-strip" role="img" :aria-label="accessibleText">
    <span
      v-for="segment in strip.segments"
      :key="`${segment.id}${segment.from}`"
      class="part"
      :class="segment.id"
      :style="rangeStyle(segment)"
    />
    <span v-for="mark in strip.marks" :key="mark.id" class="mark" :class="mark.id" :style="markStyle(mark.position)"
      ><b>{{ mark.text }}</b></span
    >
    <span v-for="s in strip.spans" :key="s.id" class="stretch" :class="s.id" :style="rangeStyle(s)"
      ><b>{{ s.text }}</b></span
    >
  </div>
</template>

<style scoped>
.recovery-strip {
  position: relative;
  flex: 1;
  min-width: 0;
  height: 86px;
  font-size: 29px;
}
.part {
  position: absolute;
  top: 26px;
  height: 20px;
  border: 1.5px solid var(--ink);
}
.serves {
  background: var(--good);
}
.out {
  background: repeating-linear-gradient(45deg, var(--surface) 0 7px, var(--bad-tint) 7px 11px);
  border-color: var(--bad);
}
.ahead {
  border: 1.5px dashed var(--link);
  border-left: 0;
}
.mark {
  position: absolute;
  top: 22px;
  height: 28px;
  border-left: 3px solid var(--ink);
  margin-left: -1.5px;
}
.mark b {
  position: absolute;
  bottom: 28px;
  left: -2px;
  font-size: 20px;
  line-height: 22px;
  font-weight: 700;
  white-space: nowrap;
}
.mark.back b {
  left: auto;
  right: 0;
}
.mark.lost {
  border-color: var(--bad-text);
}
/* A label wider than its span is aligned to the span's start. */
.stretch {
  position: absolute;
  top: 52px;
  height: 34px;
  border-top: 3px solid var(--ink);
  display: flex;
  justify-content: safe center;
}
.stretch::before,
.stretch::after {
  content: '';
  position: absolute;
  top: -8px;
  height: 13px;
  border-left: 3px solid;
  border-color: inherit;
}
.stretch::before {
  left: 0;
}
.stretch::after {
  right: 0;
}
.stretch b {
  line-height: 31px;
  font-weight: 700;
  white-space: nowrap;
}
.rpo {
  border-color: var(--accent);
}
.rpo b {
  color: var(--accent-text);
}
.rto {
  border-color: var(--bad);
}
.mark.lost b,
.rto b {
  color: var(--bad-text);
}
</style>
