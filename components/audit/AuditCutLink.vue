<script setup lang="ts">
/** What the audit knows of a cut link, and a link to try one in the lab, in a new tab since the report is not saved. */
import { computed } from 'vue'
import { encodeArchitectureLink, SITE_NAMES } from '../../sim/ui/architecture.ts'
import { findLabLayout, isolationText, type Report, type Setup } from '../../sim/ui/audit.ts'
import { architectures } from '../../sim/ui/catalogue.ts'
import { hrefOfLab } from '../../composables/place.ts'
import { listText } from '../scene/topology/labels.ts'

const { setup, report } = defineProps<{ setup: Setup; report: Report }>()

const lab = computed(() => {
  const layout = findLabLayout(setup)
  if (layout === null) return null
  const { architecture, sites, differences } = layout
  const renamings = sites.flatMap((site, i) =>
    site === SITE_NAMES[i] ? [] : `votre site ${site} s’appelle ${SITE_NAMES[i]}`,
  )
  return {
    href: hrefOfLab(encodeArchitectureLink({ architecture, failure: 'linkCut', durations: architectures.assumed })),
    names: renamings.length > 0 ? `Dans le labo, ${listText(renamings)}.` : '',
    entry: architecture.entryPoint === 'vip' ? 'une VIP' : 'un seul load balancer',
    differences: differences.join('\u00A0; '),
  }
})
/** With more sites, the cuts are only in the details. */
const onlyCut = computed(() => (report.cuts.length === 1 && report.cuts[0].apiZones ? report.cuts[0] : null))
</script>

<template>
  <section class="audit-card" aria-labelledby="audit-cut-title">
    <h2 id="audit-cut-title">Et si seul le lien est coupé ?</h2>
    <p>
      Les deux côtés tournent encore, sans se parler. <strong>Même sur trois zones</strong>, l’API peut répondre pendant
      que vos clients ne sont plus servis.
    </p>
    <p v-if="onlyCut">{{ isolationText(onlyCut) }}</p>
    <template v-if="lab">
      <a class="audit-primary" :href="lab.href" target="_blank">Couper le lien dans le labo</a>
      <p v-if="lab.differences" role="note">
        <strong>Le labo ne peut qu’approcher votre cluster&nbsp;:</strong> <span>{{ lab.differences }}.</span>
      </p>
      <small
        >{{ lab.names }} Le labo s’ouvre dans un autre onglet. Il joue l’application de la présentation derrière
        {{ lab.entry }}, et non les vôtres.</small
      >
    </template>
    <small v-else>Pour l’essayer dans le labo, indiquez d’abord où sont etcd et chaque nœud.</small>
  </section>
</template>

<style scoped>
[role='note'] {
  padding: 6px 10px;
  border-radius: 8px;
  background: var(--warning-tint);
}
</style>
