<script setup lang="ts">
/** The latest kubectl command, from the terminal to a control plane. It waits there, and turns red if it fails. */
import { computed } from 'vue'
import { COMMAND_ANIMATION, type PlatformView } from '../../../sim/ui/platform.ts'
import KitIcon from '../kit/KitIcon.vue'
import KitMessage from '../kit/KitMessage.vue'
import { CANVAS, pointAlong } from '../kit/layout.ts'
import { areLinked } from './contents.ts'
import { vmBox, type PlatformLayout } from './layout.ts'
import { voterShapeOf } from './shapes.ts'

const { view, at, layout } = defineProps<{ view: PlatformView; at: number; layout: PlatformLayout }>()

const request = computed(() => {
  const requests = view.clients.flatMap(client => client.requests.map(each => ({ ...each, site: client.site })))
  const latest = requests.sort((a, b) => a.id - b.id).at(-1)
  return latest?.outcome === 'waiting' || (latest?.outcome === 'failed' && !view.controlPlane.answers) ? latest : null
})

const message = computed(() => {
  if (!request.value) return null
  const { site, sentAt, label, outcome } = request.value
  const controlPlanes = view.vms.filter(vm => vm.role === 'control-plane')
  const reached = controlPlanes.filter(vm => vm.status === 'running' && areLinked(view, site, vm.site))
  const receiver = reached.find(vm => vm.site === site) ?? reached.at(0) ?? controlPlanes.at(0)
  if (!receiver) return null
  // It goes up beside the receiver's site, where nothing else is drawn.
  const walls = layout.sites[receiver.site]
  const x = walls.x > 0 ? walls.x - 16 : walls.width + 16
  const { y } = voterShapeOf(vmBox(layout, receiver.name, receiver.site)!, view.store !== null)
  const progress = (at - sentAt) / COMMAND_ANIMATION.virtualDuration
  return {
    point: pointAlong(
      [
        { x, y: layout.footer.y - 28 },
        { x, y },
      ],
      progress,
    ),
    // A narrow canvas leaves less room between its sites.
    scale: layout.width < CANVAS.width ? 1 : 1.3,
    version: /:(v\d+)$/.exec(label)?.[1],
    hasArrived: progress >= 1,
    hasFailed: outcome === 'failed',
  }
})
</script>

<template>
  <g
    v-if="message"
    class="command-message"
    :transform="`translate(${message.point.x} ${message.point.y}) scale(${message.scale})`"
    pointer-events="none"
  >
    <KitMessage :text="message.version" icon="user-gear" :tone="message.hasFailed ? 'bad' : 'vote'" decisive />
    <KitIcon v-if="message.hasFailed" name="x-circle" :x="-6" :y="54" :size="48" tone="bad" />
    <KitIcon v-else-if="message.hasArrived" name="hourglass-medium" :x="-6" :y="54" :size="44" tone="warning" />
  </g>
</template>
