<script setup lang="ts">
/** The result of the audit: one verdict, then what the loss of each site does to the API and to each application. */
import { computed } from 'vue'
import {
  brokenText,
  clusterTitle,
  DUMP_REMINDER,
  listVerdictDetails,
  OUTCOME_LABELS,
  OUTCOMES,
  overallVerdict,
  rankedSiteNames,
  scopeText,
  unseenText,
  withoutSharedCondition,
  withSiteLabel,
  type Report,
  type Setup,
  type ZoneReport,
} from '../../sim/ui/audit.ts'
import type { ReportSelection, ClusterSource } from './tasks.ts'
import { plural } from '../../sim/ui/numbers.ts'
import { foldRows } from './fold-rows.ts'
import { leftToRight } from './site-order.ts'
import AuditFold from './AuditFold.vue'
import AuditOverriddenLabels from './AuditOverriddenLabels.vue'
import AuditSentence from './AuditSentence.vue'
import AuditTable from './AuditTable.vue'
import AuditVerdict from './AuditVerdict.vue'

const { report, setup } = defineProps<{ report: Report; setup: Setup; sourceKind: ClusterSource['kind'] }>()
const emit = defineEmits<{ show: [selection: ReportSelection] }>()

const SOURCE_LABELS = { example: 'Exemple fictif', dump: 'Votre export' }

/** A site has the same position, and so the same colour, as in the scenes and the lab. */
const rankOf = ({ zone, siteLabel }: ZoneReport) =>
  leftToRight(rankedSiteNames(withSiteLabel(setup, siteLabel))).indexOf(zone)
const table = computed(() => {
  const zones = report.zones.toSorted((a, b) => a.siteLabel.localeCompare(b.siteLabel) || rankOf(a) - rankOf(b))
  return foldRows(withoutSharedCondition({ ...report, zones }))
})
const verdict = computed(() => overallVerdict(report))
const details = computed(() => listVerdictDetails(report))
const shownOutcomes = computed(() => {
  const lines = report.zones.flatMap(zone => [zone.controlPlane, ...zone.applications])
  return OUTCOMES.filter(outcome => lines.some(line => line.outcome === outcome))
})
const today = new Date().toLocaleDateString('fr-FR', { dateStyle: 'long' })
</script>

<template>
  <section class="audit-stack" aria-label="Synthèse">
    <p class="scope">
      <mark>{{ clusterTitle(report) ?? SOURCE_LABELS[sourceKind] }}</mark>
      {{ ' ' }}
      <span
        >{{ plural(setup.cluster.nodes.length, 'nœud', 'nœuds') }},
        {{ setup.cluster.hasPods ? scopeText(report) : 'control plane seul' }}</span
      >
      <span class="date"> · {{ today }}</span>
    </p>
    <h2 class="verdict">
      <AuditVerdict :line="verdict"><AuditSentence :text="verdict.summary" /></AuditVerdict>
    </h2>
    <AuditOverriddenLabels :setup="setup" />
    <p v-for="sentence in setup.cluster.hasPods ? details : []" :key="sentence" class="screen-only">
      <AuditSentence :text="sentence" />
    </p>
    <p v-if="!['down', 'unknown'].includes(verdict.outcome)">{{ DUMP_REMINDER }}</p>
    <AuditTable v-if="table.rows.length > 0" :zones="table.columns" :rows="table.rows" @show="emit('show', $event)" />
    <div class="audit-row folds">
      <AuditFold v-for="{ rows, label } in table.folds" :key="label" :label="label">
        <AuditTable :zones="table.columns" :rows="rows" @show="emit('show', $event)" />
      </AuditFold>
      <AuditFold v-if="report.alreadyBroken.length > 0" :label="`Déjà en panne : ${report.alreadyBroken.length}`">
        <p v-for="(workload, i) in report.alreadyBroken" :key="i">{{ brokenText(workload) }}</p>
      </AuditFold>
      <small v-if="report.zones.length > 0" class="screen-only">Cliquez sur un verdict pour voir la panne.</small>
      <slot />
    </div>
    <ul v-if="setup.cluster.hasPods" class="audit-row legend" aria-label="Légende">
      <li v-for="outcome in shownOutcomes" :key="outcome">
        <AuditVerdict :line="{ outcome, summary: OUTCOME_LABELS[outcome] }" />
      </li>
    </ul>
    <small>{{ unseenText(report) }}</small>
  </section>
</template>

<style scoped>
.scope {
  color: var(--ink-soft);
}
section h2.verdict {
  margin-top: -0.2em;
  font-size: clamp(1.3em, 3vw, 1.9em);
}
.legend {
  gap: 2px 0.9em;
  font-size: 0.875em;
}
.folds {
  column-gap: 28px;
}
@media screen {
  .date {
    display: none;
  }
}
</style>
