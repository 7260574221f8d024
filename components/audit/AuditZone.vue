<script setup lang="ts">
/** In the cluster audit report: every workload after the loss of one site, grouped by cause, worst first. */
import { computed, reactive, ref } from 'vue'
import { useEventListener } from '@vueuse/core'
import { countsText, groupByCause, OUTCOME_LABELS } from '../../composables/audit/presentation.ts'
import type { ReportSelection } from '../../composables/audit/tasks.ts'
import type { ZoneReport } from '../../sim/audit/types.ts'
import AuditRemedy from './AuditRemedy.vue'

const { zoneReport } = defineProps<{ zoneReport: ZoneReport }>()
const emit = defineEmits<{ show: [selection: ReportSelection] }>()

const MAX_COLLAPSED_REPORTS = 12

const expandedCauses = reactive(new Set<string>())
const isPrinting = ref(false)
useEventListener(['beforeprint', 'afterprint'], ({ type }) => (isPrinting.value = type === 'beforeprint'))
const groups = computed(() =>
  groupByCause(zoneReport.workloads).map(group => ({
    ...group,
    visibleReports:
      isPrinting.value || expandedCauses.has(group.cause)
        ? group.reports
        : group.reports.slice(0, MAX_COLLAPSED_REPORTS),
  })),
)
</script>

<template>
  <section class="audit-stack" :aria-label="`Perte du site ${zoneReport.zone}`">
    <h2 class="audit-headline">Perte du site {{ zoneReport.zone }}</h2>
    <div v-for="group in groups" :key="group.cause" class="audit-card">
      <h3>{{ group.title }}</h3>
      <AuditRemedy :cause="group" />
      <ul>
        <li v-for="(report, i) in group.visibleReports" :key="i" class="line">
          <p class="name">
            <strong>{{ report.name }}</strong><br /><small v-if="report.namespace"
              >{{ report.kind }}, {{ report.namespace }}</small
            >
          </p>
          <p>
            <span class="audit-badge" :data-outcome="report.outcome">{{ OUTCOME_LABELS[report.outcome] }}</span>
          </p>
          <p class="reason">
            {{ report.reason }}<br /><small>{{ countsText(report) }}</small>
          </p>
          <button
            v-if="report.outcome !== 'unknown'"
            type="button"
            class="screen-only"
            :aria-label="`Voir ${report.name}`"
            @click="emit('show', { site: zoneReport.zone, workload: report })"
          >
            Voir
          </button>
        </li>
      </ul>
      <button
        v-if="group.visibleReports.length < group.reports.length"
        type="button"
        @click="expandedCauses.add(group.cause)"
      >
        Afficher les {{ group.reports.length }} lignes
      </button>
    </div>
  </section>
</template>

<style scoped>
ul {
  break-before: avoid;
}
.line {
  display: grid;
  grid-template-columns: 1fr 12.5em 2fr max-content;
  gap: 4px 12px;
  align-items: center;
  padding: 8px 0;
  border-top: 1px solid var(--rule);
  break-inside: avoid;
}
@media screen and (max-width: 760px) {
  .line {
    grid-template-columns: 1fr max-content;
  }
  .line p:not(.name) {
    grid-column: 1 / -1;
  }
  .line button {
    grid-area: 1 / 2;
  }
}
</style>
