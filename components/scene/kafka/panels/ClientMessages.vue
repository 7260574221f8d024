<script setup lang="ts">
/** A Kafka producer's latest messages with their outcomes, or a consumer's read status. */
import type { ClientView } from '../../../../sim/ui/kafka.ts'
import { countsText, DELIVERY_LABELS, readText } from '../labels.ts'

defineProps<{ client: ClientView }>()
const MAX_MESSAGES = 12
</script>

<template>
  <section>
    <h4>
      <span>{{ client.name }}</span><span v-if="client.kind !== 'consumer'">, acks={{ client.acks }}</span>
    </h4>
    <p v-if="client.kind === 'consumer'">
      <span>{{ readText(client) }}</span><span v-if="client.error" class="bad" lang="en"> {{ client.error }}</span>
    </p>
    <template v-else>
      <p>{{ countsText(client) || 'rien envoyé' }}</p>
      <ol>
        <li v-for="m in client.sent.slice(-MAX_MESSAGES).reverse()" :key="m.number">
          <b>{{ m.number }}</b>
          <span :class="{ bad: m.fate === 'lost' || m.fate === 'refused' }">{{ DELIVERY_LABELS[m.fate].one }}</span>
          <span v-if="m.error" class="error" lang="en">{{ m.error }}</span>
        </li>
      </ol>
    </template>
  </section>
</template>

<style scoped>
p {
  margin: 0 0 4px;
  line-height: 1.25;
}
ol {
  list-style: none;
}
li {
  display: flex;
  flex-wrap: wrap;
  gap: 0 8px;
  margin: 0;
  padding: 2px 0;
  border-top: 1px solid var(--off-tint);
  line-height: 1.25;
}
.bad,
.error {
  color: var(--bad-text);
}
.error {
  overflow-wrap: anywhere;
}
</style>
