<script setup lang="ts">
/** The progress of the Web Worker that audits the visitor's cluster, with a cancel button, or its error. */
import type { AuditWorker } from './useAuditWorker.ts'

defineProps<{ worker: AuditWorker }>()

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
  <p v-else-if="worker.error.value" role="alert">{{ worker.error.value }}</p>
</template>
