<script setup lang="ts">
/**
 * Draws the audited cluster `secondsSinceLoss` after a site loss, above the final outcome of one workload and of the
 * cluster. `AuditReplay.vue` shows two side by side, without and with fixes.
 */
import { computed, ref } from 'vue'
import { useMediaQuery } from '@vueuse/core'
import { groupByCause, isSameWorkload, OUTCOME_LABELS } from '../../composables/audit/presentation.ts'
import type { Replay } from '../../sim/audit/replay.ts'
import type { WorkloadId, ZoneReport } from '../../sim/audit/types.ts'
import { useRenderer } from '../stage/worlds.ts'
import AuditTally from './AuditTally.vue'

const { replay, zoneReport, secondsSinceLoss, workload } = defineProps<{
  title: string
  replay: Replay
  zoneReport: ZoneReport
  secondsSinceLoss: number
  workload: WorkloadId | undefined
}>()

const MICROS_PER_SECOND = 1_000_000

const hasRendererFailed = ref(false)
const renderer = useRenderer(
  () => replay.world,
  () => (hasRendererFailed.value = true),
)
const portrait = useMediaQuery('(max-width: 640px)')
const step = computed(() => replay.steps.findLast(each => each.secondsSinceLoss <= secondsSinceLoss) ?? replay.steps[0])
/** Simulated time, µs. The other scene may have steps in between, during which this one's clock keeps running. */
const at = computed(() => step.value.at + (secondsSinceLoss - step.value.secondsSinceLoss) * MICROS_PER_SECOND)
const causeGroup = computed(() =>
  groupByCause(zoneReport.workloads.filter(report => isSameWorkload(report, workload))).at(0),
)
</script>

<template>
  <section class="audit-card" :aria-label="title">
    <h3>{{ title }}</h3>
    <div v-if="renderer" :class="{ landscape: !portrait }">
      <component
        :is="renderer.scene"
        :view="step.view"
        :at="at"
        :interactive="false"
        :focus="[]"
        :portrait="portrait"
      />
    </div>
    <p v-else-if="hasRendererFailed" role="alert">La scène n’a pas pu être chargée.</p>
    <p aria-live="polite">
      <strong>{{ step.caption }}</strong>
    </p>
    <p v-if="causeGroup">
      <span class="audit-badge" :data-outcome="causeGroup.reports[0].outcome">{{
        OUTCOME_LABELS[causeGroup.reports[0].outcome]
      }}</span>
      {{ causeGroup.title }}. {{ causeGroup.reports[0].reason }}
    </p>
    <h4>Bilan pour tout le cluster</h4>
    <AuditTally :zone-report="zoneReport" />
  </section>
</template>

<style scoped>
.landscape :deep(.scene) {
  height: auto;
  max-height: max(280px, 50vh);
}
h4 {
  padding-top: 8px;
  border-top: 1px solid var(--rule);
}
</style>
