<script setup lang="ts">
/** A collapsible reminder of the keyboard shortcuts. */
import { SHORTCUTS } from './keys.ts'
</script>

<template>
  <details>
    <summary>Touches</summary>
    <dl>
      <template v-for="[names, effect] in SHORTCUTS" :key="effect">
        <dt>
          <kbd v-for="name in names" :key="name">{{ name }}</kbd>
        </dt>
        <dd>{{ effect }}</dd>
      </template>
    </dl>
  </details>
</template>

<style scoped>
summary {
  margin: 10px 0 4px;
  font-weight: 700;
  cursor: pointer;
}

dl {
  display: grid;
  grid-template-columns: max-content 1fr;
  gap: 4px 12px;
}

kbd {
  margin-right: 4px;
  padding: 0 7px;
  border: 1px solid var(--quiet);
  border-radius: 5px;
  font-family: var(--font-code);
}
</style>
