<script setup lang="ts">
/** Asks what kubectl cannot tell. */
import { computed, ref } from 'vue'
import {
  labelOf,
  LIMITS,
  listSiteLabels,
  listSites,
  listSiteSetups,
  type Answers,
  type Setup,
} from '../../sim/ui/audit.ts'

const { setup } = defineProps<{ setup: Setup; storageClasses: readonly string[] }>()
const emit = defineEmits<{ answer: [changes: Answers] }>()

/** The value of a menu, in which '' is no answer. */
const useAnswer = (question: 'siteLabel' | 'loadBalancer' | 'failover' | 'witness') =>
  computed({
    get: () => setup.answers[question] ?? '',
    set: value => emit('answer', { [question]: value || undefined }),
  })
const siteLabel = useAnswer('siteLabel')
const loadBalancer = useAnswer('loadBalancer')
const failover = useAnswer('failover')
const witness = useAnswer('witness')
/** '' lets the audit infer it from the cluster. */
const etcdLocation = computed({
  get: () => (typeof setup.answers.etcd === 'object' ? 'external' : (setup.answers.etcd ?? '')),
  set: value => emit('answer', { etcd: value === 'external' ? [] : value || undefined }),
})
const etcdSites = computed({
  get: () => (typeof setup.answers.etcd === 'object' ? setup.answers.etcd.join(', ') : ''),
  set: text => emit('answer', { etcd: text.split(',').flatMap(site => site.trim() || []) }),
})
const nameFilter = ref('')
const siteToAssign = ref('')
/** An empty site leaves it to the label. Edited locally, so that a render does not erase what is being typed. */
const nodeSites = ref(
  setup.cluster.nodes.map(node => ({ node, name: node.name, site: setup.answers.sites?.[node.name] ?? '' })),
)

const sites = computed(() => [...new Set(listSiteSetups(setup).flatMap(listSites))].sort())
const listedNodes = computed(() => nodeSites.value.filter(node => node.name.includes(nameFilter.value)))
const needsPlacing = setup.cluster.nodes.some(node => node.zone === '') || sites.value.length > LIMITS.sites
const siteLabels = listSiteLabels(setup.cluster)
const hasChoiceOfLabel = siteLabels.some(label => setup.cluster.nodes.some(node => labelOf(node, label) !== node.zone))

function answerStorage(name: string, { target }: Event): void {
  emit('answer', { storageClasses: { ...setup.answers.storageClasses, [name]: (target as HTMLSelectElement).value } })
}

function answerNodeSites(): void {
  emit('answer', { sites: Object.fromEntries(nodeSites.value.map(({ name, site }) => [name, site])) })
}

function assignListedNodes(): void {
  for (const node of listedNodes.value) node.site = siteToAssign.value
  answerNodeSites()
}
</script>

<template>
  <div class="audit-stack">
    <label v-if="hasChoiceOfLabel" class="audit-field">
      Quel label donne le site ?
      <select v-model="siteLabel">
        <option value="">La zone et la région</option>
        <option v-for="label in siteLabels" :key="label">{{ label }}</option>
      </select>
    </label>
    <label class="audit-field">
      Où tourne etcd ?
      <select v-model="etcdLocation">
        <option value="">À déduire du cluster</option>
        <option value="stacked">Sur les control planes</option>
        <option value="external">Sur d’autres machines</option>
        <option value="managed">Géré, sur trois zones</option>
      </select>
    </label>
    <label v-if="etcdLocation === 'external'" class="audit-field">
      Site de chaque membre
      <input v-model.lazy="etcdSites" placeholder="A, A, B" />
    </label>
    <label class="audit-field">
      Où est le load balancer de l’API ?
      <select v-model="loadBalancer">
        <option value="">Je ne sais pas</option>
        <option value="redundant">Sur plusieurs sites</option>
        <option v-for="site in sites" :key="site" :value="site">Seulement à {{ site }}</option>
      </select>
    </label>
    <label class="audit-field">
      Quelles VM redémarrent seules sur l’autre site ?
      <select v-model="failover">
        <option value="">Aucune</option>
        <option value="control-plane">Les control planes</option>
        <option value="all">Toutes</option>
      </select>
    </label>
    <label v-if="failover" class="audit-field">
      Où est le témoin du stockage étiré ?
      <select v-model="witness">
        <option value="">Je ne sais pas</option>
        <option value="elsewhere">Sur un site à part</option>
        <option v-for="site in sites" :key="site" :value="site">À {{ site }}</option>
      </select>
    </label>
    <label v-for="name in storageClasses" :key="name" class="audit-field">
      <span>Où sont les données du stockage {{ name }} ?</span>
      <select :value="setup.answers.storageClasses?.[name] ?? ''" @change="answerStorage(name, $event)">
        <option value="">Je ne sais pas</option>
        <option value="redundant">Elles survivent à chaque site</option>
        <option v-for="site in sites" :key="site" :value="site">Seulement à {{ site }}</option>
      </select>
    </label>
    <details :open="needsPlacing">
      <summary>Sur quel site est chaque nœud ?</summary>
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
            :placeholder="labelOf(node.node, siteLabel || undefined) || 'à préciser'"
            maxlength="63"
            @change="answerNodeSites"
          />
        </label>
      </div>
    </details>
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
