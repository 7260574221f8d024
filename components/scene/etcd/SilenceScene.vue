<script setup lang="ts">
/**
 * Draws two etcd runs, one above the other, and frames the site of `member`, which is alone on the second site. With
 * `dark`, only that site is drawn. The caption says that the runs look alike from there only if they do.
 */
import { computed } from 'vue'
import type { EtcdView, MemberView } from '../../../sim/ui/etcd.ts'
import KitHighlight from '../kit/KitHighlight.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitRaftFlows from '../kit/KitRaftFlows.vue'
import KitSite from '../kit/KitSite.vue'
import KitText from '../kit/KitText.vue'
import KitVoter from '../kit/KitVoter.vue'
import { centreOf, grid, interiorOf, ROOF_OVERHANG, type Box } from '../kit/layout.ts'
import { HEART_SIZE } from '../kit/raft-flows.ts'
import SceneSvg from '../SceneSvg.vue'
import { isCut } from '../topology/labels.ts'
import { isSiteLost } from './labels.ts'
import LoneMember from './LoneMember.vue'
import { flowOf, steadyMessagesOf } from './steady-flows.ts'

const { views, member, dark, narrow } = defineProps<{
  views: readonly EtcdView[]
  member: string
  dark: boolean
  narrow: boolean
  label: string
  /** Screen readers say the caption when it changes. */
  announced?: boolean
}>()

const WIDE = { width: 1168, height: 510, farWidth: 540, nearWidth: 430, rowHeight: 235, cutSize: 84, lines: 1 }
const NARROW = { width: 680, height: 640, farWidth: 322, nearWidth: 256, rowHeight: 300, cutSize: 62, lines: 2 }
/** Between the framed sites and their frame. */
const MARGIN = 18
const ROW_GAP = 8

const canvas = computed(() => (narrow ? NARROW : WIDE))
const nearBox = (y: number, height: number): Box => {
  const { width, nearWidth } = canvas.value
  return { x: width - nearWidth - MARGIN, y, width: nearWidth, height }
}
const memberOf = (view: EtcdView) => view.members.find(({ name }) => name === member)!
const isLeader = ({ status, role }: MemberView) => status === 'up' && role === 'leader'

const cutX = computed(() => (canvas.value.farWidth + nearBox(0, 0).x - MARGIN) / 2)

const rows = computed(() =>
  views.map((view, i) => {
    const { farWidth, rowHeight } = canvas.value
    const near = nearBox(MARGIN - 4 + i * (rowHeight + ROW_GAP), rowHeight)
    const far = { ...near, x: 0, width: farWidth }
    const farMembers = view.members.filter(({ name }) => name !== member)
    const cells = grid(interiorOf(far), farMembers.length)
    const { y } = centreOf(interiorOf(far))
    return {
      near,
      far,
      isLost: isSiteLost(view.members, view.sites[0]),
      isWriting: view.served.can && farMembers.some(isLeader),
      voters: farMembers.map((each, n) => ({
        name: each.name,
        x: centreOf(cells[n]).x,
        // Lower than the centre, under the room for a crown.
        y: y + (farMembers.some(isLeader) ? 22 : 0),
        r: Math.min(48, cells[n].width * 0.4),
        leader: isLeader(each),
        lost: each.status === 'down',
      })),
      link: `M${far.width - ROOF_OVERHANG} ${y}H${near.x + ROOF_OVERHANG}`,
      cut: view.links.some(isCut) && { x: cutX.value, y },
    }
  }),
)
/** Those that stay within the far site, for each row. */
const heartbeats = computed(() =>
  rows.value.map(({ voters }, i) =>
    steadyMessagesOf(views[i]).flatMap(message => {
      const [from, to] = [message.from, message.to].map(name => voters.find(voter => voter.name === name))
      if (!from || !to || message.fate !== 'delivered') return []
      const step = Math.sign(to.x - from.x) * from.r
      const [low, high] = [from.y - from.r, from.y - from.r - HEART_SIZE / 2]
      const trail = [
        { x: from.x + step, y: low },
        { x: from.x + 1.4 * step, y: high },
        { x: to.x - 1.4 * step, y: high },
        { x: to.x - step, y: low },
      ]
      return { message, trail, flow: flowOf(message, trail) }
    }),
  ),
)
const frame = computed(() => {
  const { x, y, width, height } = rows.value.at(-1)!.near
  return { x: x - MARGIN + 4, y: 2, width: width + 2 * (MARGIN - 4), height: y + height + MARGIN - 4 }
})
const caption = computed(() => {
  if (dark) return 'Un site éteint, ou un câble coupé\u202F?'
  const isSame = new Set(views.map(view => JSON.stringify(memberOf(view)))).size === 1
  return `Vu de ${views[0].sites[1]}\u00A0: ${isSame ? 'aucune' : 'une'} différence`
})

