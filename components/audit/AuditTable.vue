<script setup lang="ts">
/** Applications against the sites that may be lost. Each verdict opens its animation. */
import { computed } from 'vue'
import { useMediaQuery } from '@vueuse/core'
import { qualifiedName, sitesLike, type Cell, type Row, type ZoneReport } from '../../sim/ui/audit.ts'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import type { ReportSelection } from './tasks.ts'
import { siteColour } from './site-order.ts'
import AuditVerdict from './AuditVerdict.vue'

const { zones } = defineProps<{ zones: readonly ZoneReport[]; rows: readonly Row[] }>()
const emit = defineEmits<{ show: [selection: ReportSelection] }>()

const MAX_COLUMNS = { phone: 2, other: 5 }

const isPhone = useMediaQuery(`screen and ${BREAKPOINTS['phone-width']}`)
/** Without a header, each verdict has the name of its site. */
const hasHeader = computed(() => zones.length <= MAX_COLUMNS[isPhone.value ? 'phone' : 'other'])

function colourOf(column: number): string {
  const sites = sitesLike(zones[column], { zones })
  return siteColour(sites.indexOf(zones[column]), sites.length)
}

function show(line: Cell, { zone, siteLabel }: ZoneReport): void {
  emit('show', { site: zone, siteLabel, application: line.kind === 'API' ? undefined : line.subject })
}
</script>

<template>
  <table :class="{ stacked: isPhone || !hasHeader }">
    <thead v-if="hasHeader">
      <tr>
        <td />
        <th v-for="({ zone }, i) in zones" :key="i" scope="col">
          <span class="site" :style="{ background: colourOf(i) }">{{ zone }} tombe</span>
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in rows" :key="row[0].kind + qualifiedName(row[0])">
        <th scope="row">
          <span>{{ qualifiedName(row[0]) }}</span><small>{{ row[0].description }}</small>
        </th>
        <td v-for="(line, i) in row" :key="i" :class="{ named: !hasHeader }">
          <small v-if="!hasHeader" class="site" :style="{ background: colourOf(i) }">{{ zones[i].zone }} tombe</small>
          <span v-if="line.outcome === 'unknown'" :title="line.reason"><AuditVerdict :line="line" /></span>
          <button
            v-else
            type="button"
            :title="line.reason"
            :aria-label="`Voir ${line.name} sans ${zones[i].zone} : ${line.summary}`"
            @click="show(line, zones[i])"
          >
            <AuditVerdict :line="line" />
          </button>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  font-size: 1.15em;
  table-layout: fixed;
}
thead td {
  width: 30%;
}
tbody tr {
  border-bottom: 1.5px solid var(--rule);
  break-inside: avoid;
}
th {
  padding: 0.3em 0;
  font-weight: 700;
  line-height: 1.25;
  text-align: left;
}
tbody td {
  padding: 0.2em 0 0.2em 1em;
}
table small {
  display: block;
  font-size: 0.8em;
  font-weight: 400;
}
.site {
  display: block;
  margin-left: 0.6em;
  padding: 0.4em;
  border-radius: 8px;
  color: var(--white);
  text-align: center;
}
table td button[type] {
  max-width: 100%;
  min-height: 28px;
  padding: 0;
  border: 0;
  background: none;
}
button:hover strong {
  text-decoration: underline;
}
.stacked {
  font-size: 0.94em;
}
.stacked tr {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(9em, 1fr));
  gap: 0 8px;
  padding: 4px 0 8px;
}
.stacked thead {
  position: sticky;
  top: 0;
  z-index: 1;
  background: var(--paper);
}
.stacked thead td {
  display: none;
}
.stacked .site {
  margin: 0;
}
.stacked tbody th {
  grid-column: 1 / -1;
}
.stacked td {
  padding: 0;
}
.stacked td .site {
  margin-top: 4px;
  padding: 0.25em 0.4em;
  color: var(--white);
  font-weight: 700;
}
@media (--phone-width) {
  .stacked td.named {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: 8em minmax(0, 1fr);
    gap: 8px;
    place-items: center stretch;
    margin-top: 4px;
  }
  .named button {
    text-align: left;
  }
}
@media print {
  table {
    font-size: 1em;
  }
  table td button[type] {
    min-height: 0;
  }
}
</style>
