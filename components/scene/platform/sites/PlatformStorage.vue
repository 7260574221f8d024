<script setup lang="ts">
/**
 * Draws one storage item of a site: a VM's replica, backup or snapshot with its age, one side of the storage stretched
 * across two sites, or the witness that arbitrates between both sides.
 */
import { computed } from 'vue'
import { elapsedText } from '../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { centreOf, type Box } from '../../kit/layout.ts'
import type { StorageItem } from '../contents.ts'
import { COPY_LABELS, oldAdjectiveFor, stretchedCopyText } from '../labels.ts'
import { witnessAnswerOf } from '../storage-sides.ts'
import { isWitnessVoteAwaited } from '../witness-vote.ts'
import KitButton from '../../kit/KitButton.vue'
import KitChip from '../../kit/KitChip.vue'
import KitText from '../../kit/KitText.vue'
import KitLabelledIcon from '../../kit/KitLabelledIcon.vue'

const { view, at, storage, site, lost, highlight, hidesVote } = defineProps<{
  view: PlatformView
  /** Simulated time, µs. */
  at: number
  site: string
  storage: StorageItem & { box: Box }
  lost: boolean
  highlight: boolean
  /** The label of the link under the witness needs the room. */
  hidesVote: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [vm: string] }>()

const ownerVm = computed(() => (storage.kind === 'copies' ? storage.vm : ''))
const isVoteAwaited = computed(() => isWitnessVoteAwaited(view, at))
const warning = computed(() =>
  storage.kind === 'disks' && !lost && !isVoteAwaited.value ? stretchedCopyText(view, site) : '',
)
const vote = computed(() => {
  const answer =
    storage.kind === 'witness' && view.stretchedStorage && !isVoteAwaited.value ? witnessAnswerOf(view) : null
  return answer && !answer.isRefusal && !hidesVote ? `pour ${answer.site}` : ''
})
/** Beside disks or pods, a witness must keep to its box. */
const isDataSite = computed(() => view.stretchedStorage?.sites.includes(site) || view.nodes.some(n => n.site === site))
const isLargeWitness = computed(() => storage.kind === 'witness' && !isDataSite.value)
const chip = computed(() => (isLargeWitness.value && vote.value ? `vote ${vote.value}` : ''))
const lines = computed(() => {
  if (storage.kind === 'witness' && !isLargeWitness.value) return ['témoin', vote.value]
  if (storage.kind === 'witness') return vote.value || lost ? ['témoin'] : ['témoin du', 'stockage']
  if (storage.kind !== 'copies') return [warning.value || 'disques']
  const vm = view.vms.find(({ name }) => name === storage.vm)!
  const { kind, takenAt } = vm.copies.find(copy => copy.kind === storage.copy)!
  if (site === vm.site && kind !== 'snapshot') return [COPY_LABELS[kind], '']
  // The age stands for the data at risk, so it stops growing when the VM is lost. Until then, `lostAt` is negative.
  const age = elapsedText(Math.max(0, (vm.lostAt < 0 ? at : vm.lostAt) - takenAt))
  // The copy that exists when the simulation starts is outside the backup schedule, so its age is not shown.
  if (takenAt === 0 && vm.role === 'app' && vm.lostAt < 0) return [COPY_LABELS[kind], '']
  return [COPY_LABELS[kind], storage.box.width < 220 ? age : `${oldAdjectiveFor(kind)} de ${age}`]
})
const icon = computed(() => {
  const { x, y } = centreOf(storage.box)
  const textHeight = storage.kind === 'disks' ? 26 : 52
  const height = (storage.box.height - textHeight) * (isLargeWitness.value ? 1.12 : 0.7)
  return { x, y: y - textHeight / 2, size: Math.max(44, Math.min(104, storage.box.width * 0.6, height)) }
})
</script>

<template>
  <KitButton
    class="storage"
    :data-group="storage.kind"
    :box="storage.box"
    :label="[...lines, chip, warning && '(disques)', ownerVm].filter(Boolean).join(' ')"
    :interactive="interactive && ownerVm !== ''"
    @open="emit('open', ownerVm)"
  >
    <KitLabelledIcon
      :icon="storage.kind === 'witness' ? 'scales' : 'hard-drive'"
      :tone="warning ? 'warning' : undefined"
      v-bind="{ ...icon, lost, highlight }"
    />
    <template v-for="(line, i) in lines" :key="i"
      ><KitText
        :text="line"
        :x="icon.x"
        :y="icon.y + icon.size * 0.55 + (isLargeWitness && !highlight && !lost ? 8 : 24) + i * 26"
        :size="24"
        :width="storage.box.width + (isLargeWitness ? 24 : vote ? -10 : 0)"
        :tone="vote && i > 0 ? 'vote' : 'ink'"
      />{{ ' ' }}</template
    >
    <KitChip
      v-if="chip"
      :text="chip"
      :x="icon.x"
      :y="icon.y + icon.size * 0.55 + (highlight ? 60 : 46)"
      :size="24"
      tone="vote"
      round
    />
  </KitButton>
</template>
