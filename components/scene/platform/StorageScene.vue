<script setup lang="ts">
/** Draws stretched storage on its own: what each side knows, the votes that it gathers, and whether it may write. */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import KitChip from '../kit/KitChip.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitTally from '../kit/KitTally.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, interiorOf, sceneLayout } from '../kit/layout.ts'
import type { SceneProps } from '../kit/props.ts'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed } from '../stable.ts'
import { linkBetween, withLinksAt } from './links.ts'
import type { Target } from './menu-items.ts'
import { storageSidesOf, witnessAnswerOf } from './storage-sides.ts'
import StorageTraffic from './StorageTraffic.vue'
import VoteMessage from './VoteMessage.vue'
import { isWitnessVoteAwaited, witnessMessageOf } from './witness-vote.ts'

const { view, at, focus, portrait = false, narrow } = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const APPEARANCES = {
  writes: { text: 'écrit', tone: 'good' },
  paused: { text: 'attend', tone: 'warning' },
  resyncing: { text: 'se resynchronise', tone: 'warning' },
  stale: { text: 'copie périmée', tone: 'bad' },
  stopped: { text: 'n’écrit plus', tone: 'bad' },
} as const

/** From the centre of a site. */
const DISK_Y = -58

const isVoteAwaited = computed(() => isWitnessVoteAwaited(view, at))
/** In playback, the sides are seen to call each other in vain before they stop. */
const isUndecided = computed(() => isVoteAwaited.value || (!focus && view.stretchedStorage!.isPaused))
const sides = computed(() =>
  storageSidesOf(view).map(side =>
    isUndecided.value && side.isAlone ? { ...side, votes: 1, state: 'paused' as const } : side,
  ),
)
const witness = computed(() => view.sites.find(site => site.witness))
const layout = stableComputed(() => {
  const scene = sceneLayout(
    view.sites.map(({ name }) => name),
    // The footer is room for the label of a cut link.
    { portrait, narrow, footer: portrait ? 0 : 8, heightOf: site => (site === witness.value?.name ? 210 : 340) },
  )
  return portrait ? scene : withLinksAt(scene, centreOf(interiorOf(scene.sites[view.sites[0].name])).y + DISK_Y)
})
const openMenu = createMenuOpener<Target>(emit, layout)
const centreOfSite = (site: string) => centreOf(interiorOf(layout.value.sites[site]))
const answer = computed(() => (isVoteAwaited.value ? null : witnessAnswerOf(view)))
const vote = computed(() =>
  witnessMessageOf(view, at, (from, to) => {
    const { points, middle } = linkBetween(layout.value, from, to)!
    if (portrait) return [...points]
    const [start, end] = [centreOfSite(from).x, centreOfSite(to).x]
    const margin = Math.sign(end - start) * (narrow ? 40 : 80)
    return [start + margin, end - margin].map(x => ({ x, y: middle.y }))
  }),
)
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Le stockage étiré et son témoin">
    <KitSiteMap v-bind="{ layout, focus, interactive }" :sites="view.sites" :links="view.links" @open="openMenu" />
    <g
      v-for="{ name, peer, isAlone, votes, state } in sides"
      :key="name"
      :transform="`translate(${centreOfSite(name).x} ${centreOfSite(name).y})`"
      aria-hidden="true"
      pointer-events="none"
    >
      <KitChip
        v-if="isAlone"
        :text="`${peer} ${narrow ? '' : 'est '}mort ? Ou le lien ?`"
        :y="-146"
        :size="narrow ? 24 : 28"
        tone="ink"
        hollow
        round
      />
      <KitLabelledIcon icon="hard-drive" :y="DISK_Y" :size="110" :tone="APPEARANCES[state].tone" />
      <KitText v-bind="APPEARANCES[state]" :y="22" :size="44" :width="layout.sites[name].width - 32" />
      <KitTally :votes="votes" :total="view.sites.length" :y="122" :width="300" />
    </g>
    <g v-if="witness" :class="{ 'on-dark': witness.lost }" aria-hidden="true" pointer-events="none">
      <KitLabelledIcon
        icon="scales"
        :x="centreOfSite(witness.name).x"
        :y="centreOfSite(witness.name).y - 42"
        :size="100"
        label="témoin"
        :lost="witness.lost"
        :highlight="answer !== null"
      >
        <KitChip
          v-if="answer"
          :text="`${answer.isRefusal ? 'refuse' : 'vote pour'} ${answer.site}`"
          :y="126"
          :tone="answer.isRefusal ? 'bad' : 'gold'"
          round
        />
      </KitLabelledIcon>
    </g>
    <StorageTraffic v-bind="{ view, layout }" />
    <VoteMessage v-if="vote" v-bind="vote" />
  </SceneSvg>
</template>
