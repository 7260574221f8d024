<script setup lang="ts">
/** An etcdctl console with a client selector. When not interactive, shows the first console that has been used. */
import { computed, ref, useTemplateRef, watch } from 'vue'
import { useResizeObserver } from '@vueuse/core'
import type { EtcdView } from '../../../../sim/ui/etcd.ts'
import type { Action, PanelController } from '../../renderer.ts'
import { firstRunningClientOf } from '../lost-majority.ts'
import { isOff } from '../responses.ts'
import Console from './Console.vue'
import OutlinedButton from '../../panels/OutlinedButton.vue'

const { controller, view, interactive } = defineProps<{
  controller: PanelController
  view: EtcdView
  interactive: boolean
}>()
const client = ref('')
const firstRunning = computed(() => firstRunningClientOf(view) ?? view.clients[0]?.name ?? '')
/** A recovery goes on where it began, also after a reload. */
const withHelp = computed(() => {
  const names = view.consoles.filter(({ commands }) => commands.some(({ isHelp }) => isHelp)).map(({ name }) => name)
  return view.clients.find(each => names.includes(each.name) && !isOff(view, each))?.name
})
const selected = computed(
  () => (interactive ? client.value || withHelp.value : view.consoles[0]?.name) || firstRunning.value,
)

const commandsOf = ({ consoles }: EtcdView) => consoles.find(({ name }) => name === selected.value)?.commands ?? []
const isIdle = (candidate: EtcdView) => commandsOf(candidate).every(({ running }) => !running)
const skip = () => controller.skipUntil(later => isIdle(later as EtcdView))

/** Whether the user has typed a command that the view does not show yet. */
let isAwaited = false
// With reduced motion an action does not start the playback, and the command would never end.
watch(
  () => commandsOf(view).at(-1)?.id,
  () => {
    if (isAwaited && !controller.playing.value && !isIdle(view)) skip()
    isAwaited = false
  },
)

const root = useTemplateRef('root')
const selectedSite = computed(() => view.clients.find(({ name }) => name === selected.value)?.site)
watch(selectedSite, showSelectedSite)
useResizeObserver(root, showSelectedSite)

/** Above a console, a phone has room for only one site of the scene. */
function showSelectedSite(): void {
  const scene = root.value?.closest('.in-phone')?.querySelector('.stage-scene')
  if (!scene) return
  const site = [...scene.querySelectorAll<SVGElement>('.site')].find(each => each.dataset.name === selectedSite.value)
  if (site) scene.scrollTop += site.getBoundingClientRect().top - scene.getBoundingClientRect().top
}

/** A console that has been used stays selected, whichever site returns. */
function act(action: Action): void {
  client.value = selected.value
  controller.act(action)
  isAwaited = action.type === 'etcdctl' && controller.refusal.value === ''
}
</script>

<template>
  <div ref="root" class="consoles">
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
      @skip="skip"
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
