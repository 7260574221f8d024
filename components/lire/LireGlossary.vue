<script setup lang="ts">
/** The glossary that ends the reading page: each term, its English equivalent and its definition. */
import { glossary } from './reading.ts'
</script>

<!-- eslint-disable vue/no-v-html -- docs/glossaire.md, rendered when the deck is built -->
<template>
  <section class="lire-glossary" aria-labelledby="glossaire">
    <h2 id="glossaire" tabindex="-1">Glossaire</h2>
    <template v-for="group in glossary" :key="group.title">
      <h3>{{ group.title }}</h3>
      <dl>
        <div v-for="entry in group.terms" :key="entry.id">
          <dt :id="entry.id" tabindex="-1">
            {{ entry.term }} <span lang="en">{{ entry.english }}</span>
          </dt>
          <dd v-html="entry.definition" />
        </div>
      </dl>
    </template>
  </section>
</template>

<style scoped>
h3 {
  margin: 28px 0 10px;
  font-size: 1.15em;
  font-weight: 700;
}
dl div {
  padding: 0.35em 0;
  break-inside: avoid;
  border-top: 1px solid var(--rule);
}
dt {
  font-weight: 700;
  scroll-margin-top: 104px;
}
dt span {
  margin-left: 0.5em;
  font-weight: 400;
  font-style: italic;
  color: var(--ink-soft);
}
dd {
  margin: 2px 0 0;
}
@media print {
  dl {
    columns: 2;
    column-gap: 6mm;
    font-size: 10pt;
    line-height: 1.2;
  }
  dl div {
    padding: 0.2em 0;
  }
  dt,
  dd {
    display: inline;
  }
  dd {
    margin-left: 0.4em;
  }
}
</style>
