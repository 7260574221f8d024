<script setup lang="ts">
/**
 * Draws what runs on one site of a fleet: a Kubernetes cluster, and a database instance or arbiter. Its parts are
 * focused as `SITE/policy`, `SITE/app`, `SITE/database` and `SITE/person`.
 */
import { computed } from 'vue'
import type { ClusterView, SiteView } from '../../../sim/ui/fleet.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitCrown from '../kit/KitCrown.vue'
import KitPod from '../kit/KitPod.vue'
import KitText from '../kit/KitText.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'
import KitTimer from '../kit/KitTimer.vue'
import FleetControlPlane from './FleetControlPlane.vue'
import FleetScript from './FleetScript.vue'
import type { SitePlaces } from './places.ts'
import { databaseRoleText, databaseStatusText } from './labels.ts'
import type { Running } from './running.ts'
import { routeToDatabase } from './traffic.ts'

const { site, places, running, detail } = defineProps<{
  site: SiteView
  cluster?: ClusterView
  places: SitePlaces
  running: Running
  /** Its customers cannot write. */
  isReadOnly: boolean
  writesElsewhere: boolean
  hasPerson: boolean
  hasScript: boolean
  hasTimer: boolean
  showsApi: boolean
  focus: readonly string[] | null
  /** Shows the database's last write and lag instead of only its role. */
  detail: boolean
}>()

// A `silent` instance considers itself primary but rejects writes.
const isActivePrimary = computed(() => running.database && site.holder?.role === 'primary' && !site.holder.silent)
const databaseRoute = computed(() => routeToDatabase(places))
/** A label above the database comes closer when there is no crown between them. */
const labelY = computed(() => {
  const { database } = places
  const { y } = places.databaseLabel
  if (y > database.y) return y
  const secondLine = detail ? 12 : 0
  return isActivePrimary.value ? y - secondLine : y + database.size / 6 - secondLine / 2
})
</script>

<template>
  <template v-if="cluster && places.controlPlane">
    <FleetControlPlane
      v-bind="{ site, cluster, showsApi }"
      :places="places.controlPlane"
      :running="running.controlPlanes"
      :highlights-policy="focus?.includes(`${site.name}/policy`)"
    />
    <KitPod
      v-bind="{ x: places.front.x, y: places.front.y, r: places.front.size / 2, lost: !running.app }"
      :highlight="focus?.includes(`${site.name}/app`)"
      :tone="cluster.revision > 0 ? 'vote' : 'good'"
      data-group="apps"
    />
    <KitText
      v-if="detail || cluster.revision > 0"
      :text="`v${cluster.revision + 1}`"
      v-bind="places.version ?? { x: places.front.x, y: places.front.y - places.front.size / 2 - 26 }"
    />
    <KitArrow
      v-if="site.holder && running.app && !writesElsewhere"
      :points="databaseRoute"
      :tone="isReadOnly ? 'warning' : 'quiet'"
      :dashed="isReadOnly"
    />
  </template>
  <template v-if="site.holder">
    <g :transform="`translate(${places.database.x} ${places.database.y})`">
      <KitPod
        v-if="cluster && site.holder.role !== 'arbiter'"
        icon="database"
        v-bind="{ r: places.database.size / 2, lost: !running.database }"
        :tone="isReadOnly && running.app ? 'warning' : 'good'"
        :highlight="focus?.includes(`${site.name}/database`)"
      />
      <KitLabelledIcon
        v-else
        :icon="site.holder.role === 'arbiter' ? 'scales' : 'database'"
        v-bind="{ size: places.database.size, lost: !running.database }"
        :tone="isActivePrimary ? 'good' : 'ink'"
        :highlight="focus?.includes(`${site.name}/database`)"
      />
      <KitCrown v-if="isActivePrimary" :y="-places.database.size * 0.5" :size="places.database.size * 0.48" />
      <KitTimer
        v-else-if="hasTimer && !(hasScript && places.script) && site.holder.timeoutLeft !== null"
        :r="places.database.size * 0.62"
        :remaining="site.holder.timeoutLeft"
      />
    </g>
    <KitText
      v-if="site.up || detail"
      :text="(detail ? databaseStatusText : databaseRoleText)(site.holder, running.database)"
      v-bind="{ ...places.databaseLabel, y: labelY }"
      :size="detail ? 22 : places.databaseLabel.size"
    />
    <FleetScript v-if="hasScript && places.script" :place="places.script" :timeout-left="site.holder.timeoutLeft" />
    <KitLabelledIcon
      v-if="hasPerson"
      class="operator"
      icon="user-gear"
      v-bind="places.person"
      :highlight="focus?.includes(`${site.name}/person`)"
    />
  </template>
</template>
