<script setup lang="ts">
/**
 * Draws an illustration as it is after `click` slide clicks. Its coordinates are scaled to the canvas that all drawings
 * share, so text has one size everywhere. On an upright phone it draws the illustration's portrait version.
 * The slide's `captions` replace its own.
 */
import { computed } from 'vue'
import { usePortrait } from '../../composables/replay-state.ts'
import { useSlideContext } from '../../composables/slidev.ts'
import KitArrow from '../scene/kit/KitArrow.vue'
import KitSite from '../scene/kit/KitSite.vue'
import KitText from '../scene/kit/KitText.vue'
import { CANVAS, inset, ROOF_OVERHANG, type Point } from '../scene/kit/layout.ts'
import { captionAt } from './captions.ts'
import { frameAt, type Bounds, type Picture } from '../../core/drawing/picture.ts'
import PictureShape from './PictureShape.vue'

const { picture, click = 0 } = defineProps<{ picture: Picture; click?: number }>()

/**
 * The caption is an image of its own, so that it stays in place when the drawing is scaled down. The `gap` under it
 * belongs to the drawing, whose top line of text may reach into it.
 */
const CAPTION = { height: 48, gap: 6, text: { y: 23, size: 34 } }
const PORTRAIT_CAPTION = { height: 70, gap: 4, text: { y: 35, size: 28, lines: 2 } }

const { $frontmatter } = useSlideContext()
const ownCaptions = computed(() => [picture, ...(picture.steps ?? [])].map(({ caption }) => caption))
const caption = computed(() => captionAt(click, ownCaptions.value, $frontmatter))
const hasCaption = computed(() => captionAt(Infinity, ownCaptions.value, $frontmatter) !== '')

const isPortrait = usePortrait()
const portrait = computed(() => (isPortrait.value ? picture.portrait : undefined))
const width = computed(() => portrait.value?.size[0] ?? CANVAS.width)
const scale = computed(() => (portrait.value ? 1 : CANVAS.width / picture.size[0]))
const captionPlace = computed(() => (portrait.value ? PORTRAIT_CAPTION : CAPTION))
const viewBox = computed(() => {
  const { height: captionHeight, gap } = captionPlace.value
  const fullHeight = (portrait.value ?? picture).size[1] * scale.value
  // The size of a picture includes its own caption.
  const height = fullHeight - (ownCaptions.value.some(Boolean) ? captionHeight + gap : 0)
  const above = hasCaption.value ? gap : 0
  return `0 ${-above} ${width.value} ${above + height}`
})
const pointOf = (x: number, y: number) => ({ x: x * scale.value, y: y * scale.value })
const boxOf = ([x, y, w, h]: Bounds) => ({ ...pointOf(x, y), width: w * scale.value, height: h * scale.value })

/** A drawing that shows a site twice labels each copy « Site A », and those take the site's name too. */
function headingOf(id: string, label?: string): { name: string; title?: string } {
  const letter = /^Site\s([ABC])$/.exec(label ?? '')?.[1]
  return letter ? { name: letter } : { name: id, title: label }
}

const frame = computed(() => frameAt(portrait.value ?? picture, click))
const zones = computed(() => frame.value.zones.map(zone => ({ ...zone, box: boxOf(zone.at) })))
const darkBoxes = computed(() => zones.value.filter(({ lost }) => lost).map(({ box }) => inset(box, ROOF_OVERHANG, 0)))
const isOnDark = ({ x, y }: Point) =>
  darkBoxes.value.some(box => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height)
const arrows = computed(() =>
  frame.value.arrows.map(({ way: [x1, y1, x2, y2], via = [], label, labelAt, tone }) => ({
    points: [pointOf(x1, y1), ...via.map(bend => pointOf(...bend)), pointOf(x2, y2)],
    labelPoint: labelAt ? pointOf(...labelAt) : pointOf((x1 + x2) / 2, (y1 + y2) / 2 - 30),
    label,
    tone,
  })),
)
</script>

<template>
  <div class="picture-drawing" role="img" :aria-label="picture.alt">
    <svg
      v-if="hasCaption"
      class="caption"
      :class="{ wide: !portrait }"
      :viewBox="`0 0 ${width} ${captionPlace.height}`"
      preserveAspectRatio="xMinYMid"
    >
      <KitText v-if="caption" :text="caption" v-bind="captionPlace.text" :width="width" anchor="start" regular />
    </svg>
    <!-- Firefox exposes the labels inside an image. -->
    <svg class="shapes" :viewBox="viewBox" aria-hidden="true">
      <g v-for="{ id, box, label, tone, lost } in zones" :key="id" class="zone">
        <template v-if="tone === 'plain'">
          <rect v-bind="box" rx="16" fill="var(--neutral-tint)" />
          <KitText
            v-if="label"
            :text="label"
            :x="box.x + box.width / 2"
            :y="box.y + 36"
            :size="32"
            :width="box.width"
          />
        </template>
        <KitSite v-else v-bind="headingOf(id, label)" :index="'abc'.indexOf(tone)" :box="box" :lost="lost" />
      </g>
      <PictureShape
        v-for="(shape, i) in frame.things"
        :key="i"
        :shape="shape"
        :box="boxOf(shape.at)"
        :canvas-width="width"
        :dark-boxes="darkBoxes"
      />
      <g v-for="({ points, label, labelPoint, tone }, i) in arrows" :key="i">
        <KitArrow :points="points" :tone="tone" />
        <KitText
          v-if="label"
          :class="{ 'on-dark': isOnDark(labelPoint) }"
          :text="label"
          v-bind="labelPoint"
          :size="26"
          :tone="tone === 'lost' ? 'ink' : tone"
        />
      </g>
    </svg>
  </div>
</template>

<style scoped>
.picture-drawing {
  display: flex;
  flex-direction: column;
  width: 100%;
  min-height: 0;
}
.caption,
.shapes {
  width: 100%;
  overflow: visible;
}
.caption {
  flex: none;
}
.caption.wide {
  /* Margins make a slide wider. Past this height, the caption would be as large as the title. */
  max-height: calc(46px / var(--body-scale, 1));
}
.shapes {
  flex: auto;
  min-height: 0;
}
</style>
