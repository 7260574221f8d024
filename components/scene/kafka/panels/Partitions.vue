<script setup lang="ts">
/** Panel showing each partition's leader, epoch, ISR and ELR, and the controller quorum. */
import type { KafkaView } from '../../../../sim/ui/kafka.ts'
import Panel from '../../panels/Panel.vue'
import ScrollArea from '../../panels/ScrollArea.vue'

defineProps<{ view: KafkaView }>()
</script>

<template>
  <Panel title="Partitions">
    <ScrollArea label="Partitions et contrôleurs">
      <section v-for="p in view.partitions" :key="p.name">
        <h4>{{ p.name }}</h4>
        <dl>
          <dt>Leader</dt>
          <dd :class="{ bad: p.leader === '' }">{{ p.leader || 'aucun' }}</dd>
          <dt>Époque</dt>
          <dd>{{ p.epoch }}</dd>
          <dt>ISR</dt>
          <dd :class="{ bad: p.isr.length < p.minInsync }">{{ p.isr.join(', ') || 'vide' }}</dd>
          <dt>ELR</dt>
          <dd>{{ p.elr.join(', ') || 'vide' }}</dd>
          <dt lang="en">min.insync.replicas</dt>
          <dd>{{ p.minInsync }} sur {{ p.replicas }}</dd>
          <dt>Élection « unclean »</dt>
          <dd>{{ p.unclean ? 'permise' : 'interdite' }}</dd>
          <dt>Acquittés perdus</dt>
          <dd :class="{ bad: p.lost > 0 }">{{ p.lost }}</dd>
        </dl>
      </section>
      <section v-for="q in view.quorums" :key="q.cluster">
        <h4>Contrôleurs{{ q.cluster ? `, ${q.cluster}` : '' }}</h4>
        <p :class="{ bad: q.up < q.needed }">
          {{ q.up }} sur {{ q.voters }} en marche, {{ q.needed }} nécessaires.
          {{ q.active ? `Actif : ${q.active}.` : 'Aucun actif.' }}
        </p>
      </section>
    </ScrollArea>
  </Panel>
</template>

<style scoped>
p {
  line-height: 1.25;
}
dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 0 8px;
}
dd {
  text-align: right;
  font-weight: 700;
  font-variant-numeric: tabular-nums;
}
.bad {
  color: var(--bad-text);
}
</style>
