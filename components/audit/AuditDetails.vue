<script setup lang="ts">
/** The reason for each verdict, by site and by cause, worst first. It is folded on screen, and printed from page 2. */
import { ref } from 'vue'
import { useEventListener } from '@vueuse/core'
import {
  apiLabel,
  brokenText,
  groupByCause,
  isolationText,
  listHeadlines,
  qualifiedName,
  sitesLike,
  withoutSharedCondition,
  type Report,
} from '../../sim/ui/audit.ts'
import AuditCauseAdvice from './AuditCauseAdvice.vue'
import AuditVerdict from './AuditVerdict.vue'

defineProps<{ report: Report }>()

const isOpen = ref(false)
const isPrinting = ref(false)
useEventListener(['beforeprint', 'afterprint'], ({ type }) => (isPrinting.value = type === 'beforeprint'))
</script>

<template>
  <details class="screen-only" @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary>Le détail, site par site</summary>
    <p v-for="headline in isOpen ? listHeadlines(report) : []" :key="headline">{{ headline }}</p>
  </details>
  <div v-if="isOpen || isPrinting" class="audit-details">
    <section
      v-for="(zone, i) in withoutSharedCondition(report).zones"
      :key="i"
      :aria-label="`Perte du site ${zone.zone}`"
    >
      <h2 class="audit-headline">Perte du site {{ zone.zone }}</h2>
      <p>
        <strong>{{ apiLabel(zone) }}.</strong> <span>{{ zone.apiReason }}</span>
      </p>
      <template v-for="group in groupByCause(zone.applications, sitesLike(zone, report).length)" :key="group.cause">
        <h3>{{ group.title }}</h3>
        <AuditCauseAdvice :cause="group" />
        <ul>
          <li v-for="line in group.lines" :key="line.kind + qualifiedName(line)">
            <p>
              <span>{{ qualifiedName(line) }}</span><br /><small>{{ line.description }}</small>
            </p>
            <p>
              <AuditVerdict :line="line" /><br /><span>{{ line.reason }}</span>
            </p>
          </li>
        </ul>
      </template>
    </section>
    <h2 v-if="report.alreadyBroken.length > 0">Déjà en panne</h2>
    <p v-for="(workload, i) in report.alreadyBroken" :key="i">{{ brokenText(workload) }}</p>
    <h2 v-if="report.cuts.length > 0">Si un lien est coupé</h2>
    <p v-for="(cut, i) in report.cuts" :key="i">{{ isolationText(cut) }}</p>
  </div>
</template>

<style scoped>
section {
  margin-bottom: 2em;
}
h3 {
  margin-top: 1em;
}
ul {
  margin-top: 4px;
  break-before: avoid;
}
li {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  padding: 4px 0;
  border-top: 1px solid var(--rule);
  break-inside: avoid;
}
li p {
  flex: 1 12em;
}
li p + p {
  flex: 2 24em;
}
</style>
