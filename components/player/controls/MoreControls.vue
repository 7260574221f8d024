<script setup lang="ts">
/** Popup of secondary controls: speed, panel, message filter, command list, sharing and the model's limits. */
import { computed, onBeforeUnmount, ref, useTemplateRef } from 'vue'
import { SPEEDS } from '../playback/playback.ts'
import type { PlaybackController } from '../playback/usePlaybackController.ts'
import { JOURNAL, LEGEND, NO_PANEL, type AnyRenderer, type MenuItem, type PlayerLayout } from '../../scene/renderer.ts'
import OutlinedButton from '../../scene/panels/OutlinedButton.vue'

const { layout, renderer, controller } = defineProps<{
  layout: PlayerLayout
  renderer: AnyRenderer
  controller: PlaybackController<unknown>
  panel: string
}>()
const emit = defineEmits<{ panel: [id: string]; list: []; choose: [goal: MenuItem]; share: []; close: [] }>()

/** Message filter: 'all', 'protocol' (no heartbeats or client traffic), or a pair of member names. */
const messages = computed(() => controller.playback.value?.viewOptions.messages ?? 'all')
const panels = computed(() => [layout === 'slide' ? NO_PANEL : LEGEND, JOURNAL, ...renderer.panels])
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
        :aria-checked="controller.speed.value === value"
        @click="controller.setSpeed(value)"
      >
        {{ label }}
      </OutlinedButton>
    </div>
    <div v-if="renderer.hasProtocol" role="radiogroup" aria-label="Messages">
      <span aria-hidden="true">Messages</span>
      <OutlinedButton v-if="typeof messages !== 'string'" role="radio" aria-checked="true">
        {{ messages.join('–') }}
      </OutlinedButton>
      <OutlinedButton
        v-for="[value, label] in MESSAGES"
        :key="value"
        role="radio"
        :aria-checked="messages === value"
        @click="controller.setViewOptions({ messages: value })"
      >
        {{ label }}
      </OutlinedButton>
    </div>
    <div class="panel-picker" role="radiogroup" aria-label="Panneau">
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
      <!-- A page has its own button. -->
      <OutlinedButton v-if="layout !== 'page'" @click="emit('share')">Partager…</OutlinedButton>
      <OutlinedButton @click="emit('list')">Toutes les actions <kbd>/</kbd></OutlinedButton>
      <OutlinedButton v-for="goal in renderer.goalItems" :key="goal.label" @click="emit('choose', goal)">
        {{ goal.label }}
      </OutlinedButton>
      <slot />
      <OutlinedButton :aria-expanded="modelLimitsOpen" @click="modelLimitsOpen = !modelLimitsOpen">
        Limites de la simulation
      </OutlinedButton>
    </div>
    <p v-if="modelLimitsOpen" class="model-limits" role="note">{{ controller.run().world.modelLimits }}</p>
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
