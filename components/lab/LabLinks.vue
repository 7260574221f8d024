<script setup lang="ts">
/** Links between the parts of the lab. The site's menu leads to its first screen. */
import { CHALLENGES_FRAGMENT, hrefOfLab } from '../../composables/place.ts'
import { BENCH_FRAGMENT, STORIES_FRAGMENT } from './fragment.ts'

/** The fragment of the part that is shown, which gets no link. */
const { current } = defineProps<{ current?: string }>()

const PARTS = [
  { fragment: BENCH_FRAGMENT, label: 'Banc libre' },
  { fragment: CHALLENGES_FRAGMENT, label: 'Défis' },
  { fragment: STORIES_FRAGMENT, label: 'Histoires' },
]
</script>

<template>
  <nav class="lab-links" aria-label="Dans le labo">
    <slot />
    <a
      v-for="{ fragment, label } in PARTS.filter(part => part.fragment !== current)"
      :key="label"
      :href="hrefOfLab(fragment)"
    >
      {{ label }}
    </a>
  </nav>
</template>

<style scoped>
.lab-links {
  display: flex;
  flex-wrap: wrap;
  gap: 0 14px;
}
.lab-links :deep(a) {
  display: inline-flex;
  align-items: center;
  min-height: 44px;
  color: var(--accent-text);
  text-decoration: underline;
}
/* Beside a title they wrap, so that the site's menu stays on the first row. */
:is(h1, h2) + .lab-links {
  flex: 1 1 16em;
  align-content: center;
}
:is(h1, h2) + .lab-links :deep(a) {
  min-height: 24px;
}
@media (--phone-width) {
  .lab-links {
    column-gap: 10px;
    font-size: 15px;
  }
}
</style>
