<script setup lang="ts">
/** The settings in force against a cut link, in one row. The Service's is spelt out while it is alone. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitHighlight from '../../kit/KitHighlight.vue'
import KitTerminal from '../../kit/KitTerminal.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, grid, inset, type Box } from '../../kit/layout.ts'

const { view, box } = defineProps<{ view: PlatformView; box: Box; focus: readonly string[] }>()

const SERVICE_LINES = [{ kind: 'changed', text: 'trafficDistribution: PreferSameZone' }] as const

/** `name` is the scenario's field, which a cue can put in `focus`. */
const settings = computed(() => {
  const cells = grid(box, 3, 3, 8)
  return [
    { name: 'trafficDistribution', text: 'même zone', isOn: view.service!.prefersSameZone },
    { name: 'synchronous', text: 'base synchrone', isOn: view.managedDatabase?.isSynchronous },
    { name: 'releaseVip', text: 'lâcher la VIP', isOn: view.entryPoint!.releasesVip },
  ]
    .filter(({ isOn }) => isOn)
    .map((setting, i) => ({ ...setting, cell: cells[i] }))
})
</script>

<template>
  <g v-if="settings.length === 1 && view.service!.prefersSameZone" class="settings">
    <KitHighlight v-if="focus.includes('trafficDistribution')" :box="inset(box, -2)" />
    <KitTerminal :box="box" :lines="SERVICE_LINES" />
  </g>
  <g v-else class="settings on-dark">
    <template v-for="{ name, text, cell } in settings" :key="name">
      <KitHighlight v-if="focus.includes(name)" :box="inset(cell, -2)" />
      <rect v-bind="cell" rx="14" fill="var(--terminal)" />
      <KitText :text="text" v-bind="centreOf(cell)" :size="24" :width="cell.width - 6" tone="gold" />
    </template>
  </g>
</template>
