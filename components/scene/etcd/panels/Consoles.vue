<script setup lang="ts">
/** An etcdctl console with a client selector. When not interactive, shows the first console that has been used. */
import { computed, ref } from 'vue'
import type { EtcdView } from '../../../../sim/ui/etcd.ts'
import type { Action, PanelController } from '../../renderer.ts'
import { isOff } from '../responses.ts'
import Console from './Console.vue'
import OutlinedButton from '../../panels/OutlinedButton.vue'

const { controller, view, interactive } = defineProps<{
  controller: PanelController
  view: EtcdView
  interactive: boolean
}>()
const client = ref('')
const firstRunning = computed(() => (view.clients.find(each => !isOff(view, each)) ?? view.clients[0])?.name ?? '')
const selected = computed(() => (interactive ? client.value : view.consoles[0]?.name) || firstRunning.value)

/** A console that has been used stays selected, whichever site returns. */
function act(action: Action): void {
  client.value = selected.value
  controller.act(action)
}
</script>

<template>
  <div class="consoles">
    <div v-if="interactive && view.clients.length > 1" role="radiogroup" aria-label="Console de quel client ?">
      <OutlinedButton
        v-for="c in view.clients"
        :key="c.name"
        role="radio"
        :aria-checked="c.name === selected"
        @click="client = c.name"
      >
        <span>{{ c.name }}</span>
      </OutlinedButton>
    </div>
    <Console
      :key="selected"
      :client="selected"
      :consoles="view.consoles"
      :complete="controller.complete"
      :interactive="interactive"
      :refusal="controller.refusal.value"
      @act="act"
    />
  </div>
</template>

<style scoped>
.consoles {
  display: flex;
  flex-direction: column;
  gap: 4px;
  height: 100%;
  min-height: 0;
}
.consoles > :last-child {
  flex: 1;
}
[role='radiogroup'] {
  display: flex;
  gap: 4px;
}
[role='radio'] {
  min-width: 34px;
  height: 30px;
  padding: 0 8px;
  border-radius: 6px;
  font-size: 16px;
}
[role='radio'][aria-checked='true'] {
  background: var(--ink);
  color: var(--surface);
}
</style>
