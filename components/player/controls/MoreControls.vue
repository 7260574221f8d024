<script setup lang="ts">
/** Popup of secondary controls: speed, panel, message filter, command list, sharing and the model's limits. */
import { onBeforeUnmount, ref, useTemplateRef } from 'vue'
import { SPEEDS, type Speed } from '../playback/playback.ts'
import type { MenuItem, ViewOptions } from '../../scene/renderer.ts'
import OutlinedButton from '../../scene/panels/OutlinedButton.vue'

defineProps<{
  speed: Speed
  panel: string
  /** Message filter: 'all', 'protocol' (no heartbeats or client traffic), or a pair of member names. */
  messages: ViewOptions['messages']
  modelLimits: string
  panels: readonly { readonly id: string; readonly title: string }[]
  /** Cluster-wide outcomes the user can request, such as a split vote. */
  goalItems: readonly MenuItem[]
  filterable: boolean
  /** False where the page has its own button. */
  offersSharing: boolean
}>()
const emit = defineEmits<{
  speed: [speed: Speed]
  panel: [id: string]
  messages: [messages: 'all' | 'protocol']
  list: []
  choose: [goal: MenuItem]
  share: []
  close: []
}>()
const modelLimitsOpen = ref(false)

// Restore keyboard focus however the popup is closed.
const opener = document.activeElement
const dialog = useTemplateRef('dialog')
onBeforeUnmount(() => {
  if (opener instanceof HTMLElement && dialog.value?.contains(document.activeElement)) opener.focus()
})

const MESSAGES = [
  ['all', 'Tous'],
  ['protocol', 'Protocole'],
] as const
</script>

<template>
  <div ref="dialog" class="more" role="dialog" aria-label="Plus de commandes" @keydown.esc.stop="emit('close')">
    <div role="radiogroup" aria-label="Vitesse">
      <span aria-hidden="true">Vitesse</span>
      <OutlinedButton
        v-for="[value, label] in SPEEDS"
        :key="value"
        role="radio"
        :aria-checked="speed === value"
        @click="emit('speed', value)"
      >
        {{ label }}
      </OutlinedButton>
    </div>
    <div v-if="filterable" role="radiogroup" aria-label="Messages">
      <span aria-hidden="true">Messages</span>
      <OutlinedButton v-if="typeof messages !== 'string'" role="radio" aria-checked="true">
        {{ messages.join('–') }}
      </OutlinedButton>
      <OutlinedButton
        v-for="[value, label] in MESSAGES"
        :key="value"
        role="radio"
        :aria-checked="messages === value"
        @click="emit('messages', value)"
      >
        {{ label }}
      </OutlinedButton>
    </div>
    <div v-if="panels.length > 1" class="panel-picker" role="radiogroup" aria-label="Panneau">
      <span aria-hidden="true">Panneau</span>
      <OutlinedButton
        v-for="p in panels"
        :key="p.id"
        role="radio"
        :aria-checked="panel === p.id"
        @click="emit('panel', p.id)"
      >
        {{ p.title }}
      </OutlinedButton>
    </div>
    <div>
      <OutlinedButton v-if="offersSharing" @click="emit('share')">Partager…</OutlinedButton>
      <OutlinedButton @click="emit('list')">Toutes les actions <kbd>/</kbd></OutlinedButton>
      <OutlinedButton v-for="goal in goalItems" :key="goal.label" @click="emit('choose', goal)">
        {{ goal.label }}
      </OutlinedButton>
      <slot />
      <OutlinedButton :aria-expanded="modelLimitsOpen" @click="modelLimitsOpen = !modelLimitsOpen">
        Limites de la simulation
      </OutlinedButton>
    </div>
    <p v-if="modelLimitsOpen" class="model-limits" role="note">{{ modelLimits }}</p>
  </div>
</template>

<style scoped>
.more {
  position: absolute;
  right: 0;
  bottom: 56px;
  z-index: 6;
  display: flex;
  flex-direction: column;
  gap: 8px;
  width: min(640px, 100%);
  padding: 12px;
  background: var(--surface);
  border: 2px solid var(--ink);
  border-radius: 10px;
  box-shadow: 0 6px 18px #1b1f2a33;
}
.more > div {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
span {
  width: 76px;
  color: var(--ink-soft);
}
button {
  min-height: 32px;
  padding: 0 9px;
  font-size: 16px;
}
[aria-checked='true'],
[aria-checked='true']:hover {
  background: var(--ink);
  color: var(--surface);
}
kbd {
  padding: 0 5px;
  border: 1px solid var(--link);
  border-radius: 4px;
  font-size: 14px;
}
.model-limits {
  font-size: 17px;
  line-height: 1.35;
}
</style>
