<script setup lang="ts">
/** The run's event log in French sentences, newest at the bottom, with an optional filter by event group. */
import { computed, ref } from 'vue'
import { clockText } from '../../../sim/ui/numbers.ts'
import type { EventGroup } from '../../../sim/ui/run.ts'

const { groups = [], group = '' } = defineProps<{
  entries: readonly { rowIndex: number; at: number; text: string }[]
  groups?: readonly EventGroup[]
  /** Id of the selected group; '' for all events. */
  group?: string
}>()
const emit = defineEmits<{ filter: [group: string] }>()

const isFilterOpen = ref(false)
const choices = computed(() => [{ id: '', title: 'Tout' }, ...groups])
const selectedTitle = computed(() => choices.value.find(c => c.id === group)?.title)

function choose(id: string): void {
  isFilterOpen.value = false
  emit('filter', id)
}
</script>

<template>
  <section class="journal" aria-label="Journal de la simulation">
    <div v-if="groups.length" class="filter">
      <button type="button" :aria-expanded="isFilterOpen" @pointerdown.prevent @click="isFilterOpen = !isFilterOpen">
        Filtre : {{ selectedTitle }} {{ isFilterOpen ? '▴' : '▾' }}
      </button>
      <div
        v-if="isFilterOpen"
        class="choices"
        role="group"
        aria-label="Ce que montre le journal"
        @keydown.esc.stop="isFilterOpen = false"
      >
        <button
          v-for="c in choices"
          :key="c.id"
          type="button"
          :aria-pressed="c.id === group"
          @pointerdown.prevent
          @click="choose(c.id)"
        >
          {{ c.title }}
        </button>
      </div>
    </div>
    <p v-if="entries.length === 0" class="none">Il ne s’est encore rien passé{{ group ? ' de cet ordre' : '' }}.</p>
    <!-- Not live, since Narration.vue announces new events. The role is on a wrapper to keep list semantics. -->
    <div role="log" aria-live="off" :aria-label="group ? selectedTitle : undefined">
      <ol>
        <!-- Newest first in the DOM but last on screen, so the oldest entries overflow. -->
        <li v-for="s in entries" :key="s.rowIndex">
          <time>{{ clockText(s.at) }}</time> <span>{{ s.text }}</span>
        </li>
      </ol>
    </div>
  </section>
</template>

<style scoped>
.journal {
  display: flex;
  flex-direction: column;
  background: var(--surface);
  border: 1.5px solid var(--edge);
  border-radius: 12px;
  overflow: hidden;
  padding: 4px 12px 6px;
  height: 100%;
}
.journal > [role='log'] {
  flex: 1;
  min-height: 0;
}
.journal ol {
  height: 100%;
  display: flex;
  flex-direction: column-reverse;
  list-style: none;
  overflow: hidden;
  mask-image: linear-gradient(transparent, #000 28px);
}
.journal li {
  font-size: 16px;
  line-height: 1.25;
  padding: 4px 0;
  margin: 0;
  border-top: 1px solid var(--off-tint);
  color: var(--ink-soft);
}
.journal li:first-child {
  color: var(--ink);
  font-weight: 600;
}
time {
  color: var(--ink-soft);
  font-weight: 400;
  font-variant-numeric: tabular-nums;
}
.filter {
  position: relative;
  flex: none;
  z-index: 1;
}
.choices {
  position: absolute;
  top: 100%;
  left: 0;
  display: flex;
  flex-direction: column;
  padding: 4px;
  background: var(--surface);
  border: 2px solid var(--ink);
  border-radius: 8px;
  box-shadow: 0 6px 18px #1b1f2a33;
}
button {
  min-height: 28px;
  padding: 2px 8px;
  border-radius: 6px;
  text-align: left;
  font-size: 16px;
  color: var(--ink);
}
.filter > button {
  color: var(--ink-soft);
  margin-left: -8px;
}
button[aria-pressed='true'] {
  font-weight: 700;
  text-decoration: underline;
}
button:hover,
button:focus-visible {
  background: var(--accent-tint);
  outline: 2px solid var(--accent);
}
.none {
  margin: 4px 0;
  font-size: 16px;
  color: var(--ink-soft);
}
/* A mask duplicates the text in the PDF. */
html.print .journal ol {
  mask-image: none;
}
</style>
