<script setup lang="ts">
/** The glossary, in alphabetical order: each term, its English equivalent if it differs, and its definition. */
import { plural } from '../../sim/ui/numbers.ts'
import { withDeckLinks } from './deck-links.ts'
import ArticleFold from './ArticleFold.vue'
import { terms } from './reading.ts'
</script>

<!-- eslint-disable vue/no-v-html -- docs/glossaire.md, rendered when the deck is built -->
<template>
  <section class="lire-glossary" aria-labelledby="glossaire">
    <h2 id="glossaire" tabindex="-1"><a class="heading-link" href="#glossaire">Glossaire</a></h2>
    <ArticleFold :label="plural(terms.length, 'terme', 'termes')">
      <dl>
        <div v-for="{ id, term, english, definition } in terms" :key="id">
          <dt :id="id" tabindex="-1">
            {{ term }} <span v-if="english" lang="en">{{ english }}</span>
          </dt>
          <dd v-html="withDeckLinks(definition)" />
        </div>
      </dl>
    </ArticleFold>
  </section>
</template>

<style scoped>
dl div {
  padding: 0.35em 0;
  break-inside: avoid;
  border-top: 1px solid var(--rule);
}
dt {
  font-weight: 700;
  scroll-margin-top: 60px;
}
dt span {
  font-weight: 400;
  color: var(--ink-soft);
}
dd {
  margin: 2px 0 0;
}
@media print {
  .unused {
    display: none;
  }
  dl {
    columns: 2;
    column-gap: 6mm;
    font-size: 10pt;
    line-height: 1.17;
  }
  dl div {
    padding: 0 0 0.3em;
    border: 0;
  }
  dt,
  dd {
    display: inline;
  }
  dd::before {
    content: ' · ';
  }
}
</style>
