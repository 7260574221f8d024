<script setup lang="ts">
/**
 * Dialog that animates one result of the cluster audit: an application or the API during a site loss. If the user ticks
 * fixes, the cluster is shown with and without them on the same clock.
 */
import { computed, onBeforeUnmount, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useClock } from '../../composables/useClock.ts'
import type { ReportSelection, TaskResult } from './tasks.ts'
import type { AuditWorker } from './useAuditWorker.ts'
import type { Fix, Setup } from '../../sim/ui/audit.ts'
import { spanTextOfSeconds } from '../../sim/ui/numbers.ts'
import AuditProgress from './AuditProgress.vue'
import AuditCauseAdvice from './AuditCauseAdvice.vue'
import AuditScene from './AuditScene.vue'

const { worker, setup, selection } = defineProps<{ worker: AuditWorker; setup: Setup; selection: ReportSelection }>()
const emit = defineEmits<{ close: [] }>()

const STEP_MS = 1_800
const FIX_LABELS: Record<Fix, string> = {
  'third-zone': 'Control plane sur trois zones',
  'failover': 'Bascule des VM du control plane, témoin sur un troisième site',
  'honor': 'nodeTaintsPolicy: Honor',
}

const dialog = useTemplateRef('dialog')
const fixes = ref<Fix[]>([])
const withoutFixes = shallowRef<TaskResult<'animation'> | null>(null)
const withFixes = shallowRef<TaskResult<'animation'> | null>(null)
/** Kept until the next result, so that an unticked box does not vanish with the focus meanwhile. */
const lastOffered = ref<Fix[]>([])

const results = computed(() => [withoutFixes.value, withFixes.value].filter(result => result !== null))
/** The steps of both animations merged, in seconds since the site was lost. -1 is the state before the loss. */
const stepSeconds = computed(() => {
  const steps = results.value.flatMap(result => result.animation.steps)
  return [...new Set(steps.map(step => step.secondsSinceLoss))].sort((a, b) => a - b)
})
/** A fix may help only once another is ticked: no pod is replaced without the API, whatever its constraints. */
const offeredFixes = computed(() => {
  const offered: string[] = [...fixes.value, ...lastOffered.value, ...(withoutFixes.value?.usefulFixes ?? [])]
  return Object.entries(FIX_LABELS).filter(([fix]) => offered.includes(fix))
})
const lastStepIndex = computed(() => stepSeconds.value.length - 1)
const { position, isPlaying, seek, restart, toggle } = useClock(() => lastStepIndex.value, { stepMs: STEP_MS })
const secondsSinceLoss = computed(() => stepSeconds.value[position.value] ?? -1)
const clockText = computed(() =>
  secondsSinceLoss.value < 0 ? 'Avant la panne' : `Panne + ${spanTextOfSeconds(secondsSinceLoss.value)}`,
)

async function simulate(): Promise<void> {
  seek(0)
  withFixes.value = null
  const result = await worker.run('animation', { ...selection, setup: { ...setup, fixes: [...fixes.value] } })
  // The task was cancelled or failed; `<AuditProgress>` shows any error.
  if (result === null) return
  if (fixes.value.length > 0) withFixes.value = result
  else withoutFixes.value = result
  lastOffered.value = [...fixes.value, ...result.usefulFixes]
  restart()
}

watch(fixes, simulate)
onMounted(async () => {
  dialog.value?.showModal()
  await simulate()
  if (selection.fix && withoutFixes.value) fixes.value = [selection.fix]
})
// Back removes the dialog, and only closing it gives the focus back to the verdict that opened it.
onBeforeUnmount(() => dialog.value?.close())
</script>

<template>
  <dialog ref="dialog" class="screen-only" aria-labelledby="audit-animation-title" @close="emit('close')">
    <div class="audit-stack">
      <header class="audit-row">
        <h2 id="audit-animation-title">
          {{ selection.application?.name ?? 'L’API' }} sans le site {{ selection.site }}
        </h2>
        <button type="button" @click="dialog?.close()">Fermer</button>
      </header>
      <AuditCauseAdvice v-if="withoutFixes?.advice" class="audit-notice" :cause="withoutFixes.advice" />
      <div v-if="offeredFixes.length > 0" class="audit-row" role="group" aria-label="Conseils">
        <strong>Essayer un conseil :</strong>
        <label v-for="[fix, label] in offeredFixes" :key="fix"
          ><input v-model="fixes" type="checkbox" :value="fix" /><span>{{ label }}</span></label
        >
      </div>
      <div v-if="withoutFixes" class="audit-row controls">
        <button type="button" class="audit-primary" @click="toggle">
          {{ isPlaying ? 'Pause' : 'Jouer' }}
        </button>
        <input
          :key="lastStepIndex"
          v-model.number="position"
          type="range"
          :max="lastStepIndex"
          aria-label="Étape"
          :aria-valuetext="clockText"
        />
        <strong>{{ clockText }}</strong>
      </div>
      <AuditProgress :worker="worker" />
      <small v-if="withoutFixes?.animation.assumption">{{ withoutFixes.animation.assumption }}</small>
      <div v-if="withoutFixes" class="audit-columns">
        <AuditScene
          v-for="(result, i) in results"
          :key="i"
          :title="i === 0 ? 'Aujourd’hui' : fixes.length > 1 ? 'Avec ces conseils' : 'Avec ce conseil'"
          :animation="result.animation"
          :zone-report="result.zoneReport"
          :seconds-since-loss="secondsSinceLoss"
          :alive="isPlaying"
          :application="selection.application"
        />
      </div>
    </div>
  </dialog>
</template>

<style scoped>
dialog {
  width: 1500px;
  max-width: calc(100% - 16px);
  max-height: calc(100% - 16px);
  margin: 8px auto auto;
  padding: 14px;
  border-radius: 12px;
  background: var(--paper);
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(0 0 0 / 60%);
}
.controls {
  position: sticky;
  top: -14px;
  padding: 4px 0;
  background: var(--paper);
}
.controls input {
  flex: 1;
  min-width: 50px;
}
.controls strong {
  width: 10.5em;
}
</style>
