<script setup lang="ts">
/** `kubectl get pods -o wide`. Shows the last known state while the API server is down. */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import { isStaleRunning } from '../../scene/platform/labels.ts'
import KubeTable from './KubeTable.vue'

const { view } = defineProps<{ view: PlatformView }>()
const HEADINGS = ['NAME', 'READY', 'STATUS', 'NODE']
const deadPodCount = computed(() => view.pods.filter(isStaleRunning).length)
const rows = computed(() =>
  view.pods.map(p => ({ cells: [p.name, p.ready, p.status, p.node || '<none>'], isAbnormal: isStaleRunning(p) })),
)
</script>

<template>
  <KubeTable :view="view" title="Pods, vus par l’API" :headings="HEADINGS" :rows="rows" wide>
    <div v-if="deadPodCount" class="note">
      {{
        deadPodCount > 1 ? `${deadPodCount} pods « Running » ne tournent plus.` : '1 pod « Running » ne tourne plus.'
      }}
    </div>
  </KubeTable>
</template>

<style scoped>
.note {
  margin: 4px 0;
  font-size: 16px;
  line-height: 1.3;
  color: var(--bad-text);
  font-weight: 600;
}
</style>
