<script setup lang="ts">
/**
 * The customers' faces, and beside them the first that applies: the API's status if the votes are drawn, the lost
 * purchases, the settings in force, or the workers as kubectl lists them.
 */
import { computed } from 'vue'
import { elapsedText } from '../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { TerminalLine } from '../../../../core/drawing/terminal-line.ts'
import KitButton from '../../kit/KitButton.vue'
import KitFaces from '../../kit/KitFaces.vue'
import KitHighlight from '../../kit/KitHighlight.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitTerminal from '../../kit/KitTerminal.vue'
import KitText from '../../kit/KitText.vue'
import { boxAround, centreOf, grid, inset, splitTop, type Box } from '../../kit/layout.ts'
import { apiStatusOf, customersText, faceCountOf, nodeStatusText, storeLossText } from '../labels.ts'
import type { Target } from '../menu-items.ts'
import type { RequestLayout } from './layout.ts'

const { view, layout, showsControlPlane } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  focus: readonly string[]
  interactive: boolean
  showsControlPlane: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const MAX_PARCELS = 8
const SECONDS_OF_SALES_PER_PARCEL = 10

/** `y` is from the top of the faces or of the status. */
const ROOMY = {
  faces: 70,
  customers: { y: 86, size: 36 },
  duration: { y: 121, size: 28 },
  loss: { y: 102, size: 52 },
  setting: 30,
}
const COMPACT = {
  faces: 46,
  customers: { y: 60, size: 30 },
  duration: { y: 86, size: 22 },
  loss: { y: 84, size: 40 },
  setting: 25,
}

const sizes = computed(() => (layout.isUpright && !showsControlPlane ? COMPACT : ROOMY))
const service = computed(() => view.service!)
const customers = computed(() => {
  const { failed, degraded, failingFor, down } = service.value
  const tone = failed > 0 ? 'bad' : degraded > 0 ? 'warning' : 'good'
  const afterOutage = down > 0 ? `après ${elapsedText(down)} d’arrêt` : ''
  const duration = failed > 0 ? `depuis ${elapsedText(failingFor)}` : afterOutage
  return { text: customersText(service.value), tone, duration } as const
})
const customersFrame = computed(() => {
  const { y, size } = customers.value.duration && !showsControlPlane ? sizes.value.duration : sizes.value.customers
  return inset({ ...layout.result, height: y + size * 0.65 }, 30, -4)
})
const facesBox = computed(() => {
  const [row] = splitTop(layout.result, sizes.value.faces)
  return boxAround(centreOf(row), Math.min(row.width, faceCountOf(service.value) * row.height), row.height)
})
const lossText = computed(() => storeLossText(view))
const parcelCount = computed(() =>
  Math.min(MAX_PARCELS, Math.ceil(service.value.lost / (service.value.rate * SECONDS_OF_SALES_PER_PARCEL))),
)
const statusCells = computed(() => {
  const count = lossText.value ? 2 : 1
  return grid(layout.status, count, layout.isUpright ? count : 1).map(centreOf)
})

/** `name` is the scenario's field, which a cue can put in `focus`. */
const settings = computed(() => {
  const rows = grid(layout.status, 3, 1, 6)
  return [
    { name: 'trafficDistribution', text: 'Chaque requête reste dans sa zone', isOn: service.value.prefersSameZone },
    { name: 'synchronous', text: 'La base écrit sur 2 sites sur 3', isOn: view.managedDatabase?.isSynchronous },
    { name: 'releaseVip', text: 'Le côté en panne lâche sa VIP', isOn: view.entryPoint!.releasesVip },
  ]
    .filter(({ isOn }) => isOn)
    .map((setting, i) => ({ ...setting, box: rows[i], y: centreOf(rows[i]).y }))
})

/** The command names one worker per site, because the full list would also have the control planes. */
const terminalLines = computed((): TerminalLine[] => {
  const workers = view.sites.flatMap(({ name }) => view.nodes.find(node => node.registered && node.site === name) ?? [])
  const command = {
    kind: 'command',
    text: ['kubectl get nodes', ...workers.map(({ name }) => name)].join(' '),
  } as const
  if (!view.controlPlane.answers) return [command, { kind: 'error', text: view.controlPlane.error }]
  const rows = workers.map(node => ({
    kind: node.ready ? ('success' as const) : ('error' as const),
    text: [node.name, nodeStatusText(node).padEnd(8, '\u00A0'), `# worker de ${node.site}`].join(' '),
  }))
  return [command, ...rows]
})
</script>

<template>
  <g v-if="showsControlPlane" class="control-plane-status">
    <KitText :text="apiStatusOf(view).text" :tone="apiStatusOf(view).tone" v-bind="statusCells[0]" :size="28" />
    <KitText
      v-if="lossText"
      class="loss"
      :text="lossText"
      v-bind="statusCells[1]"
      :size="36"
      :width="layout.isUpright ? layout.width / 2 : layout.status.width"
      tone="bad"
    />
  </g>
  <g v-else-if="lossText" class="loss" :transform="`translate(${centreOf(layout.status).x} ${layout.status.y})`">
    <KitIcon
      v-for="i in parcelCount"
      :key="i"
      name="package"
      :x="(i - 0.5 - parcelCount / 2) * 64"
      :y="36"
      tone="bad"
    />
    <KitText :text="lossText" v-bind="sizes.loss" :width="layout.status.width" tone="bad" />
  </g>
  <g v-else-if="settings.length > 0" class="settings">
    <template v-for="{ name, text, box, y } in settings" :key="name">
      <rect v-bind="box" rx="12" fill="var(--surface)" stroke="var(--good)" stroke-width="3" />
      <KitIcon name="check-circle" :x="box.x + 28" :y="y" :size="sizes.setting + 4" tone="good" />
      <KitText :text="text" :x="box.x + 54" :y="y" :size="sizes.setting" :width="box.width - 64" anchor="start" />
    </template>
    <KitHighlight v-for="{ name, box } in settings.filter(each => focus.includes(each.name))" :key="name" :box="box" />
  </g>
  <template v-else>
    <KitHighlight v-if="focus.includes('kubectl')" :box="inset(layout.status, -4)" />
    <KitTerminal :box="layout.status" :lines="terminalLines" :max-size="32" />
  </template>

  <KitHighlight v-if="focus.includes('clients')" :box="customersFrame" />
  <KitButton
    class="users"
    :box="layout.result"
    :label="`${customers.text} ${customers.duration}`"
    :interactive="interactive"
    @open="emit('open', { kind: 'service', name: service.name }, layout.result)"
  >
    <KitFaces
      :box="facesBox"
      :served="service.served / service.rate"
      :waiting="service.degraded / service.rate"
      :count="faceCountOf(service)"
    />
    <g :transform="`translate(${centreOf(layout.result).x} ${layout.result.y})`">
      <KitText :text="customers.text" v-bind="sizes.customers" :tone="customers.tone" />
      <!-- Without it, the visible text would not match the button's name. -->
      {{ ' ' }}
      <KitText v-if="!showsControlPlane" :text="customers.duration" v-bind="sizes.duration" />
    </g>
  </KitButton>
</template>
