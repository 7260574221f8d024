<script setup lang="ts">
/** Panel showing availability, and each client request as a bar on a time axis that ends at the playhead. */
import { computed } from 'vue'
import { responseTimeText } from '../../../../sim/ui/numbers.ts'
import type { EtcdView } from '../../../../sim/ui/etcd.ts'
import { OUTCOMES } from '../../request-outcomes.ts'
import { stableItems } from '../../stable.ts'
import { availabilityOf, lanesOf, axisDurationOf } from './clients.ts'
import Panel from '../../panels/Panel.vue'
import ScrollArea from '../../panels/ScrollArea.vue'

const { view, at } = defineProps<{ view: EtcdView; at: number }>()
const lanes = computed(() => lanesOf(view.clients, at))
const availabilityRatios = stableItems(() => availabilityOf(view))
const hasRequests = computed(() => lanes.value.some(lane => lane.bars.length > 0))
</script>

<template>
  <Panel title="Clients">
    <dl>
      <div v-for="ratio in availabilityRatios" :key="ratio.name">
        <dt>{{ ratio.name }}</dt>
        <dd>{{ ratio.text }}</dd>
        <span class="meter" aria-hidden="true"><span :style="{ width: `${ratio.share * 100}%` }" /></span>
      </div>
    </dl>
    <p v-if="view.clients.length === 0" class="none">Ce cluster n’a pas de client.</p>
    <template v-else>
      <p v-if="hasRequests" class="axis" aria-hidden="true">
        <span>il y a {{ responseTimeText(axisDurationOf(view.clients, at)) }}</span
        ><span>maintenant</span>
      </p>
      <ScrollArea label="Demandes des clients, la dernière d’abord">
        <section v-for="{ client, bars } in lanes" :key="client.name">
          <h4>{{ client.name }}, site {{ client.site }}{{ client.stopped ? ', arrêté' : '' }}</h4>
          <p v-if="bars.length === 0" class="none">Il n’a encore rien demandé.</p>
          <ol>
            <li v-for="bar in bars" :key="bar.request.id">
              <span class="label">{{ bar.request.label }}</span>
              <span class="track" aria-hidden="true">
                <span
                  class="bar"
                  :class="[bar.request.outcome, { earlier: bar.startsBeforeAxis }]"
                  :style="{ left: `${bar.from * 100}%`, width: `${(bar.to - bar.from) * 100}%` }"
                />
              </span>
              <span class="response-text" :class="bar.request.outcome"
                ><span aria-hidden="true">{{ OUTCOMES[bar.request.outcome].mark }}</span>
                <span :class="{ 'visually-hidden': bar.request.outcome === 'ok' }"
                  >{{ OUTCOMES[bar.request.outcome].word }},</span
                >
                {{ ' ' }}<span>{{ bar.elapsedText }}</span></span
              >
              <span v-if="bar.request.error" class="error" lang="en">{{ bar.request.error }}</span>
            </li>
          </ol>
        </section>
      </ScrollArea>
    </template>
  </Panel>
</template>

<style scoped>
dl {
  margin: 0 0 4px;
  flex: none;
}
dl > div {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 8px;
}
dd {
  font-weight: 700;
  font-variant-numeric: tabular-nums;
}
.meter {
  flex-basis: 100%;
  height: 8px;
  border: 1.5px solid var(--ink);
  border-radius: 4px;
  overflow: hidden;
  background: repeating-linear-gradient(45deg, var(--surface) 0 4px, var(--edge) 4px 6px);
}
.meter > span {
  display: block;
  height: 100%;
  background: var(--good);
  border-right: 2px solid var(--ink);
}
.axis {
  display: flex;
  justify-content: space-between;
  margin: 2px 0 0;
  color: var(--ink-soft);
  flex: none;
}
ol {
  list-style: none;
}
li {
  display: grid;
  grid-template-columns: minmax(3.2em, auto) 1fr auto;
  gap: 0 8px;
  align-items: center;
  margin: 0;
  padding: 2px 0;
  border-top: 1px solid var(--off-tint);
  line-height: 1.25;
}
.label {
  overflow: hidden;
  max-width: 7em;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.track {
  position: relative;
  height: 16px;
  min-width: 40px;
  background: var(--off-tint);
}
.bar {
  position: absolute;
  top: 1px;
  height: 14px;
  min-width: 7px;
  border-radius: 3px;
  translate: 0 0;
}
.bar.ok {
  background: var(--good);
}
.bar.waiting {
  background: var(--surface);
  border: 2px dashed var(--ink);
  border-right: 0;
  border-radius: 3px 0 0 3px;
}
.bar.failed {
  background: linear-gradient(to top right, var(--surface) 45%, var(--bad) 45% 55%, var(--surface) 55%);
  border: 2px solid var(--bad);
}
.bar.unknown {
  background: repeating-linear-gradient(45deg, var(--surface) 0 5px, var(--link) 5px 8px);
  border: 2px solid var(--ink-quiet);
}
.earlier {
  border-left-style: dotted !important;
}
.response-text > span:not(:last-child) {
  margin-right: 4px;
}
.response-text {
  text-align: right;
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}
.response-text.failed,
.error {
  color: var(--bad-text);
}
.error {
  grid-column: 1 / -1;
  line-height: 1.2;
}
.none {
  margin: 4px 0;
  color: var(--ink-soft);
}
/* In a narrow panel, the bar gets its own line. */
@container (max-width: 340px) {
  li {
    grid-template-columns: minmax(3em, 1fr) auto;
  }
  .track {
    grid-column: 1 / -1;
    grid-row: 2;
  }
}
</style>
