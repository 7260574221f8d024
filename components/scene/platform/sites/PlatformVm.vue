<script setup lang="ts">
/**
 * Draws a VM. A control plane is a circle, with a crown if its etcd member leads and, in the detailed view, a wheel if
 * it runs the active controller manager.
 */
import { computed } from 'vue'
import type { MemberView, VmView } from '../../../../sim/ui/platform.ts'
import { centreOf, inset, splitTop, type Box } from '../../kit/layout.ts'
import type { Target } from '../menu-items.ts'
import { describeMember, describeVm, DISK_LABELS, vmStatusText } from '../labels.ts'
import { voterShapeOf } from './shapes.ts'
import KitButton from '../../kit/KitButton.vue'
import KitChip from '../../kit/KitChip.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitText from '../../kit/KitText.vue'
import KitVm from '../../kit/KitVm.vue'
import KitVoter from '../../kit/KitVoter.vue'

const { vm, box, member, overloaded, detail } = defineProps<{
  vm: VmView
  box: Box
  /** The etcd member on this control plane, if etcd is simulated. */
  member?: MemberView
  /** False draws no role, for a scene in which nobody has spoken of a leader yet. */
  showsRole: boolean
  overloaded?: boolean
  /** One label above the site's VMs already says that they are starting, or there is no room for any. */
  hasSharedLabel?: boolean
  /** An arrow arrives from a disk on its left, so its hourglass goes on the right. */
  isRightOfDisk?: boolean
  highlight: boolean
  detail: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

/** In a narrower box, « démarre » would be too small to read. */
const MIN_WIDTH_FOR_CHIP = 110

/** A `stuck` VM is one that the hypervisor cannot restart. */
const isLost = computed(() => vm.status === 'lost' || vm.status === 'stuck')
const isBooting = computed(() => vm.status === 'booting')
const label = computed(() => `${describeVm(vm)}${member ? `, ${describeMember(member)}` : ''}`)
const warning = computed(() => {
  if (member?.panicked) return member.votes ? 'panique' : 'retiré'
  return isBooting.value || (vm.isolated && !isLost.value) ? vmStatusText(vm) : ''
})

const circle = computed(() => voterShapeOf(box, member !== undefined))
const card = computed(() => inset(box, 4, 8))
const shopIcon = computed(() => ({
  ...centreOf(splitTop(card.value, warning.value || detail ? 10 : 36)[1]),
  size: card.value.height * (warning.value || detail ? 0.4 : 0.6),
  name: isBooting.value ? ('hourglass-medium' as const) : ('storefront' as const),
}))
const tone = computed(() => (isLost.value ? 'lost' : isBooting.value ? 'warning' : overloaded ? 'bad' : 'good'))
</script>

<template>
  <KitButton
    class="vm"
    :class="[vm.status, member?.role]"
    :box="box"
    :label="label"
    :interactive="interactive"
    @open="emit('open', { kind: 'vm', name: vm.name }, box)"
  >
    <KitVoter
      v-if="vm.role === 'control-plane'"
      v-bind="{ ...circle, lost: isLost, highlight }"
      :name="vm.name"
      :leader="showsRole && member?.role === 'leader'"
      :tone="warning ? 'warning' : showsRole && member?.role === 'candidate' ? 'vote' : 'ink'"
    >
      <g
        v-if="isBooting && hasSharedLabel"
        :transform="`translate(${(isRightOfDisk ? 0.9 : -0.9) * circle.r} ${0.7 * circle.r})`"
      >
        <circle r="21" fill="var(--warning-fill)" />
        <KitIcon name="hourglass-medium" :size="28" tone="white" />
      </g>
      <KitIcon
        v-else-if="isBooting && box.width < MIN_WIDTH_FOR_CHIP"
        name="hourglass-medium"
        :y="member ? -circle.r - 22 : circle.r + 22"
        :size="40"
        tone="warning"
      />
      <KitChip
        v-else-if="warning"
        :text="warning"
        :y="member ? -circle.r - 14 : circle.r + 6"
        :size="24"
        :width="box.width"
        tone="warning"
        round
      />
      <KitIcon v-if="detail && vm.acts" name="steering-wheel" :y="circle.r * 0.66" :size="22" />
    </KitVoter>
    <KitVm v-else :box="card" :name="vm.name" :lost="isLost" :highlight="highlight">
      <KitIcon v-bind="shopIcon" :tone="tone" />
      <KitText
        v-if="warning || detail"
        :text="warning || DISK_LABELS[vm.disk]"
        :x="shopIcon.x"
        :y="card.y + card.height - 22"
        :size="24"
        :width="card.width - 12"
      />
    </KitVm>
  </KitButton>
</template>
