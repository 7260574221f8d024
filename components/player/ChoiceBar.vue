<script setup lang="ts">
/** One button for each choice of a scenario. Sizes follow the font size of the parent. */
defineProps<{
  choices: readonly { readonly name: string; readonly label: string }[]
  /** Name of the choice being shown; '' for none. */
  current: string
  /** Shows the key that plays each choice. */
  numbered?: boolean
}>()
const emit = defineEmits<{ choose: [name: string] }>()
</script>

<template>
  <div class="choice-bar" role="group" aria-label="Choix à essayer">
    <!-- A clicked button takes no focus, since Slidev ignores the clicker while a button has it. -->
    <button
      v-for="({ name, label }, index) in choices"
      :key="name"
      type="button"
      :aria-pressed="name === current"
      :aria-keyshortcuts="numbered ? String(index + 1) : undefined"
      @pointerdown.prevent
      @click="emit('choose', name)"
    >
      <span v-if="numbered" class="number" aria-hidden="true">{{ index + 1 }}</span>
      {{ label }}
    </button>
  </div>
</template>

<style scoped>
.choice-bar {
  display: flex;
  flex-wrap: var(--choice-wrap, wrap);
  justify-content: center;
  gap: var(--choice-row-gap, 0.5em) 0.5em;
}
button {
  flex: 1 1 auto;
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 0.45em;
  min-height: max(44px, 2.2em);
  padding: 0 0.6em;
  border: max(2px, 0.11em) solid var(--ink);
  border-radius: 0.5em;
  background: var(--surface);
  color: var(--ink);
  font: inherit;
  font-weight: 700;
  line-height: 1.1;
  cursor: pointer;
}
button:hover {
  background: var(--accent-tint);
}
button:focus-visible {
  outline: 3px solid var(--accent);
  outline-offset: 2px;
}
button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--surface);
}
.number {
  flex: none;
  display: grid;
  place-content: center;
  width: 1.5em;
  height: 1.5em;
  border-radius: 50%;
  background: var(--ink);
  color: var(--surface);
}
[aria-pressed='true'] .number {
  background: var(--gold);
  color: var(--black);
}
</style>
