<script setup lang="ts">
/** Summary of the cluster audit: the result of losing each site, and the main fixes. It is the first printed page. */
import { computed } from 'vue'
import { isolationText, headlineOf, listPriorities } from '../../composables/audit/presentation.ts'
import type { ReportSelection, ClusterSource } from '../../composables/audit/tasks.ts'
import { plural } from '../../composables/plural.ts'
import type { Cluster, Report } from '../../sim/audit/types.ts'
import AuditRemedy from './AuditRemedy.vue'
import AuditTally from './AuditTally.vue'

const { report } = defineProps<{ report: Report; cluster: Cluster; sourceKind: ClusterSource['kind'] }>()
const emit = defineEmits<{ show: [selection: ReportSelection] }>()

const SOURCE_LABELS = { example: 'Exemple fictif', dump: 'Votre export', form: 'Votre description' }
const MAX_PRIORITIES = 4

const priorities = computed(() => listPriorities(report).slice(0, MAX_PRIORITIES))
const today = new Date().toLocaleDateString('fr-FR', { dateStyle: 'long' })
const print = () => window.print()

function download(): void {
  const href = URL.createObjectURL(new Blob([JSON.stringify(report, null, 2)], { type: 'application/json' }))
  Object.assign(document.createElement('a'), { href, download: 'chez-vous.json' }).click()
  URL.revokeObjectURL(href)
}
</script>

<template>
  <section class="audit-stack" aria-label="Synthèse">
    <p>
      <mark class="audit-badge">{{ SOURCE_LABELS[sourceKind] }}</mark>
      {{ plural(cluster.nodes.length, 'nœud', 'nœuds') }},
      {{ plural((report.zones[0] ?? cluster).workloads.length, 'application', 'applications') }}. Simulation du
      {{ today }}.
    </p>
    <h2 class="audit-headline">{{ headlineOf(report) }}</h2>
    <div class="audit-columns">
      <div v-for="zone in report.zones" :key="zone.zone" class="audit-card">
        <h3 class="roof">Si le site {{ zone.zone }} tombe</h3>
        <AuditTally :zone-report="zone" />
        <p v-if="zone.api !== 'unknown'" class="screen-only">
          <button type="button" @click="emit('show', { site: zone.zone })">Voir et essayer un remède</button>
        </p>
      </div>
    </div>
    <ul>
      <li v-for="cut in report.cuts" :key="cut.zone">{{ isolationText(cut) }}</li>
    </ul>
    <template v-if="priorities.length > 0">
      <h3>À traiter d’abord</h3>
      <ol class="priorities">
        <li v-for="priority in priorities" :key="priority.title">
          <strong>{{ priority.title }}</strong> {{ priority.names && `(${priority.names})` }}
          <AuditRemedy :cause="priority" />
        </li>
      </ol>
    </template>
    <h3>Hypothèses et limites</h3>
    <ul class="notes">
      <li v-for="note in report.notes" :key="note">{{ note }}</li>
    </ul>
    <div class="audit-row screen-only">
      <button type="button" @click="print">Imprimer</button>
      <button type="button" @click="download">Enregistrer en JSON</button>
      <small>Le rapport contient les noms de vos sites, namespaces et applications.</small>
    </div>
  </section>
</template>

<style scoped>
.roof {
  margin: -15px -15px 0;
  padding: 8px 15px;
  border-radius: 10px 10px 0 0;
  background: var(--ink-fill);
  color: var(--white);
}
.priorities,
.notes {
  padding-left: 1.4em;
  list-style: decimal;
}
.priorities li + li {
  margin-top: 6px;
}
.notes {
  list-style: disc;
  color: var(--ink-soft);
}
</style>
