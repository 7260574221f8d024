<script setup lang="ts">
/** The votes, copies or pods of an application and of what it depends on, by site, with what is left of each. */
import type { MemberGroup, MembersView } from '../../sim/ui/audit.ts'
import { ICON_GRID, iconPath } from '../scene/kit/icons.ts'
import { leftToRight, siteColour } from './site-order.ts'
import AuditVerdict from './AuditVerdict.vue'

const { view } = defineProps<{ view: MembersView }>()

const MAX_DRAWN_PER_SITE = 12
const NOUNS = { votes: ['voix', 'voix'], copies: ['copie', 'copies'], pods: ['pod', 'pods'] }
/** As in the scenes: a voter is a circle, a pod a hexagon. */
const SHAPES = {
  votes: 'M20 3a17 17 0 1 0 0 34a17 17 0 1 0 0-34z',
  copies: 'M4 9a16 6 0 0 1 32 0v22a16 6 0 0 1-32 0z',
  pods: 'M20 2l16 9v18l-16 9l-16-9v-18z',
}

const membersOn = ({ members }: MemberGroup, site: string) => members.filter(member => member.site === site)

function countText({ members, kind, total, needed }: MemberGroup): string {
  const left = members.filter(member => member.site !== view.lostSite).length
  return `${left} ${NOUNS[kind][Number(left > 1)]} sur ${total}${needed ? `, il en faut ${needed}` : ''}`
}
</script>

<template>
  <div class="members" :style="{ '--columns': Math.min(view.sites.length, 4) }">
    <section v-for="(group, i) in view.groups" :key="i">
      <p class="audit-row">
        <span
          ><strong>{{ group.application }}</strong
          ><span> : {{ countText(group) }}</span></span
        >
        <AuditVerdict v-if="view.lostSite && group.verdict" :line="group.verdict" />
      </p>
      <div class="sites">
        <div
          v-for="(site, position) in leftToRight(view.sites)"
          :key="site"
          class="site"
          :class="{ lost: site === view.lostSite }"
          :style="{ '--colour': siteColour(position, view.sites.length) }"
        >
          <strong>{{ site }}{{ site === view.lostSite ? ', perdu' : '' }}</strong>
          <div>
            <svg
              v-for="member in membersOn(group, site).slice(0, MAX_DRAWN_PER_SITE)"
              :key="member.name"
              viewBox="0 0 40 40"
              role="img"
            >
              <title>{{ member.name }}{{ member.isPrimary ? ', primaire' : '' }}</title>
              <path class="shape" :d="SHAPES[group.kind]" />
              <path
                v-if="member.isPrimary"
                :d="iconPath('crown')"
                :transform="`translate(9 9) scale(${22 / ICON_GRID})`"
              />
            </svg>
            <span v-if="membersOn(group, site).length > MAX_DRAWN_PER_SITE"
              >+{{ membersOn(group, site).length - MAX_DRAWN_PER_SITE }}</span
            >
          </div>
        </div>
      </div>
    </section>
  </div>
</template>

<style scoped>
.members {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 14px;
  max-width: 900px;
  font-size: 1.1em;
}
.sites {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  gap: 8px;
  margin-top: 4px;
}
.site {
  overflow: hidden;
  border: 2px solid var(--colour);
  border-radius: 8px;
}
.site strong {
  display: block;
  padding: 2px 4px;
  background: var(--colour);
  color: var(--white);
  text-align: center;
}
.site div {
  display: flex;
  flex-wrap: wrap;
  gap: 4px;
  align-items: center;
  justify-content: center;
  min-height: 56px;
  padding: 6px 4px;
}
svg {
  width: 40px;
  fill: var(--white);
}
.shape {
  fill: var(--colour);
}
.lost {
  border: 2px dashed var(--ink);
}
.lost strong,
.lost div {
  background: var(--ink-fill);
  color: var(--white);
}
.lost .shape {
  fill: none;
  stroke: var(--white);
  stroke-dasharray: 4 3;
  stroke-width: 2;
}
</style>
