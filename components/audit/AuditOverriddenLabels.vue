<script setup lang="ts">
/** Says which nodes the verdict puts on another site than their label, because the user typed that site. */
import { computed } from 'vue'
import { groupBy } from 'es-toolkit/array'
import { listOverriddenLabels, shortListText, type Setup } from '../../sim/ui/audit.ts'
import AuditSentence from './AuditSentence.vue'

const { setup } = defineProps<{ setup: Setup }>()

const MAX_NODES_NAMED = 3

const clauses = computed(() => {
  const moves = groupBy(listOverriddenLabels(setup), ({ site, label }) => `à ${site} au lieu de ${label}`)
  return Object.entries(moves).map(([move, alike]) => {
    const nodes = alike.map(({ node }) => node)
    return `${shortListText(nodes, MAX_NODES_NAMED)} ${move}`
  })
})
</script>

<template>
  <p v-if="clauses.length > 0" role="note" class="audit-notice">
    <strong>Vos réponses contredisent les labels.</strong>
    {{ ' ' }}
    <AuditSentence :text="`Ce verdict place ${clauses.join('\u00a0; ')}.`" />
  </p>
</template>
