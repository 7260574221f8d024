<script setup lang="ts">
/** Asks what kubectl cannot tell. */
import { computed } from 'vue'
import {
  labelOf,
  listNodeSites,
  listSiteLabels,
  listSites,
  listSiteSetups,
  type Answers,
  type Setup,
} from '../../sim/ui/audit.ts'
import type { SiteAnswer } from './follow-sites.ts'
import AuditEtcdMembers from './AuditEtcdMembers.vue'
import AuditNodeSites from './AuditNodeSites.vue'

const { setup, suspended } = defineProps<{
  setup: Setup
  suspended: readonly SiteAnswer[]
  storageClasses: readonly string[]
}>()
const emit = defineEmits<{ answer: [changes: Answers] }>()

const SUBJECTS = {
  etcd: 'les membres d’etcd',
  loadBalancer: 'le load balancer',
  witness: 'le témoin',
  storageClasses: 'le stockage',
}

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

const sites = computed(() => [...new Set(listSiteSetups(setup).flatMap(listSites))].sort())
const suspendedText = computed(() =>
  suspended.map(({ question, storageClass }) => `${SUBJECTS[question]} ${storageClass}`.trim()).join(', '),
)
const cluster = computed(() => setup.cluster)
const siteLabels = computed(() => listSiteLabels(cluster.value))
const hasChoiceOfLabel = computed(() =>
  siteLabels.value.some(label => cluster.value.nodes.some(node => labelOf(node, label) !== node.zone)),
)
/** A label that was chosen with an earlier export stays in the menu. */
const offeredLabels = computed(() => [...new Set([...siteLabels.value, siteLabel.value])].filter(Boolean))

function answerStorage(name: string, { target }: Event): void {
  emit('answer', { storageClasses: { ...setup.answers.storageClasses, [name]: (target as HTMLSelectElement).value } })
}
</script>

<template>
  <div class="audit-stack">
    <label v-if="hasChoiceOfLabel || siteLabel" class="audit-field">
      Quel label donne le site ?
      <select v-model="siteLabel">
        <option value="">La zone et la région</option>
        <option v-for="label in offeredLabels" :key="label">{{ label }}</option>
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
    <AuditEtcdMembers
      v-if="typeof setup.answers.etcd === 'object'"
      :model-value="setup.answers.etcd"
      :node-sites="listNodeSites(setup)"
      @update:model-value="etcd => emit('answer', { etcd })"
    />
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
    <AuditNodeSites :setup="setup" @answer="sites => emit('answer', { sites })" />
    <p v-if="suspendedText" role="status" class="audit-notice">
      <strong>Réponses en suspens : {{ suspendedText }}.</strong> Leur site est divisé, ou n’existe plus. Elles
      reviendront si ses nœuds sont réunis, même sous un autre nom. Sinon, répondez de nouveau.
    </p>
  </div>
</template>
