<script setup lang="ts">
/** The presenter's pacing panel: time per chapter, slides to skip, rehearsal controls and shortcuts. */
import { computed, onMounted, onUnmounted } from 'vue'
import { useEventListener } from '@vueuse/core'
import { secondsOf } from '../../core/speaker/pacing.ts'
import { hrefOf } from '../../composables/place.ts'
import { createRehearsal, useRehearsals } from './rehearsal.ts'
import { isPacingVisible } from '../windows/key-actions.ts'
import { startRehearsal } from './visits.ts'
import { timerTextOfSeconds } from '../../sim/ui/numbers.ts'
import KeyList from './KeyList.vue'
import NewSession from './NewSession.vue'
import type { usePacing } from './usePacing.ts'

const props = defineProps<{ /** The talk's timer and pacing. */ talk: ReturnType<typeof usePacing> }>()

const { visitLog, currentSlideNo, elapsed, pacing, plan, status, total, proposedSkips, upcomingSkips } = props.talk
const rehearsals = useRehearsals()
const rehearsalsHref = hrefOf('/repetition')

const skipLists = computed(() =>
  [
    { heading: 'Sautées', slides: upcomingSkips.value },
    { heading: '« Raccourcir » saute', slides: proposedSkips.value },
  ].filter(({ slides }) => slides.length > 0),
)
const unrecoverableSeconds = computed(() =>
  elapsed.value < total.value ? pacing.value.lateSeconds - secondsOf(proposedSkips.value) : 0,
)
const secondsLeft = computed(() => pacing.value.slideEndSeconds - elapsed.value)

const startRehearsalHere = () => startRehearsal(visitLog, plan.value[currentSlideNo.value - 1].alias)

function endRehearsal(): void {
  const { visits, rehearsal } = visitLog.value
  if (rehearsal === null) return
  rehearsals.value = [...rehearsals.value, createRehearsal(plan.value, visits, rehearsal, elapsed.value)]
  visitLog.value = { ...visitLog.value, rehearsal: null }
  if (status.value === 'running') props.talk.toggle()
}

useEventListener(window, 'keydown', ({ key }) => {
  if (key === 'Escape') isPacingVisible.value = false
})

onMounted(() => document.body.classList.add('pacing-open'))
onUnmounted(() => document.body.classList.remove('pacing-open'))
</script>

<template>
  <aside id="cadence" class="speaker pacing-panel" aria-label="Cadence">
    <p v-if="status !== 'stopped'">
      <template v-if="secondsLeft >= 0"
        >Sur cette diapositive jusqu’à <b>{{ timerTextOfSeconds(elapsed + secondsLeft) }}</b>, encore
        {{ timerTextOfSeconds(secondsLeft) }}.</template
      >
      <template v-else
        >Cette diapositive devait finir à <b>{{ timerTextOfSeconds(elapsed + secondsLeft) }}</b>.</template
      >
      Le plan est à la {{ pacing.expectedSlide.no }}, {{ `« ${pacing.expectedSlide.title} »` }}. Si la suite tient ses
      temps, fin à <b>{{ timerTextOfSeconds(pacing.projectedEndSeconds) }}</b>.
    </p>
    <p v-else>Le chronomètre est arrêté : il part quand vous quittez la couverture.</p>

    <table v-for="{ heading, slides } in skipLists" :key="heading">
      <thead>
        <tr>
          <th colspan="2">{{ heading }}</th>
          <th>Gain</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ no, title, seconds } in slides" :key="no" :title="title">
          <td>
            <b>{{ no }}</b>
          </td>
          <td class="titles">{{ title }}</td>
          <td>{{ timerTextOfSeconds(seconds) }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="unrecoverableSeconds >= 1">
      Il reste <b>{{ timerTextOfSeconds(unrecoverableSeconds) }}</b> à reprendre en parlant.
    </p>

    <table>
      <thead>
        <tr>
          <th>Chapitre</th>
          <th>Prévu</th>
          <th>Passé</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="chapter in pacing.chapters"
          :key="chapter.no"
          :class="{ current: chapter.isCurrent }"
          :aria-current="chapter.isCurrent || undefined"
        >
          <td>{{ chapter.no }} · {{ chapter.title }}</td>
          <td>{{ timerTextOfSeconds(chapter.plannedSeconds) }}</td>
          <td :class="{ over: chapter.spentSeconds > chapter.plannedSeconds }">
            {{ chapter.spentSeconds > 0 ? timerTextOfSeconds(chapter.spentSeconds) : '–' }}
          </td>
        </tr>
      </tbody>
    </table>

    <h2>Répétition</h2>
    <p class="buttons">
      <button
        v-if="visitLog.rehearsal === null"
        type="button"
        class="button"
        @pointerdown.prevent
        @click="startRehearsalHere"
      >
        Commencer, chronomètre à zéro
      </button>
      <button v-else type="button" class="button" @pointerdown.prevent @click="endRehearsal">
        Terminer et garder les temps
      </button>
      <a class="button" :href="rehearsalsHref" target="_blank" @pointerdown.prevent
        >Répétitions ({{ rehearsals.length }})</a
      >
    </p>
    <NewSession @begin="talk.reset" />

    <KeyList />
  </aside>
</template>

<style scoped>
/* The panel opens on the left and shrinks the slides. The notes and the bottom bar do not move. */
:global(body.pacing-open .grid-container) {
  --panel: clamp(280px, 28vw, 460px);

  padding-left: var(--panel);
}

:global(body.pacing-open .grid-container > .grid-section.bottom) {
  margin-left: calc(-1 * var(--panel));
}

.pacing-panel {
  position: absolute;
  /* Every row except the bottom bar. */
  grid-row: 1 / -2;
  inset: 0 auto 0 0;
  width: var(--panel);
  padding: 14px 10px;
  overflow-y: auto;
  border-right: 2px solid var(--ink);
  background: var(--surface);
}

h2 {
  margin: 10px 0 4px;
  font-size: 16px;
  font-weight: 700;
}

table {
  width: 100%;
  margin-top: 8px;
  font-variant-numeric: tabular-nums;
}

th {
  color: var(--quiet);
  font-weight: 400;
  text-align: left;
}

td,
th {
  padding: 1px 4px;
  white-space: nowrap;
}

:is(td, th):not(:first-child) {
  text-align: right;
}

.current {
  background: var(--off-tint);
  font-weight: 700;
}

.over {
  color: var(--late);
}

:is(td, th):not(:first-child).titles {
  overflow: hidden;
  width: 100%;
  max-width: 0;
  color: var(--quiet);
  text-align: left;
  text-overflow: ellipsis;
}
</style>
