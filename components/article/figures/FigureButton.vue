<script setup lang="ts">
/** A button under a figure of the article. With an icon, `label` is only its accessible name. */
const ICONS = {
  play: 'M6 3l11 7-11 7z',
  pause: 'M5 3h4v14H5zM11 3h4v14h-4z',
  previous: 'M13 2l2.5 2.5L10 10l5.5 5.5L13 18l-8-8z',
  next: 'M7 2L4.5 4.5L10 10l-5.5 5.5L7 18l8-8z',
  minus: 'M3 8h14v4H3z',
  plus: 'M3 8h5V3h4v5h5v4h-5v5H8v-5H3z',
  reset: 'M2 2v7h7L6.5 6.5A5 5 0 1 1 5.7 12.5L3.5 13.7A7.5 7.5 0 1 0 4.7 4.7z',
}

const { pressed = undefined } = defineProps<{
  label: string
  icon?: keyof typeof ICONS
  pressed?: boolean
  disabled?: boolean
}>()
defineEmits<{ click: [] }>()

/** A click would be lost until the scripts replace the page. */
const isPrerendered = import.meta.env.SSR
</script>

<template>
  <button
    type="button"
    :aria-label="icon && label"
    :title="icon && label"
    :aria-pressed="pressed"
    :disabled="disabled || isPrerendered"
    @click="$emit('click')"
  >
    <svg v-if="icon" viewBox="0 0 20 20" aria-hidden="true"><path :d="ICONS[icon]" /></svg>
    <span v-else>{{ label }}</span>
  </button>
</template>

<style scoped>
button {
  flex: none;
  min-width: 44px;
  height: 44px;
  padding: 0 0.7em;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  font-size: 1rem;
  font-weight: 700;
  line-height: 1.1;
  touch-action: manipulation;
}
button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--surface);
}
button:disabled {
  border-color: var(--off);
  color: var(--ink-quiet);
}
button[aria-pressed='true']:disabled {
  background: var(--off-fill);
}
svg {
  width: 16px;
  height: 16px;
  margin: auto;
  fill: currentColor;
}
@media (--phone-width) {
  button {
    padding: 0 0.5em;
    font-size: 0.875rem;
  }
}
@media (forced-colors: active) {
  button[aria-pressed='true'] {
    background: Highlight;
    color: HighlightText;
    forced-color-adjust: none;
  }
}
</style>
