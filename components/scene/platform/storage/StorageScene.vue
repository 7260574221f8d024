<script setup lang="ts">
/** Draws stretched storage on its own: what each side knows, the votes that it gathers, and whether it may write. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitLabelledIcon from '../../kit/KitLabelledIcon.vue'
import KitSiteMap from '../../kit/KitSiteMap.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, interiorOf, sceneLayout, type Point } from '../../kit/layout.ts'
import type { SceneProps } from '../../kit/props.ts'
import { isMap, mapLayout } from '../../map/layout.ts'
import { createMenuOpener } from '../../pressable.ts'
import SceneSvg from '../../SceneSvg.vue'
import { stableComputed } from '../../stable.ts'
import { linkBetween, withLinksAt } from '../links.ts'
import type { Target } from '../menu-items.ts'
import { answerText, storageResultOf, storageSidesOf, votesLinesOf, witnessAnswerOf } from '../storage-sides.ts'
import StorageTraffic from './StorageTraffic.vue'
import VoteMessage from '../VoteMessage.vue'
import { isWitnessVoteAwaited, witnessMessageOf } from '../witness-vote.ts'

const { view, at, focus, portrait = false, narrow } = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const APPEARANCES = {
  writes: { text: 'écrit', tone: 'good' },
  paused: { text: 'attend', tone: 'warning' },
  resyncing: { text: 'se resynchronise', tone: 'warning' },
  stale: { text: 'copie périmée', tone: 'bad' },
  stopped: { text: 'n’écrit plus', tone: 'bad' },
} as const

/** From the centre of a site's interior. On the map, the disks are level with their link, under the votes. */
const PHONE_ROWS = { question: -146, disk: -58, state: 42, tally: 102, witness: -42, name: 39, answer: 84 }
const MAP_ROWS = { tally: -142, disk: -11, state: 88, question: 150, witness: -18, name: 48 }

const isVoteAwaited = computed(() => isWitnessVoteAwaited(view, at))
/** In playback, the sides are seen to call each other in vain before they stop. */
const isUndecided = computed(() => isVoteAwaited.value || (!focus && view.stretchedStorage!.isPaused))
const sides = computed(() =>
  storageSidesOf(view).map(side =>
    isUndecided.value && side.isAlone ? { ...side, voters: [side.name], state: 'paused' as const } : side,
  ),
)
const witness = computed(() => view.sites.find(site => site.witness))
const layout = stableComputed(() => {
  const names = view.sites.map(({ name }) => name)
  const isWitness = (site: string) => site === witness.value?.name
  if (!portrait && !narrow) return mapLayout(names.toSorted((a, b) => Number(isWitness(a)) - Number(isWitness(b))))
  // The footer is room for the label of a cut link.
  const footer = portrait ? 0 : 8
  const scene = sceneLayout(names, { portrait, narrow, footer, heightOf: site => (isWitness(site) ? 210 : 340) })
  return portrait ? scene : withLinksAt(scene, centreOf(interiorOf(scene.sites[names[0]])).y + PHONE_ROWS.disk)
})
const rows = computed(() => (isMap(layout.value) ? MAP_ROWS : PHONE_ROWS))
const openMenu = createMenuOpener<Target>(emit, layout)
const centreOfSite = (site: string) => centreOf(interiorOf(layout.value.sites[site]))
const sitesWithLostDisks = computed(() =>
  view.sites.filter(
    ({ name }) => view.stretchedStorage!.sites.includes(name) && !sides.value.some(side => side.name === name),
  ),
)
const answer = computed(() => (isVoteAwaited.value ? null : witnessAnswerOf(view)))
const result = stableComputed(() => storageResultOf(view, sides.value, answer.value))
/** The vote stays in view, along the link that it took. */
const voteArrow = stableComputed(() => {
  if (!isMap(layout.value) || answer.value?.isRefusal !== false) return []
  return voteRoute(witness.value!.name, answer.value.site, -44)
})
const vote = computed(() => witnessMessageOf(view, at, voteRoute))

/** On the map, from the witness to a side's tally. `margin` adds to the gaps that a vote needs at both ends. */
function voteRoute(from: string, to: string, margin = 0): Point[] {
  const { points, middle } = linkBetween(layout.value, from, to)!
  if (portrait) return [...points]
  const [start, end] = [from, to].map(centreOfSite)
  const [startGap, endGap] = (narrow ? [40, 40] : [100, 144]).map(gap => (gap + margin) * Math.sign(end.x - start.x))
  return [start.x + startGap, end.x - endGap].map(x => ({ x, y: middle.y }))
}
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Le stockage étiré et son témoin">
    <KitSiteMap v-bind="{ layout, focus, interactive }" :sites="view.sites" :links="view.links" @open="openMenu" />
    <g
      v-for="{ name, peer, isAlone, voters, state } in sides"
      :key="name"
      :transform="`translate(${centreOfSite(name).x} ${centreOfSite(name).y})`"
      aria-hidden="true"
      pointer-events="none"
    >
      <KitChip
        v-if="isAlone && !answer"
        :text="`${peer} ${narrow ? '' : 'est '}mort ? Ou le lien ?`"
        :y="rows.question"
        :size="narrow ? 24 : 28"
        tone="ink"
        hollow
        round
      />
      <KitLabelledIcon icon="hard-drive" :y="rows.disk" :size="110" :tone="APPEARANCES[state].tone" />
      <KitText text="stockage" :y="rows.disk + 48" :size="26" />
      <KitText v-bind="APPEARANCES[state]" :y="rows.state" :size="44" :width="layout.sites[name].width - 32" />
      <g class="tally">
        <KitText
          v-for="(line, i) in votesLinesOf(voters)"
          :key="i"
          v-bind="line"
          :y="rows.tally + 38 * i"
          :width="Math.min(280, layout.sites[name].width - 32)"
        />
      </g>
    </g>
    <KitLabelledIcon
      v-for="{ name, lost } in sitesWithLostDisks"
      :key="name"
      v-bind="{ x: centreOfSite(name).x, y: centreOfSite(name).y + rows.disk, size: 110 }"
      :class="['lost-disk', { 'on-dark': lost }]"
      icon="hard-drive"
      label="stockage"
      lost
      aria-hidden="true"
      pointer-events="none"
    />
    <g
      v-if="witness"
      :class="{ 'on-dark': witness.lost }"
      :transform="`translate(${centreOfSite(witness.name).x} ${centreOfSite(witness.name).y})`"
      aria-hidden="true"
      pointer-events="none"
    >
      <KitLabelledIcon
        icon="scales"
        :y="rows.witness"
        :size="isMap(layout) ? 84 : 100"
        :lost="witness.lost"
        :tone="answer ? 'vote' : 'ink'"
      />
      <KitText text="témoin" :y="rows.name" />
      <KitChip
        v-if="answer && !isMap(layout)"
        :text="answerText(answer)"
        :y="PHONE_ROWS.answer"
        :tone="answer.isRefusal ? 'bad' : 'gold'"
        round
      />
    </g>
    <g v-if="voteArrow.length > 0" pointer-events="none"><KitArrow :points="voteArrow" tone="vote" /></g>
    <KitText
      v-if="isMap(layout)"
      class="outcome room-for-choices"
      v-bind="{ ...result, ...centreOf(layout.footer) }"
      :size="44"
      :width="layout.width"
    />
    <StorageTraffic v-bind="{ view, layout }" />
    <VoteMessage v-if="vote" v-bind="vote" />
  </SceneSvg>
</template>
