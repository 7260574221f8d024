<script setup lang="ts">
/** The control planes and the applications' VMs. They are drawn over the sites, because they may change site. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import { lengthOf, pointAlong, type Box } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { stableItems } from '../../stable.ts'
import { isOverloaded, isRestartingVms } from '../contents.ts'
import type { PlatformLayout } from './layout.ts'
import type { Target } from '../menu-items.ts'
import PlatformVm from './PlatformVm.vue'
import { voterShapeOf } from './shapes.ts'
import { vmPlaceOf, type VmPlace } from './vm-motion.ts'

const { view, at, layout } = defineProps<{
  view: PlatformView
  /** Simulated time, µs. */
  at: number
  layout: PlatformLayout
  focus: readonly string[]
  showsRole: boolean
  detail: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const DISK_RADIUS = 22

const placedVms = stableItems(() =>
  view.vms
    .filter(vm => vm.role !== 'node')
    .map(vm => {
      const place = vmPlaceOf(vm, layout, at)
      const member = view.store?.members.find(({ name }) => name === vm.name)
      return {
        shape: {
          vm,
          member,
          box: place.box,
          overloaded: isOverloaded(view, vm.name),
          hasSharedLabel: layout.bands !== undefined || (isMap(layout) && isRestartingVms(view, vm.site)),
          isRightOfDisk: place.growth && place.box.x > place.growth.disk.x,
        },
        transform: transformOf(place),
        arrow: vm.role === 'control-plane' && !layout.isStacked ? arrowOf(place) : undefined,
      }
    }),
)

function transformOf({ growth }: VmPlace) {
  if (!growth || growth.scale === 1) return undefined
  const { disk, scale } = growth
  return `translate(${disk.x * (1 - scale)} ${disk.y * (1 - scale)}) scale(${scale})`
}

/** Tells a still picture where the VM came from. */
function arrowOf({ box, growth }: VmPlace) {
  if (growth?.scale !== 1) return undefined
  const voter = voterShapeOf(box, view.store !== null)
  const shift = Math.max(-DISK_RADIUS, Math.min(DISK_RADIUS, voter.x - growth.disk.x))
  const line = [{ x: growth.disk.x + shift, y: growth.disk.y - DISK_RADIUS }, voter]
  return [line[0], pointAlong(line, 1 - (voter.r + 5) / lengthOf(line))]
}
</script>

<template>
  <g
    v-for="{ shape, transform, arrow } in placedVms"
    :key="shape.vm.name"
    :transform="transform"
    :data-group="shape.vm.role"
  >
    <KitArrow v-if="arrow" :points="arrow" tone="good" />
    <PlatformVm
      v-bind="{ ...shape, showsRole, detail, interactive }"
      :highlight="focus.includes(shape.vm.name)"
      @open="(target, box) => emit('open', target, box)"
    />
  </g>
</template>
