<script setup lang="ts">
/** Draws a link between Kafka's sites. The one that crosses the band of the brokers is the arrow of the replication. */
import { computed } from 'vue'
import { linkName } from '../../../core/drawing/link-name.ts'
import type { LinkView } from '../../../sim/ui/kafka.ts'
import { spanText } from '../../../sim/ui/numbers.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitLink from '../kit/KitLink.vue'
import KitText from '../kit/KitText.vue'
import { isCut, isSaturated, isSlowed, linkLabel } from '../topology/labels.ts'
import type { Replication } from './arrows.ts'
import type { KafkaLayout } from './layout.ts'

const { link, layout, replications, detail } = defineProps<{
  link: LinkView
  layout: KafkaLayout
  replications: readonly Replication[]
  detail: boolean
  interactive: boolean
  highlight?: boolean
}>()
defineEmits<{ open: [] }>()

/** From the arrow to the middle of a text, which leaves room for the records that pass. */
const TEXT_DISTANCE = { oneLine: 32, twoLines: 46 }

const place = computed(() => layout.links[linkName(link)])
const isInBand = computed(() => place.value.middle.y > layout.band.top && place.value.middle.y < layout.band.bottom)
const arrows = computed(() =>
  replications
    .map(({ leader, follower, lag }) => ({ lag, ...layout.links[linkName({ from: leader.site, to: follower.site })] }))
    .filter(({ middle }) => isInBand.value && !isCut(link) && middle.y === place.value.middle.y),
)
const state = computed(() => {
  if (isSaturated(link)) return { text: 'lien saturé', tone: 'bad' } as const
  if (isSlowed(link)) return { text: 'lien ralenti', tone: 'warning' } as const
  return { text: 'réplication', tone: 'good' } as const
})
const below = computed(() => {
  const lag = Math.max(...arrows.value.map(arrow => arrow.lag))
  if (lag > 0) return { text: `${spanText(lag)} de retard`, tone: isSaturated(link) ? 'bad' : 'warning' } as const
  return detail && !isSaturated(link) ? ({ text: linkLabel(link), tone: 'quiet' } as const) : undefined
})
const cutText = computed(() => {
  if (!isCut(link)) return undefined
  // Between two controllers, there is only room for the cross.
  if (place.value.middle.y < layout.band.top) return ''
  return isInBand.value ? 'lien coupé' : undefined
})

function textPlace(side: 1 | -1) {
  const isWide = layout.mode === 'wide'
  const y = place.value.middle.y + side * (side < 0 || isWide ? TEXT_DISTANCE.oneLine : TEXT_DISTANCE.twoLines)
  return { ...place.value.label, y, size: isWide ? 26 : 24, lines: side < 0 ? 1 : 2 }
}
</script>

<template>
  <KitLink v-bind="{ link, place, detail, interactive, highlight }" :text="cutText" @open="$emit('open')">
    <template v-if="arrows.length > 0" #default>
      <KitArrow
        v-for="({ points }, i) in arrows"
        :key="i"
        class="copy-arrow"
        v-bind="{ points, tone: state.tone, dashed: state.tone !== 'good' }"
      />
    </template>
  </KitLink>
  <g v-if="arrows.length > 0" class="replication" pointer-events="none">
    <KitText v-bind="{ ...textPlace(-1), ...state }" />
    <KitText v-if="below" v-bind="{ ...textPlace(1), ...below }" />
  </g>
</template>
