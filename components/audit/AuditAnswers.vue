<script setup lang="ts">
/** Asks what kubectl cannot tell. */
import { computed, ref, watch } from 'vue'
import { labelOf, listSiteLabels, type Answers, type Setup } from '../../sim/ui/audit.ts'

const { setup, sites } = defineProps<{ setup: Setup; sites: readonly string[]; storageClasses: readonly string[] }>()
const emit = defineEmits<{ answer: [changes: Answers] }>()

const given = setup.answers
/** '' lets the audit infer it from the cluster. */
const etcdLocation = ref<'' | 'stacked' | 'managed' | 'external'>(
  typeof given.etcd === 'object' ? 'external' : (given.etcd ?? ''),
)
const etcdSites = ref(typeof given.etcd === 'object' ? given.etcd.join(', ') : '')
const siteLabel = ref(given.siteLabel ?? '')
const loadBalancer = ref(given.loadBalancer ?? '')
const failover = ref<Answers['failover']>(given.failover ?? 'none')
const witness = ref(given.witness ?? '')
/** By storage class. A class that has no answer is absent or empty. */
const storageSites = ref<Record<string, string>>({ ...given.storageClasses })
const nameFilter = ref('')
const siteToAssign = ref('')
/** An empty site leaves it to the label. Edited locally, so that a render does not erase what is being typed. */
const nodeSites = ref(
  setup.cluster.nodes.map(node => ({ node, name: node.name, site: given.sites?.[node.name] ?? '' })),
)

const listedNodes = computed(() => nodeSites.value.filter(node => node.name.includes(nameFilter.value)))
const hasUnlabelledNodes = setup.cluster.nodes.some(node => node.zone === '')
const siteLabels = listSiteLabels(setup.cluster)
const hasChoiceOfLabel = siteLabels.some(label => setup.cluster.nodes.some(node => labelOf(node, label) !== node.zone))

function submit(): void {
  const memberSites = etcdSites.value.split(',').map(site => site.trim())
  emit('answer', {
    etcd: etcdLocation.value === 'external' ? memberSites.filter(Boolean) : etcdLocation.value || undefined,
    siteLabel: siteLabel.value || undefined,
    loadBalancer: loadBalancer.value || undefined,
    failover: failover.value,
    witness: witness.value || undefined,
    storageClasses: Object.fromEntries(Object.entries(storageSites.value).filter(([, site]) => site)),
    sites: Object.fromEntries(nodeSites.value.map(({ name, site }) => [name, site])),
  })
}

function answerStorage(name: string, { target }: Event): void {
  storageSites.value = { ...storageSites.value, [name]: (target as HTMLSelectElement).value }
}

watch(siteLabel, () => {
  loadBalancer.value = ''
  storageSites.value = {}
})
watch([siteLabel, etcdLocation, loadBalancer, failover, witness, storageSites], submit)
// A witness on a site that has been renamed would pass for one on a third site.
watch(
  () => sites,
  () => {
    if (!['elsewhere', ...sites].includes(witness.value)) witness.value = ''
  },
)

function assignListedNodes(): void {
  for (const node of listedNodes.value) node.site = siteToAssign.value
  submit()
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
      <input v-model="etcdSites" placeholder="A, A, B" @change="submit" />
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
        <option value="none">Aucune</option>
        <option value="control-plane">Les control planes</option>
        <option value="all">Toutes</option>
      </select>
    </label>
    <label v-if="failover !== 'none'" class="audit-field">
      Où est le témoin du stockage étiré ?
      <select v-model="witness">
        <option value="">Je ne sais pas</option>
        <option value="elsewhere">Sur un site à part</option>
        <option v-for="site in sites" :key="site" :value="site">À {{ site }}</option>
      </select>
    </label>
    <label v-for="name in storageClasses" :key="name" class="audit-field">
      <span>Où sont les données du stockage {{ name }} ?</span>
      <select :value="storageSites[name] ?? ''" @change="answerStorage(name, $event)">
        <option value="">Je ne sais pas</option>
        <option value="redundant">Elles survivent à chaque site</option>
        <option v-for="site in sites" :key="site" :value="site">Seulement à {{ site }}</option>
      </select>
    </label>
    <details :open="hasUnlabelledNodes">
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
            @change="submit"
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
