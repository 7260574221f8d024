<script setup lang="ts">
/** Asks for the site of each node, one by one or by a part of their names. */
import { computed, ref, useTemplateRef, watch } from 'vue'
import { findMisspeltSites, labelOf, LIMITS, listNodeSites, type Cluster, type Setup } from '../../sim/ui/audit.ts'

const { setup } = defineProps<{ setup: Setup }>()
const emit = defineEmits<{ answer: [sitesByNode: Record<string, string>] }>()

const summary = useTemplateRef('summary')
const nameFilter = ref('')
const siteToAssign = ref('')
/** An empty site leaves it to the label. Edited locally, so that a render does not erase what is being typed. */
const nodeSites = ref<{ node: Cluster['nodes'][number]; name: string; site: string }[]>([])
const needsPlacing = ref(false)
/** The names that the user has declared to be no typing mistake. */
const confirmedSites = ref<string[]>([])

const listedNodes = computed(() => nodeSites.value.filter(node => node.name.includes(nameFilter.value)))
const misspelt = computed(() => findMisspeltSites(setup).find(({ typed }) => !confirmedSites.value.includes(typed)))

// Another export of the cluster may have other nodes.
watch(
  () => setup.cluster,
  ({ nodes }) => {
    nodeSites.value = nodes.map(node => ({ node, name: node.name, site: setup.answers.sites?.[node.name] ?? '' }))
    needsPlacing.value = nodes.some(node => node.zone === '') || listNodeSites(setup).length > LIMITS.sites
  },
  { immediate: true },
)

function answer(): void {
  emit('answer', Object.fromEntries(nodeSites.value.map(({ name, site }) => [name, site])))
}

function assignListedNodes(): void {
  for (const node of listedNodes.value) node.site = siteToAssign.value
  answer()
}

function resolveMisspelling(isSameSite: boolean): void {
  const { typed, meant } = misspelt.value!
  // The button is about to vanish.
  summary.value?.focus()
  if (!isSameSite) return void confirmedSites.value.push(typed)
  for (const node of nodeSites.value) if (setup.answers.sites?.[node.name] === typed) node.site = meant
  answer()
}
</script>

<template>
  <details :open="needsPlacing">
    <summary ref="summary">Sur quel site est chaque nœud ?</summary>
    <form class="assign" @submit.prevent="assignListedNodes">
      <label>Nom contenant <input v-model.trim="nameFilter" /></label>
      <label>Leur site <input v-model.trim="siteToAssign" maxlength="63" required /></label>
      <button type="submit">Placer</button>
    </form>
    <div class="audit-stack nodes">
      <label v-for="node in listedNodes" :key="node.name" class="audit-field">
        <span>{{ node.name }}</span>
        <input
          v-model.trim="node.site"
          :placeholder="labelOf(node.node, setup.answers.siteLabel) || 'à préciser'"
          maxlength="63"
          @change="answer"
        />
      </label>
    </div>
  </details>
  <div v-if="misspelt" class="audit-row audit-notice">
    <span role="status">« {{ misspelt.typed }} » et « {{ misspelt.meant }} » sont-ils le même site ?</span>
    <button type="button" @click="resolveMisspelling(true)">Oui, {{ misspelt.meant }}</button>
    <button type="button" @click="resolveMisspelling(false)">Non, deux sites</button>
  </div>
</template>

<style scoped>
.assign {
  display: grid;
  grid-template-columns: 1fr 1fr max-content;
  gap: 8px;
  align-items: end;
  margin: 8px 0;
}
.assign input {
  width: 100%;
}
.nodes {
  max-height: 300px;
  padding: 4px;
  overflow: auto;
}
</style>