const alone = computed(() => {
  const box = nearBox(canvas.value.height * 0.12, canvas.value.height * 0.68)
  return { box, y: centreOf(interiorOf(box)).y }
})
</script>

<template>
  <div class="still-row silence" :class="{ dark, narrow }">
    <SceneSvg v-if="dark" :layout="canvas" :portrait="false" :label="label">
      <KitText text="?" :x="canvas.farWidth / 2" :y="alone.y" :size="280" tone="lost" />
      <path
        :d="`M${alone.box.x + ROOF_OVERHANG} ${alone.y}H${canvas.farWidth - 40}`"
        stroke="var(--lost-ink)"
        stroke-width="8"
        stroke-dasharray="5 15"
      />
      <LoneMember
        :view="views[0]"
        :call-end-x="canvas.farWidth - 120"
        :member="memberOf(views[0])"
        :box="alone.box"
        :radius="68"
        :lines="canvas.lines"
      />
    </SceneSvg>
    <SceneSvg v-else :layout="canvas" :portrait="false" :label="label">
      <KitHighlight :box="frame" />
      <g v-for="(row, i) in rows" :key="i" class="truth">
        <!-- A cut link keeps its colour, since its end is inside the frame. -->
        <path :d="row.link" stroke="var(--link)" stroke-width="8" />
        <g v-if="row.cut" class="cut">
          <circle :cx="row.cut.x" :cy="row.cut.y" :r="canvas.cutSize * 0.4" fill="var(--paper)" />
          <KitIcon name="x-circle" v-bind="row.cut" :size="canvas.cutSize" tone="bad" />
        </g>
        <KitSite
          :name="views[i].sites[0]"
          :index="0"
          :box="row.far"
          :lost="row.isLost"
          :status="row.isWriting ? 'écrit toujours' : undefined"
        >
          <KitVoter v-for="voter in row.voters" :key="voter.name" v-bind="voter" />
          <KitRaftFlows :flows="heartbeats[i]" />
        </KitSite>
        <LoneMember
          :view="views[i]"
          :call-end-x="row.cut ? cutX + 0.42 * canvas.cutSize : canvas.farWidth"
          :member="memberOf(views[i])"
          :box="row.near"
          :radius="48"
          :lines="canvas.lines"
        />
      </g>
    </SceneSvg>
    <div class="run-caption">
      <p :aria-live="announced ? 'polite' : undefined">{{ caption }}</p>
    </div>
  </div>
</template>

<style scoped>
.silence {
  flex: 1;
  display: grid;
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  min-height: 0;
}
/* WebKit resolves `height: 100%` against the whole grid, caption included. */
.silence > .scene {
  align-self: stretch;
  height: auto;
  min-height: 0;
}
/* Under the frame, which it is about. */
.run-caption p {
  font-size: 26px;
  font-weight: 700;
  line-height: 38px;
  text-align: end;
}
.dark .run-caption p {
  color: var(--gold);
  font-size: 35px;
  text-align: center;
}
.silence.narrow .run-caption p {
  font-size: 18px;
  line-height: 28px;
}
</style>
