<script setup lang="ts">
/** Common frame of side panels: a title, an optional close button, and a CSS container for the content. */
defineProps<{ title: string; closable?: boolean }>()
const emit = defineEmits<{ close: [] }>()
</script>

<template>
  <section class="panel" :aria-label="title" @keydown.esc="closable && ($event.stopPropagation(), emit('close'))">
    <header>
      <h3>{{ title }}</h3>
      <button v-if="closable" type="button" aria-label="Fermer" @pointerdown.prevent @click="emit('close')">✕</button>
    </header>
    <slot />
  </section>
</template>

<style scoped>
.panel {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
  padding: 6px 10px 8px;
  overflow: hidden;
  container-type: inline-size;
  background: var(--surface);
  border: 1.5px solid var(--edge);
  border-radius: 12px;
  font-size: 16px;
  line-height: 1.3;
  color: var(--ink);
}
header {
  display: flex;
  align-items: center;
  gap: 8px;
  flex: none;
}
h3 {
  flex: 1;
  font-size: 17px;
  font-weight: 700;
  line-height: 1.3;
}
.panel :deep(h4) {
  font-size: inherit;
  font-weight: 700;
}
.panel :deep(section > h4) {
  margin-top: 4px;
}
button {
  flex: none;
  width: 28px;
  height: 28px;
  border-radius: 6px;
}
button:hover,
button:focus-visible {
  background: var(--accent-tint);
  outline: 2px solid var(--accent);
}
</style>
