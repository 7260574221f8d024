<script setup lang="ts">
/** A site's control planes, whether their API answers, and the hub's policy that they have applied. */
import { computed } from 'vue'
import type { ClusterView, SiteView } from '../../../sim/ui/fleet.ts'
import KitChip from '../kit/KitChip.vue'
import KitText from '../kit/KitText.vue'
import KitVoter from '../kit/KitVoter.vue'
import { centreOf } from '../kit/layout.ts'
import { apiStatusOf, policyText } from './labels.ts'
import type { ControlPlanePlaces } from './places.ts'
import { placeVoters } from './site-layout.ts'

const { site, cluster, places, showsApi } = defineProps<{
  site: SiteView
  cluster: ClusterView
  places: ControlPlanePlaces
  /** Whether each control plane runs. */
  running: readonly boolean[]
  highlightsPolicy?: boolean
  /** A lost quorum is always shown. */
  showsApi: boolean
}>()

const MIN_NAMED_RADIUS = 22

const hasApiStatus = computed(() => site.up && (showsApi || !site.decides))
const voters = computed(() => placeVoters(places, site.voters))
</script>

<template>
  <KitVoter
    v-for="(voter, i) in voters"
    :key="i"
    v-bind="voter"
    :name="voter.r >= MIN_NAMED_RADIUS ? 'cp' : ''"
    :lost="!running[i]"
    :tone="site.decides ? 'ink' : 'bad'"
  />
  <KitText
    v-if="hasApiStatus"
    class="api-status"
    v-bind="{ ...apiStatusOf(site, cluster), ...centreOf(places.api), width: places.api.width }"
  />
  <KitChip
    v-if="places.policy && cluster.policy > 0 && !(hasApiStatus && places.policy.y === places.api.y)"
    :text="policyText(cluster.policy)"
    v-bind="{ ...centreOf(places.policy), width: places.policy.width, lost: !site.up, highlight: highlightsPolicy }"
    tone="vote"
    data-group="policies"
    round
  />
</template>
