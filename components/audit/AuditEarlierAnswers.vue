<script setup lang="ts">
/** Says what became of the user's answers when an export was opened, and offers to take back the last ones given. */
import { computed, useTemplateRef } from 'vue'
import type { AnsweredCluster, ClusterState } from './cluster-state.ts'

const { origin, lastAnswered, isSilent } = defineProps<{
  origin?: ClusterState['origin']
  lastAnswered?: AnsweredCluster
  /** Leaves only the button. */
  isSilent: boolean
}>()
const emit = defineEmits<{ takeBack: [] }>()

const status = useTemplateRef('status')

const notice = computed(() => {
  if (isSilent) return ''
  if (origin === 'taken-back') return 'Vos réponses sont reprises.'
  if (origin === 'kept') {
    const kept = 'C’est le même cluster : vos réponses sont conservées.'
    return lastAnswered ? `${kept} Les dernières portaient sur ${subjectOf(lastAnswered)}.` : kept
  }
  return lastAnswered ? `Cet export est jugé sans vos réponses, qui portaient sur ${subjectOf(lastAnswered)}.` : ''
})

function subjectOf({ sourceKind, typedName, setup }: AnsweredCluster): string {
  if (sourceKind === 'example') return 'l’exemple'
  const name = typedName ?? setup.cluster.name
  if (name) return `« ${name} »`
  return setup.cluster.hasPods ? 'un export précédent' : 'une liste de nœuds précédente'
}

function takeBack(): void {
  // The button is about to vanish.
  status.value?.focus()
  emit('takeBack')
}
</script>

<template>
  <div class="audit-row screen-only" :class="{ 'audit-notice': notice, 'spaced': notice || lastAnswered }">
    <p ref="status" role="status" tabindex="-1">{{ notice }}</p>
    <button v-if="lastAnswered" type="button" @click="takeBack">Reprendre mes dernières réponses</button>
  </div>
</template>

<style scoped>
.spaced {
  margin-bottom: 10px;
}
/* An empty status stays in the page, so that a screen reader announces its next text. */
p:empty {
  position: absolute;
}
</style>
