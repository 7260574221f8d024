<script setup lang="ts">
/**
 * Draws the audited cluster `secondsSinceLoss` after a site loss, above the final outcome of one application and of the
 * cluster. `AuditAnimation.vue` shows two side by side, without and with fixes.
 */
import { computed, ref } from 'vue'
import { useMediaQuery } from '@vueuse/core'
import {
  apiLabel,
  isSameWorkload,
  stepAt,
  tallyOutcomes,
  type LossAnimation,
  type MembersView,
  type WorkloadId,
  type ZoneReport,
} from '../../sim/ui/audit.ts'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import { useRenderer } from '../player/worlds.ts'
import RunScene from '../player/RunScene.vue'
import AuditMembers from './AuditMembers.vue'
import AuditVerdict from './AuditVerdict.vue'

const { animation, zoneReport, secondsSinceLoss, application } = defineProps<{
  title: string
  animation: LossAnimation
  zoneReport: ZoneReport
  secondsSinceLoss: number
  application: WorkloadId | undefined
  alive: boolean
}>()

const hasRendererFailed = ref(false)
const renderer = useRenderer(
  () => (animation.world === 'members' ? undefined : animation.world),
  () => (hasRendererFailed.value = true),
)
const portrait = useMediaQuery(BREAKPOINTS.portrait)
const step = computed(() => stepAt(animation, secondsSinceLoss))
const line = computed(() => zoneReport.applications.find(each => isSameWorkload(each, application)))
</script>

<template>
  <section class="audit-card" :aria-label="title">
    <h3>{{ title }}</h3>
    <AuditMembers v-if="animation.world === 'members'" :view="step.view as MembersView" />
    <div v-else-if="renderer" :class="{ landscape: !portrait, tall: animation.world !== 'platform' }">
      <RunScene
        :renderer="renderer"
        :frame="{ view: step.view, at: step.at }"
        :focus="[]"
        :alive="alive"
        :portrait="portrait"
      />
    </div>
    <p v-else-if="hasRendererFailed" role="alert">La scène n’a pas pu être chargée.</p>
    <p aria-live="polite">
      <strong>{{ step.caption }}</strong>
    </p>
    <p v-if="line">
      <AuditVerdict :line="line" /><br /><span>{{ line.reason }}</span>
    </p>
    <h4>Bilan pour tout le cluster</h4>
    <p>
      <strong>{{ apiLabel(zoneReport) }}.</strong> <span>{{ zoneReport.apiReason }}</span>
    </p>
    <p class="audit-row">
      <AuditVerdict v-for="tally in tallyOutcomes(zoneReport)" :key="tally.outcome" :line="tally" />
    </p>
  </section>
</template>

<style scoped>
.landscape :deep(.scene) {
  height: auto;
  max-height: max(280px, 50vh);
}
/* These scenes grow with the number of machines, and would be too small to read in half a screen. */
.landscape.tall :deep(.scene) {
  max-height: max(480px, 65vh);
}
h4 {
  padding-top: 8px;
  border-top: 1px solid var(--rule);
}
</style>
