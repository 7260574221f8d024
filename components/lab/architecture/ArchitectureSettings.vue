<script setup lang="ts">
/** The controls of an architecture. A setting that makes no sense with the others is disabled, and says why. */
import { computed } from 'vue'
import {
  ENTRY_POINTS,
  hasVoteOnC,
  missingFor,
  preferredSiteOf,
  REMEDIES,
  SITE_NAMES,
  withRemedy,
  withSettings,
  type Architecture,
} from '../../../sim/ui/architecture.ts'
import type { Durations } from '../../../sim/ui/catalogue.ts'
import AssumedDurations from '../../article/comparison/AssumedDurations.vue'
import ControlPlaneCounts from './ControlPlaneCounts.vue'
import { simulatedText } from './settings-files.ts'
import { ENTRY_LABELS, MISSING_LABELS, REMEDY_LABELS } from './wording.ts'

const architecture = defineModel<Architecture>({ required: true })
const durations = defineModel<Durations>('durations', { required: true })

const setting = <Name extends keyof Architecture>(name: Name) =>
  computed({
    get: () => architecture.value[name],
    set: value => (architecture.value = withSettings(architecture.value, { [name]: value })),
  })
const witness = setting('witness')
const entryPoint = setting('entryPoint')
const entrySite = setting('entrySite')

const remedies = computed(() =>
  REMEDIES.map(remedy => {
    const missing = missingFor(architecture.value, remedy)
    return { remedy, isOn: architecture.value.remedies.includes(remedy), missing: missing && MISSING_LABELS[missing] }
  }),
)
</script>

<template>
  <form aria-label="Mon architecture" @submit.prevent>
    <p v-if="architecture.clusters === 2">
      Chaque site a son cluster et ses trois control planes. Au départ, la base est copiée de A vers B, et les clients
      entrent par A. Si un seul site répond, ils y vont d’eux-mêmes. Mais c’est une personne qui promeut le réplica, et
      qui fixe alors les clients sur son site. Ici, seules les durées se règlent.
    </p>
    <template v-else>
      <ControlPlaneCounts v-model="architecture" />
      <label class="choice">
        Stockage
        <select v-model="witness">
          <option :value="null">Propre à chaque site</option>
          <option
            v-for="site in SITE_NAMES"
            :key="site"
            :value="site"
            :disabled="site !== 'C' && hasVoteOnC(architecture)"
          >
            Étiré, témoin sur {{ site }}
          </option>
        </select>
      </label>
      <small v-if="witness"
        >Si seul le lien A–B est coupé, le stockage reste sur {{ preferredSiteOf(architecture) }},
        {{ witness === 'C' ? 'son site préféré' : 'avec son témoin' }}.</small
      >
      <label class="choice">
        Load balancer
        <select v-model="entryPoint">
          <option v-for="each in ENTRY_POINTS" :key="each" :value="each">{{ ENTRY_LABELS[each] }}</option>
        </select>
      </label>
      <label class="tick">
        <input type="checkbox" :checked="entrySite === 'B'" @change="entrySite = entrySite === 'B' ? 'A' : 'B'" /> Les
        clients entrent par B
      </label>
      <fieldset>
        <legend>Réglages</legend>
        <label v-for="{ remedy, isOn, missing } in remedies" :key="remedy" class="tick" :class="{ missing }">
          <input
            type="checkbox"
            :checked="isOn"
            :disabled="missing !== null"
            @change="architecture = withRemedy(architecture, remedy, !isOn)"
          />
          <span>
            <span>{{ REMEDY_LABELS[remedy] }}</span> <small v-if="missing">{{ missing }}</small>
          </span>
        </label>
        <small>{{ simulatedText(architecture) }}</small>
      </fieldset>
    </template>
    <details class="lab-fold" :open="architecture.clusters === 2">
      <summary>Mes durées</summary>
      <AssumedDurations v-model="durations" :unused="architecture.clusters === 2 ? 'vmStart' : undefined" />
    </details>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: 6px;
  margin-bottom: 6px;
}
legend,
.choice {
  font-weight: 700;
}
.choice {
  display: grid;
  grid-template-columns: 4.8em minmax(0, 1fr);
  align-items: center;
  line-height: 1.1;
}
select {
  height: 38px;
  padding-inline: 6px;
  border: 2px solid var(--edge);
  border-radius: 8px;
  background: var(--surface);
  font-weight: 400;
}
.tick {
  display: flex;
  align-items: center;
  gap: 10px;
  min-height: 38px;
  line-height: 1.1;
  cursor: pointer;
}
.tick input {
  flex: none;
  width: 24px;
  height: 24px;
  accent-color: var(--accent-text);
}
.missing {
  color: var(--ink-quiet);
  cursor: default;
}
small {
  display: block;
  font-size: 14px;
}
fieldset > small {
  margin-top: 6px;
}
:focus-visible {
  outline: 3px solid var(--accent);
  outline-offset: 1px;
}
details .durations {
  grid-template-columns: minmax(0, 1fr);
  font-size: inherit;
}
@media (--touch) {
  select,
  .tick {
    min-height: 44px;
  }
}
</style>
