<script setup lang="ts">
/**
 * Table of Raft logs, with a row per entry and a column per member. The footer shows commit and applied indexes, and
 * the leader's replication progress.
 */
import type { EtcdView } from '../../../../sim/ui/etcd.ts'
import { hueOf } from '../../hues.ts'
import { stableComputed } from '../../stable.ts'
import { abbreviateEntry } from '../labels.ts'
import { describeCell, tableOf, type EntryState } from './log-table.ts'
import Panel from '../../panels/Panel.vue'
import ScrollArea from '../../panels/ScrollArea.vue'

const { view } = defineProps<{ view: EtcdView }>()

const table = stableComputed(() => tableOf(view))

const PROGRESS_FIELDS = ['match', 'next'] as const

const SHORT_PROGRESS_STATES = { probe: 'probe', replicate: 'repl.', snapshot: 'snap.' } as const

// A cell is a log entry, or a string if the member does not hold it: 'snapshot' (compacted) or 'absent'.
const classOf = (cell: EntryState) =>
  typeof cell === 'string' ? cell : { committed: cell.committed, volatile: !cell.durable }
const hueOfCell = (cell: EntryState) => (typeof cell === 'string' ? undefined : { '--hue': hueOf(cell.term) })
</script>

<template>
  <Panel title="Journaux des membres">
    <p v-if="table.rows.length === 0">Tous les journaux sont vides.</p>
    <ScrollArea v-else class="scroll" label="Table des journaux">
      <table>
        <caption>
          <span
            >Plein : commitée. Creux : non. Pointillé : pas sur disque.<span class="applied">
              ✓ : appliquée.</span
            ></span
          >
        </caption>
        <thead>
          <tr>
            <th scope="col"><abbr title="numéro de l’entrée">n°</abbr></th>
            <th v-for="m in table.columns" :key="m.name" scope="col" :class="{ down: m.isDown }">
              <span>{{ m.name }}</span><template v-if="m.name === table.leaderName">
                ♛<span class="visually-hidden">, leader</span></template
              ><span v-if="m.isDown" class="visually-hidden">, arrêté</span>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in table.rows" :key="row.index">
            <th scope="row">{{ row.index }}</th>
            <td v-for="(cell, i) in row.cells" :key="table.columns[i].name">
              <div
                class="cell"
                :class="classOf(cell)"
                :style="hueOfCell(cell)"
                :title="describeCell(cell, table.columns[i].applied)"
              >
                <span v-if="typeof cell !== 'string'" aria-hidden="true"
                  ><b>{{ cell.term }}</b
                  ><span>{{ abbreviateEntry(cell.label) }}</span
                  ><span v-if="row.index <= table.columns[i].applied" class="applied">✓</span></span
                >
                <span v-else-if="cell === 'snapshot'" aria-hidden="true">▤</span>
                <span class="visually-hidden">{{ describeCell(cell, table.columns[i].applied) }}</span>
              </div>
            </td>
          </tr>
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">commit</th>
            <td v-for="m in table.columns" :key="m.name">{{ m.commit }}</td>
          </tr>
          <tr>
            <th scope="row">appliqué</th>
            <td v-for="m in table.columns" :key="m.name">{{ m.applied }}</td>
          </tr>
          <template v-if="table.leaderName">
            <tr v-for="field in PROGRESS_FIELDS" :key="field" class="seen">
              <th scope="row">
                <span class="visually-hidden">Vu par {{ table.leaderName }} : </span><span>{{ field }}</span>
              </th>
              <td v-for="m in table.columns" :key="m.name">{{ m.progress ? m.progress[field] : '–' }}</td>
            </tr>
            <tr>
              <th scope="row">
                <span class="visually-hidden">Vu par {{ table.leaderName }} : </span>état
              </th>
              <td v-for="m in table.columns" :key="m.name" class="state">
                <template v-if="!m.progress">–</template><template v-else-if="m.name === table.leaderName">lui</template
                ><template v-else
                  ><span class="whole">{{ m.progress.state }}</span
                  ><abbr :title="m.progress.state" aria-hidden="true">{{
                    SHORT_PROGRESS_STATES[m.progress.state]
                  }}</abbr></template
                >
              </td>
            </tr>
          </template>
        </tfoot>
      </table>
    </ScrollArea>
  </Panel>
</template>

<style scoped>
.scroll {
  display: flex;
  flex-direction: column-reverse;
  justify-content: flex-end;
}
table {
  width: 100%;
  font-size: 16px;
}
caption span {
  position: sticky;
  left: 0;
  display: block;
  max-width: calc(100cqw - 22px);
}
caption {
  caption-side: bottom;
  text-align: left;
  padding-top: 4px;
  color: var(--ink-soft);
  line-height: 1.2;
}
th,
td {
  padding: 1px 2px;
  text-align: center;
  background: var(--surface);
  font-size: 16px;
  line-height: 22px;
  font-variant-numeric: tabular-nums;
}
th[scope='row'] {
  text-align: left;
  font-weight: 400;
  color: var(--ink-soft);
  padding-left: 0;
  padding-right: 6px;
  position: sticky;
  left: 0;
}
thead th {
  position: sticky;
  top: 0;
  z-index: 1;
  font-weight: 700;
}
tfoot tr:first-child > * {
  border-top: 1.5px solid var(--edge);
}
tr:not(.seen) + .seen > * {
  border-top: 1.5px dotted var(--link);
}
.down {
  color: var(--ink-quiet);
  text-decoration: line-through;
}
.cell {
  min-width: 34px;
  height: 22px;
  border: 2px solid var(--ink-quiet);
  border-radius: 4px;
  background: linear-gradient(to top, var(--hue) 5px, var(--surface) 5px);
  font-family: var(--font-code);
  white-space: nowrap;
  overflow: hidden;
}
.cell.committed {
  background: var(--hue);
  color: var(--black);
  border: 1.5px solid var(--ink);
}
.cell.volatile {
  border-style: dashed;
}
.cell.snapshot,
.cell.absent {
  border-color: transparent;
  background: none;
  color: var(--ink-quiet);
}
p {
  margin: 4px 0;
  color: var(--ink-soft);
}
b {
  margin-right: 4px;
}
.cell .applied {
  margin-left: 4px;
}
abbr {
  text-decoration: none;
}
.state abbr {
  display: none;
}
@container (max-width: 420px) {
  td {
    padding: 1px;
  }
  .cell {
    letter-spacing: -0.5px;
  }
  .applied {
    display: none;
  }
  .state abbr {
    display: inline;
  }
  tfoot > tr > * {
    line-height: 20px;
    padding-top: 0;
    padding-bottom: 0;
  }
  .whole {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
}
</style>
