<script setup lang="ts">
/**
 * Quorum panel: reachable votes against the majority, then each voter's status by site. Votes are counted from one
 * member, whose presence is 'centre': the leader if it has a majority, otherwise the best-connected voter.
 */
import { computed } from 'vue'
import { siteLabel } from '../../../../composables/site-names.ts'
import type { EtcdView } from '../../../../sim/ui/etcd.ts'
import { stableComputed } from '../../stable.ts'
import Panel from '../../panels/Panel.vue'
import { PRESENCES, quorumOf, quorumText } from './quorum.ts'
import VoteGauge from '../../panels/VoteGauge.vue'

const { view } = defineProps<{ view: EtcdView }>()
const quorum = stableComputed(() => quorumOf(view))
const text = computed(() => quorumText(quorum.value))
</script>

<template>
  <Panel title="Majorité">
    <VoteGauge
      v-if="quorum.voterCount"
      :present="quorum.present"
      :needed="quorum.needed"
      :voters="quorum.voterCount"
      :label="text"
    />
    <p class="verdict" :class="{ lost: quorum.missing > 0 || quorum.voterCount === 0 }" role="status">{{ text }}</p>
    <ul tabindex="0" aria-label="Qui compte">
      <li v-for="s in quorum.sites.filter(site => site.voters.length)" :key="s.name">
        <b>{{ siteLabel(s.name) }}</b>
        <span v-for="v in s.voters" :key="v.name" class="who" :class="v.presence">
          <span aria-hidden="true">{{ PRESENCES[v.presence].mark }}</span>{{ ' ' }}<span>{{ v.name }}</span
          ><small v-if="v.presence === 'centre' && quorum.hasWorkingLeader"> leader</small
          ><small v-else-if="v.presence !== 'present' && v.presence !== 'centre'">
            {{ PRESENCES[v.presence].word }}</small
          >
        </span>
      </li>
      <li v-if="quorum.learners.length">
        <b>Sans voix (learner)</b>
        <span v-for="l in quorum.learners" :key="l.name" class="who" :class="l.presence"
          ><span aria-hidden="true">○</span>{{ ' ' }}<span>{{ l.name }}</span
          ><small v-if="l.presence !== 'present'"> {{ PRESENCES[l.presence].word }}</small></span
        >
      </li>
      <li v-if="quorum.staleLeaders.length" class="stale">
        {{ quorum.staleLeaders.join(', ') }} : se croit encore leader, sans majorité.
      </li>
    </ul>
  </Panel>
</template>

<style scoped>
.verdict {
  margin: 2px 0 6px;
  font-weight: 600;
  line-height: 1.25;
  font-size: 17px;
}
ul {
  flex: 1;
  min-height: 0;
  overflow: auto;
  list-style: none;
}
ul:focus-visible {
  outline: 2px solid var(--accent);
}
li {
  margin: 0;
  padding: 3px 0;
  border-top: 1px solid var(--off-tint);
  line-height: 1.3;
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
}
b {
  flex-basis: 100%;
}
small {
  margin-left: 6px;
  font-size: 16px;
  color: var(--ink-soft);
}
.down,
.paused,
.unreached {
  color: var(--ink-quiet);
}
.lost,
.stale {
  color: var(--bad-text);
}
</style>
