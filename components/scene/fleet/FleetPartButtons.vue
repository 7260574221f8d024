<script setup lang="ts">
/** A button over each control plane of a cluster, over its application, and over its database. */
import { computed } from 'vue'
import { controlPlaneNames, type FleetPart, type SiteView } from '../../../sim/ui/fleet.ts'
import KitButton from '../kit/KitButton.vue'
import { boxAround, centreOf, type Box, type Point } from '../kit/layout.ts'
import type { FleetTarget } from './menu-items.ts'
import type { Running } from './running.ts'
import type { SitePlaces } from './places.ts'
import { placeVoters } from './site-layout.ts'

const { site, places, running } = defineProps<{ site: SiteView; places: SitePlaces; running: Running }>()
defineEmits<{ open: [target: FleetTarget, at: Point] }>()

const NOUNS: Record<FleetPart, string> = {
  'control-plane': 'control plane',
  'app': 'boutique de',
  'database': 'base de',
}

const button = (kind: FleetPart, name: string, runs: boolean, box: Box) => ({
  target: { kind, name },
  label: `${NOUNS[kind]} ${name}, ${runs ? 'en marche' : 'à l’arrêt'}`,
  box,
})

const buttons = computed(() => {
  const { front, database, controlPlane } = places
  const names = controlPlaneNames(site.name, site.voters)
  return [
    ...placeVoters(controlPlane!, site.voters).map((voter, i) =>
      button('control-plane', names[i], running.controlPlanes[i], boxAround(voter, 2.3 * voter.r)),
    ),
    button('app', site.name, running.app, boxAround(front, 1.2 * front.size)),
    ...(site.holder ? [button('database', site.name, running.database, boxAround(database, 1.2 * database.size))] : []),
  ]
})
</script>

<template>
  <KitButton
    v-for="({ target, label, box }, i) in buttons"
    :key="i"
    v-bind="{ label, box }"
    interactive
    @open="$emit('open', target, centreOf(box))"
  />
</template>
