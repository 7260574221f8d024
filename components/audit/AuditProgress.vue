<script setup lang="ts">
/** The progress of the Web Worker that audits the visitor's cluster, with a cancel button, or its error. */
import type { AuditWorker } from './useAuditWorker.ts'

defineProps<{ worker: AuditWorker; restart?: () => unknown }>()

const TASK_LABELS = { read: 'Lecture…', audit: 'Simulation…', animation: 'Simulation…' }
</script>

<template>
  <div v-if="worker.progress.value" class="audit-row">
    <label class="audit-row">
      <span>{{ TASK_LABELS[worker.progress.value.task] }}</span>
      <progress max="100" :value="worker.progress.value.percent" />
    </label>
    <button type="button" @click="worker.cancel">Annuler</button>
  </div>
  <div v-else-if="worker.error.value" class="audit-row">
    <p role="alert">{{ worker.error.value }}</p>
    <button v-if="restart && worker.isCancelled.value" type="button" @click="restart()">Relancer</button>
  </div>
</template>
