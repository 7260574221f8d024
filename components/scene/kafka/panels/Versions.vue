<script setup lang="ts">
/** Timeline of Kafka versions, with a bar for ZooKeeper support on the left and one for KRaft on the right. */
import Panel from '../../panels/Panel.vue'
import ScrollArea from '../../panels/ScrollArea.vue'
import { versions } from './versions.ts'

const sources = [...new Set(versions.map(v => v.source))].join(', ')
</script>

<template>
  <Panel title="De ZooKeeper à KRaft">
    <ScrollArea label="Les versions de Kafka, de ZooKeeper à KRaft">
      <p class="key" aria-hidden="true"><i class="zookeeper on" />ZooKeeper <i class="kraft ready" />KRaft</p>
      <ol>
        <li v-for="v in versions" :key="v.version">
          <i class="zookeeper" :class="v.zookeeper" aria-hidden="true" />
          <b>{{ v.version }}</b>
          <i class="kraft" :class="v.kraft" aria-hidden="true" />
          <span
            ><span>{{ v.title }}</span
            ><span v-if="v.date">, {{ v.date }}</span
            ><span v-if="v.restriction" class="gone"> : {{ v.restriction }}</span
            ><span v-if="v.detail" class="detail">{{ v.detail }}</span></span
          >
        </li>
      </ol>
      <p class="detail">Tirets : encore à l’essai, ou dépréciée. Sources : {{ sources }}.</p>
    </ScrollArea>
  </Panel>
</template>

<style scoped>
p {
  line-height: 1.25;
}
.key {
  display: flex;
  align-items: center;
  gap: 6px;
  color: var(--ink-soft);
}
.key i {
  height: 16px;
}
.key .kraft {
  margin-left: 8px;
}
ol {
  margin: 2px 0 0;
  list-style: none;
}
li {
  display: grid;
  grid-template-columns: 6px 27px 8px minmax(0, 1fr);
  gap: 0 5px;
  margin: 0;
  line-height: 1.25;
}
li b {
  padding: 1px 0;
  font-variant-numeric: tabular-nums;
}
li > span {
  padding: 1px 0;
}
.zookeeper {
  border-left: 4px solid var(--site-b-text);
}
.kraft {
  border-left: 7px double var(--accent-text);
}
.deprecated {
  border-left-style: dashed;
}
.early {
  border-left: 4px dashed var(--accent-text);
}
.off {
  border-color: transparent;
}
.gone {
  color: var(--bad-text);
  font-weight: 600;
}
.detail {
  display: none;
  color: var(--ink-soft);
}
@container (min-width: 320px) {
  li > span,
  li b {
    padding: 3px 0;
  }
  span.detail {
    display: block;
  }
  p.detail {
    display: block;
    padding-top: 6px;
  }
}
</style>
