<script setup lang="ts">
/** Shows the goal, hint, move count and result of a challenge, a puzzle solved by acting on a simulated cluster. */
import { computed, ref, useTemplateRef, watch, watchEffect } from 'vue'
import { findSlide } from '../../core/aliases.ts'
import { challenges, createJudge, forecastWin, movesOf } from './challenges.ts'
import type { Lab } from './useLab.ts'
import { useAwaitedWins, useWonChallenges } from './won-challenges.ts'
import { hrefOf, hrefOfLab } from '../../composables/place.ts'
import { briefText, plural, tickText } from '../../sim/ui/numbers.ts'
import { startOf } from '../player/playback/runs.ts'
import { useNav } from '../../composables/slidev.ts'
import type { Challenge, ChallengeResult } from '../../sim/ui/run.ts'
import type { AnyRenderer } from '../scene/renderer.ts'
import ChallengeActions from './ChallengeActions.vue'
import MemberPlacement from './MemberPlacement.vue'

const { challenge, lab } = defineProps<{ challenge: Challenge; lab: Lab<unknown>; renderer: AnyRenderer | null }>()
const { slides } = useNav()
const showsHint = ref(false)
const index = computed(() => challenges.indexOf(challenge))
const nextChallengeId = computed(() => challenges[index.value + 1]?.scenario.id ?? '')
/** An edited or shortened talk may not have the slide. */
const hasSlide = computed(() => findSlide(slides.value, challenge.slide) !== undefined)

/** Null while the lab is loading a run. */
const currentRun = computed(() => (lab.playback.value ? lab.run() : null))
const judge = computed(() => currentRun.value && createJudge(challenge, currentRun.value))
/** The simulated time on screen, µs. */
const playhead = computed(() => lab.frame.value?.at ?? 0)
const result = computed<ChallengeResult>(() => judge.value?.(playhead.value) ?? { status: 'playing', moves: 0 })
const moves = computed(() => plural(result.value.moves, 'coup', 'coups'))
const winTime = computed(() => currentRun.value && forecastWin(challenge, currentRun.value))
/** Every move is played, and only simulated time separates the player from the win. */
const isWinning = computed(
  () =>
    result.value.status === 'playing' && !!winTime.value && result.value.moves === movesOf(currentRun.value!).length,
)

const wonIds = useWonChallenges()
const awaitedWins = useAwaitedWins()
/** A win that came whole with a link is someone else's, unless this visitor was waiting for it. */
function isOwnWin(wonAt = -1): boolean {
  const shared = lab.sharedLog.value
  if (!shared || awaitedWins.value[challenge.scenario.id] === wonAt) return true
  return currentRun.value!.log.some(({ id, at }) => at <= wonAt && !shared.some(each => each.id === id))
}
watchEffect(() => {
  const { id } = challenge.scenario
  // While another challenge loads, the run is still the previous one's.
  if (currentRun.value?.scenario.id !== id || wonIds.value.includes(id)) return
  const { status, wonAt } = result.value
  if (status === 'won' && isOwnWin(wonAt)) {
    wonIds.value = [...wonIds.value, id]
    delete awaitedWins.value[id]
  } else if (winTime.value && isOwnWin(winTime.value)) {
    awaitedWins.value[id] = winTime.value
  }
})

const winText = computed(() =>
  wonIds.value.includes(challenge.scenario.id)
    ? `Gagné en ${moves.value}\u202F!`
    : `Ce lien rejoue une victoire en ${moves.value}.`,
)

/** Until its run is live, the lab ignores a request to open a panel. */
const isShown = computed(() => currentRun.value !== null && lab.live.value)
watch(isShown, shown => shown && challenge.panel && lab.setViewOptions({ panel: challenge.panel }), { immediate: true })

// The winning state may be brief, so the picture stops on it. A paused run stays where the visitor has put it.
watch(
  () => result.value.wonAt,
  wonAt => wonAt !== undefined && lab.playing.value && lab.seek(wonAt),
)
// The election that follows a vain last move would look like a win, so the picture skips it.
watch(
  () => result.value.recoveredAt,
  recoveredAt => recoveredAt !== undefined && recoveredAt > playhead.value && lab.seek(recoveredAt),
)
// On a phone the last move may be played below the card.
const card = useTemplateRef('card')
watch([() => result.value.status, isWinning], () => card.value?.scrollIntoView?.({ block: 'nearest' }), {
  flush: 'post',
})

