<script setup lang="ts">
/** The `/chez-vous` page: simulates the loss of each site on the visitor's own cluster. */
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useEventListener } from '@vueuse/core'
import { hasAnswer } from './cluster-state.ts'
import { droppedFiles } from './dump-files.ts'
import { keepNamespaces, overallVerdict, type DumpFile } from '../../sim/ui/audit.ts'
import type { ReportSelection } from './tasks.ts'
import { useAudit } from './useAudit.ts'
import { usePanel } from '../../composables/usePanel.ts'
import { slidesTitle } from '../../composables/slidev.ts'
import SiteLinks from '../site/SiteLinks.vue'
import AuditAdvice from './AuditAdvice.vue'
import AuditAnswers from './AuditAnswers.vue'
import AuditCutLink from './AuditCutLink.vue'
import AuditDetails from './AuditDetails.vue'
import AuditDump from './AuditDump.vue'
import AuditEarlierAnswers from './AuditEarlierAnswers.vue'
import AuditProgress from './AuditProgress.vue'
import AuditAnimation from './AuditAnimation.vue'
import AuditSummary from './AuditSummary.vue'
import AuditVerdict from './AuditVerdict.vue'

const audit = useAudit()
const { reader, worker, sourceKind, questionsKey, clusterName, setup, suspendedAnswers, report } = audit
/** The report line whose animation dialog is open: a lost site and, optionally, an application. */
const { content: selection, ...panel } = usePanel<ReportSelection>()
const result = useTemplateRef('result')
const namespace = ref('')
/** Kept from the last report, so that their questions stay if a simulation fails. */
const storageClasses = ref<readonly string[]>([])

const isOutdated = computed(() => worker.progress.value?.task === 'audit')
/** The page is reading a file or has refused one, so a notice on the previous file would seem to be about it. */
const isAnotherFileInView = computed(() => reader.progress.value !== null || reader.error.value !== '')
const hasAnswered = computed(() => hasAnswer(setup.value?.answers ?? {}))
const namespaces = computed(() => [...new Set(setup.value?.cluster.workloads.map(each => each.namespace))].sort())
const shownReport = computed(
  () =>
    report.value &&
    keepNamespaces(
      { ...report.value, clusterName: clusterName.value || undefined },
      namespace.value ? [namespace.value] : [],
    ),
)

watch(questionsKey, () => {
  namespace.value = ''
  storageClasses.value = report.value?.storageClasses ?? []
})
watch(namespaces, names => {
  if (!names.includes(namespace.value)) namespace.value = ''
})
watch(report, async (value, previous) => {
  panel.discard()
  if (value === null) return
  storageClasses.value = value.storageClasses
  if (previous !== null || sourceKind.value === 'example') return
  await nextTick()
  result.value?.scrollIntoView({ block: 'nearest' })
})

document.title = `Et chez vous ? · ${slidesTitle}`

// Paper is light even if the deck is dark.
useEventListener('beforeprint', () => {
  const { classList } = document.documentElement
  if (classList.contains('dark')) addEventListener('afterprint', () => classList.add('dark'), { once: true })
  classList.remove('dark')
})

const loadDump = (files: readonly DumpFile[]) => audit.load({ kind: 'dump', files })

async function loadDroppedFiles(event: DragEvent): Promise<void> {
  if (!event.dataTransfer?.types.includes('Files')) return
  event.preventDefault()
  await loadDump(await droppedFiles(event.dataTransfer))
}
</script>

<template>
  <main class="audit" @dragover.prevent @drop="loadDroppedFiles">
    <header class="audit-row">
      <h1>Et chez vous ?</h1>
      <SiteLinks current="chez-vous" />
    </header>
    <AuditDump :load="loadDump" />
    <AuditProgress class="screen-only" :worker="reader" :restart="audit.reload" />
    <p v-if="reader.error.value && setup" class="screen-only">Le cluster ci-dessous n’a pas changé.</p>
    <AuditProgress
      v-if="!selection"
      :worker="worker"
      :restart="report ? undefined : audit.restart"
      :class="{ floating: isOutdated && report }"
    />
    <div ref="result">
      <AuditEarlierAnswers
        :origin="audit.answersOrigin.value"
        :last-answered="audit.lastAnswered.value"
        :is-silent="isAnotherFileInView"
        @take-back="audit.takeBackAnswers"
      />
      <div v-if="setup && shownReport" :inert="isOutdated">
        <AuditSummary :report="shownReport" :setup="setup" :source-kind="sourceKind" @show="panel.open">
          <label v-if="namespaces.length > 1" class="audit-row screen-only">
            Namespace
            <select v-model="namespace">
              <option value="">Tous</option>
              <option v-for="name in namespaces" :key="name">{{ name }}</option>
            </select>
          </label>
        </AuditSummary>
      </div>
    </div>
    <div v-if="setup" :key="questionsKey" class="audit-columns screen-only">
      <section class="audit-card" aria-labelledby="audit-questions-title">
        <h2 id="audit-questions-title">Ce que kubectl ne dit pas</h2>
        <AuditAnswers
          :setup="setup"
          :suspended="suspendedAnswers"
          :storage-classes="storageClasses"
          @answer="audit.updateAnswers"
        />
        <!-- The table may be out of view. -->
        <p role="status"><AuditVerdict v-if="shownReport && hasAnswered" :line="overallVerdict(shownReport)" /></p>
      </section>
      <AuditCutLink v-if="report && report.cuts.length > 0" :setup="setup" :report="report" />
    </div>
    <template v-if="setup && shownReport">
      <div :inert="isOutdated">
        <AuditAdvice v-model:cluster-name="clusterName" :report="shownReport" @show="panel.open" />
      </div>
      <AuditDetails :report="shownReport" />
      <AuditAnimation v-if="selection" v-bind="{ worker, setup, selection }" @close="panel.close" />
    </template>
  </main>
</template>

<style src="./audit.css"></style>
<style scoped>
[inert] {
  opacity: 0.5;
  transition: opacity 0.2s 0.2s;
}
.floating {
  position: fixed;
  bottom: 12px;
  z-index: 2;
  padding: 6px 12px;
  border: 1px solid var(--edge);
  border-radius: 10px;
  background: var(--surface);
}
</style>
