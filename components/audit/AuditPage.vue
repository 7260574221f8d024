<script setup lang="ts">
/** The `/chez-vous` page: replays the loss of each site on the visitor's own cluster. */
import { ref, shallowRef } from 'vue'
import { useEventListener } from '@vueuse/core'
import type { ReportSelection } from '../../composables/audit/tasks.ts'
import { useAudit } from '../../composables/audit/useAudit.ts'
import { hrefOf, LAB_PATH } from '../../composables/place.ts'
import { slidesTitle } from '../../composables/slidev.ts'
import AuditAnswers from './AuditAnswers.vue'
import AuditDump from './AuditDump.vue'
import AuditForm from './AuditForm.vue'
import AuditProgress from './AuditProgress.vue'
import AuditReplay from './AuditReplay.vue'
import AuditSummary from './AuditSummary.vue'
import AuditZone from './AuditZone.vue'

// `setup` is the imported cluster with the user's answers, and `report` the audit's result. Both are null while
// pending.
const { worker, sourceKind, setup, report, load, updateAnswers } = useAudit()
const usesForm = ref(false)
/** The report line whose replay dialog is open: a lost site and, optionally, a workload. */
const selection = shallowRef<ReportSelection | null>(null)

document.title = `Et chez vous ? · ${slidesTitle}`
void load({ kind: 'example' })

// Paper is light even if the deck is dark.
useEventListener('beforeprint', () => {
  const { classList } = document.documentElement
  if (classList.contains('dark')) addEventListener('afterprint', () => classList.add('dark'), { once: true })
  classList.remove('dark')
})

function loadDump(files: readonly Blob[]): Promise<boolean> {
  usesForm.value = false
  selection.value = null
  return load({ kind: 'dump', files })
}

function loadDroppedFiles(event: DragEvent): void {
  const files = Array.from(event.dataTransfer?.files ?? [])
  if (files.length === 0) return
  event.preventDefault()
  void loadDump(files)
}
</script>

<template>
  <main class="audit" @dragover.prevent @drop="loadDroppedFiles">
    <header class="audit-row">
      <h1>Et chez vous ?</h1>
      <nav class="audit-row screen-only" aria-label="Ailleurs">
        <a :href="hrefOf(LAB_PATH)">Labo</a>
        <a :href="hrefOf('/lire')">Lire</a>
        <a :href="hrefOf('/1')">Présentation</a>
      </nav>
    </header>
    <p class="screen-only">
      Rejouez la perte d’un site sur votre cluster. <strong>Rien ne quitte ce navigateur</strong>, et rien n’y est
      enregistré.
    </p>
    <div class="audit-columns screen-only">
      <section class="audit-card" aria-label="Votre cluster">
        <div class="audit-row">
          <button type="button" :aria-pressed="!usesForm" @click="usesForm = false">Depuis kubectl</button>
          <button type="button" :aria-pressed="usesForm" @click="usesForm = true">Sans cluster</button>
        </div>
        <AuditDump v-show="!usesForm" :load="loadDump" />
        <AuditForm v-show="usesForm" @submit="load({ kind: 'form', form: $event })" />
        <AuditProgress v-if="!selection" :worker="worker" />
      </section>
      <AuditAnswers v-if="setup" :setup="setup" @answer="updateAnswers" />
    </div>
    <template v-if="setup && report">
      <AuditSummary :report="report" :cluster="setup.cluster" :source-kind="sourceKind" @show="selection = $event" />
      <div v-if="report.zones[0]?.workloads.length" class="audit-stack audit-details">
        <AuditZone v-for="zone in report.zones" :key="zone.zone" :zone-report="zone" @show="selection = $event" />
      </div>
      <AuditReplay v-if="selection" v-bind="{ worker, setup, selection }" @close="selection = null" />
    </template>
  </main>
</template>

<style src="./audit.css"></style>