const restart = () => lab.open(startOf(challenge.scenario))
</script>

<template>
  <section class="challenge" :class="isWinning ? 'winning' : result.status" aria-label="Défi">
    <div ref="card" class="challenge-card">
      <p role="status">
        <template v-if="result.status === 'won'"
          ><strong>{{ winText }}</strong> <span>{{ challenge.explanation }}</span></template
        >
        <template v-else-if="result.status === 'lost'"
          ><strong>Perdu.</strong> <span>{{ result.reason }}</span></template
        >
        <strong v-else-if="isWinning">{{ challenge.progressText ?? 'C’est le bon coup.' }}</strong>
        <template v-else
          ><strong>Défi {{ index + 1 }}/{{ challenges.length }}.</strong> <span>{{ challenge.goal }}</span> {{ ' '
          }}<em>{{ result.reason }}</em></template
        >
      </p>
      <div class="lab-buttons">
        <template v-if="result.status === 'won'">
          <a class="primary" :href="hrefOfLab(nextChallengeId)">{{
            nextChallengeId ? 'Défi suivant' : 'Retour au labo'
          }}</a>
          <a v-if="hasSlide" :href="hrefOf(`/${challenge.slide}?replay=1`)">Explication</a>
        </template>
        <template v-else-if="isWinning">
          <span role="timer">Gagné dans {{ briefText(Math.max(winTime! - playhead, 100_000)) }}</span>
          <button type="button" class="primary" @click="lab.seek(winTime!)">Avancer</button>
        </template>
        <template v-else>
          <span class="moves">{{ moves }}</span>
          <button type="button" :aria-expanded="showsHint" @click="showsHint = !showsHint">Indice</button>
          <button
            v-if="result.status === 'playing' && result.moves > 0 && !challenge.placement"
            type="button"
            @click="lab.seek(playhead + challenge.effectDelay)"
          >
            Attendre {{ tickText(challenge.effectDelay) }}
          </button>
        </template>
        <button v-if="result.moves > 0" type="button" :class="{ primary: result.status === 'lost' }" @click="restart">
          Recommencer
        </button>
        <a v-else-if="nextChallengeId" :href="hrefOfLab(nextChallengeId)">Passer</a>
      </div>
      <p v-if="showsHint && result.status !== 'won'" class="hint">{{ challenge.hint }}</p>
    </div>
    <ChallengeActions
      v-if="challenge.offers && result.status === 'playing' && !isWinning && renderer && lab.frame.value"
      class="challenge-moves"
      v-bind="{ renderer, view: lab.frame.value.view, offers: challenge.offers }"
      @act="lab.act($event)"
    />
    <MemberPlacement
      v-if="challenge.placement"
      class="challenge-moves"
      :scenario="lab.source.value.scenario"
      @place="lab.open({ ...lab.source.value, scenario: $event })"
    />
  </section>
</template>

<style scoped>
/* `challenge.css` places the scene between the card and the moves. */
.challenge {
  display: contents;
}
.challenge-card {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 16px;
  padding: 6px 14px;
  border: 2px solid var(--accent);
  border-radius: 10px;
  background: var(--accent-tint);
}
p {
  flex: 1 1 300px;
  font-size: 19px;
  line-height: 1.25;
}
em {
  color: var(--bad-text);
  font-style: normal;
  font-weight: 600;
}
.hint {
  flex-basis: 100%;
}
[role='timer'] {
  font-weight: 700;
  font-variant-numeric: tabular-nums;
}
:is(.winning, .won) > .challenge-card {
  border-color: var(--good);
  background: var(--good-tint);
}
.lost > .challenge-card {
  border-color: var(--bad-text);
  background: var(--bad-tint);
}
@media (--narrow), (--phone-height) {
  .challenge-card {
    gap: 4px 8px;
    padding: 4px 8px;
  }
  p {
    font-size: 16px;
  }
  .challenge :deep(.lab-buttons > *) {
    font-size: 15px;
  }
}
</style>
