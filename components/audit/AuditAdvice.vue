<script setup lang="ts">
/** What to do first, what the audit assumed, and the ways to keep its report. */
import { computed } from 'vue'
import { listFixes, type Report } from '../../sim/ui/audit.ts'
import type { ReportSelection } from './tasks.ts'
import { saveFile } from '../share/save.ts'
import AuditCauseAdvice from './AuditCauseAdvice.vue'

const { report } = defineProps<{ report: Report }>()
const emit = defineEmits<{ show: [selection: ReportSelection] }>()
const clusterName = defineModel<string>('clusterName', { required: true })

const fixes = computed(() => listFixes(report))
/** The animation can move the control plane, so the button is offered when a site takes its quorum or its servers. */
const zoneWithoutApi = computed(() =>
  report.zones.find(({ controlPlane }) => report.zones.length > 1 && ['quorum', 'api'].includes(controlPlane.cause)),
)
const print = () => window.print()

const download = () =>
  saveFile('chez-vous.json', new Blob([JSON.stringify(report, null, 2)], { type: 'application/json' }))
</script>

<template>
  <section class="audit-stack" aria-label="Conseils et limites">
    <div v-if="fixes.length > 0" class="audit-row fixes">
      <div>
        <h3>À faire d’abord</h3>
        <ol>
          <li v-for="fix in fixes" :key="fix.advice">
            <AuditCauseAdvice :cause="fix" />
            <small>{{ fix.names }}</small>
          </li>
        </ol>
        <p v-if="zoneWithoutApi" class="warning screen-only">
          Trois zones ne suffisent pas contre un lien coupé&nbsp;: essayez-le aussi dans le labo.
        </p>
      </div>
      <button
        v-if="zoneWithoutApi"
        type="button"
        class="audit-primary screen-only"
        @click="emit('show', { site: zoneWithoutApi.zone, siteLabel: zoneWithoutApi.siteLabel, fix: 'third-zone' })"
      >
        Essayer trois zones
      </button>
    </div>
    <h3>Hypothèses et limites</h3>
    <ul class="notes">
      <li v-for="note in report.notes" :key="note">{{ note }}</li>
    </ul>
    <div class="audit-row screen-only">
      <label class="audit-row">
        Nom du cluster
        <input v-model.trim="clusterName" class="name" maxlength="63" autocomplete="off" />
      </label>
      <button type="button" @click="print">Imprimer</button>
      <button type="button" @click="download">Enregistrer en JSON</button>
      <small>Le rapport contient les noms de vos sites, namespaces, applications et dossiers.</small>
    </div>
  </section>
</template>

<style scoped>
.name {
  width: 11em;
}
.fixes {
  padding: 0.9em 1.3em;
  border-radius: 12px;
  background: var(--warning-tint);
  font-size: 1.1em;
  break-inside: avoid;
}
.fixes > div {
  flex: 1 20em;
}
ol,
.notes {
  padding-left: 1.4em;
  list-style: decimal;
}
ol li,
.warning {
  margin-top: 4px;
}
.notes {
  color: var(--ink-soft);
  font-size: 0.9em;
  list-style: disc;
}
</style>
