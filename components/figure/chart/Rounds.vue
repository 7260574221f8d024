<script setup lang="ts">
/**
 * Table of how many attempts an Elasticsearch election takes, by latency between the two candidates. Compares
 * simulation with the closed-form formula. A simulated row is filled only when all its runs are done.
 */
import { computed } from 'vue'
import { cumulativeWinRates, winProbabilityByFormula } from '../../../sim/ui/study.ts'
import { useStudy } from '../study/useStudy.ts'
import { measureTextOfMs } from '../../../sim/ui/numbers.ts'
import StudyProgress from './StudyProgress.vue'
import { countText, shareText } from './number-formats.ts'

/** One-way latencies. */
const DELAYS_MS = [5, 10, 20, 50]
const RUNS = 1_000
const ATTEMPTS = [1, 2, 3]

const study = useStudy<'election-attempts'>({ kind: 'election-attempts', delaysMs: DELAYS_MS, runs: RUNS })
study.start()

const rows = computed(() =>
  DELAYS_MS.map(delayMs => {
    const attemptCounts = study.results.value
      .filter(result => result.delayMs === delayMs)
      .map(result => result.attempts)
    return {
      delayMs,
      sources: [
        {
          key: 'engine',
          name: 'simulé',
          shares: attemptCounts.length === RUNS ? cumulativeWinRates(attemptCounts, ATTEMPTS.length) : null,
        },
        {
          key: 'formula',
          name: 'formule',
          shares: ATTEMPTS.map(attempts => winProbabilityByFormula(delayMs, attempts)),
        },
      ],
    }
  }),
)
</script>

<template>
  <section class="rounds" aria-label="Tours d’élection">
    <table :aria-busy="study.state.value === 'running'">
      <caption>
        Élections gagnées en un, deux ou trois essais au plus
      </caption>
      <thead>
        <tr>
          <th scope="col">Délai, aller simple</th>
          <th scope="col">Source</th>
          <th v-for="n in ATTEMPTS" :key="n" scope="col">{{ n }} {{ n > 1 ? 'essais' : 'essai' }}</th>
        </tr>
      </thead>
      <tbody v-for="{ delayMs, sources } in rows" :key="delayMs">
        <tr v-for="({ key, name, shares }, i) in sources" :key="key" :class="key">
          <th v-if="i === 0" :rowspan="sources.length" scope="rowgroup">{{ measureTextOfMs(delayMs) }}</th>
          <th scope="row">
            <span class="key" aria-hidden="true" /><span>{{ name }}</span>
          </th>
          <td v-for="(n, a) in ATTEMPTS" :key="n">
            <span class="bar" aria-hidden="true"><span v-if="shares" :style="{ width: `${shares[a] * 100}%` }" /></span>
            <b>{{ shares ? shareText(shares[a]) : '…' }}</b>
          </td>
        </tr>
      </tbody>
    </table>
    <StudyProgress :studies="[study]" interactive label="Élections simulées" />
    <p>
      Simulé : {{ countText(RUNS) }} élections par délai, graines 1 à {{ countText(RUNS) }}. Un nœud par site, trois
      sites ; le master est tué, deux candidats restent, pré-vote compris. Formule, sans pré-vote : chacun tire son
      instant dans une fenêtre de 100, puis 200, puis 300 ms ; l’un gagne si le délai ne dépasse pas leur écart.
    </p>
  </section>
</template>

<style scoped>
.rounds {
  display: flex;
  flex-direction: column;
  gap: 10px;
  padding-top: 12px;
  border-top: 2px solid var(--edge);
  font-size: 17px;
}
table {
  max-width: 900px;
}
caption {
  padding-bottom: 4px;
  font-weight: 700;
  text-align: left;
}
th,
td {
  padding: 3px 16px 3px 0;
  font-weight: 400;
  text-align: left;
  white-space: nowrap;
}
thead th,
th[scope='rowgroup'] {
  font-weight: 700;
}
tbody {
  border-top: 1px solid var(--edge);
}
.bar {
  display: inline-block;
  width: 100px;
  height: 14px;
  margin-right: 8px;
  border: 1.5px solid var(--ink);
  vertical-align: -1px;
  background: var(--surface);
}
.bar span {
  display: block;
  height: 100%;
}
.key {
  display: inline-block;
  width: 13px;
  height: 13px;
  margin-right: 8px;
  border: 1.5px solid var(--ink);
  vertical-align: -1px;
}
.engine .bar span,
.engine .key {
  background: var(--accent);
}
.formula .bar span,
.formula .key {
  background: repeating-linear-gradient(45deg, var(--ink) 0 2px, var(--surface) 2px 5px);
}
p {
  max-width: 900px;
}
@media (--narrow) {
  th,
  td {
    padding-right: 8px;
  }
  thead th {
    white-space: normal;
    vertical-align: bottom;
  }
  .bar {
    display: block;
    width: 58px;
  }
  tbody .key {
    display: none;
  }
}
</style>
