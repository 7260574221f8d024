<script setup lang="ts">
/** A site: a building with its name on the roof, dark when lost. Slot content uses scene coordinates. */
import { computed } from 'vue'
import KitButton from './KitButton.vue'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import { inset, ROOF_TOP, ROOF_OVERHANG, ROOF_HEIGHT, splitTop, type Box } from './layout.ts'
import { useIsOnPaper } from './paper.ts'
import { fitHeading, headingParts, isNameCramped, LOST_STATUS } from './site-heading.ts'
import { hasLongSiteName, siteName } from '../../../composables/site-names.ts'
import { fillOf, siteTone, tintOf } from '../../../core/drawing/tones.ts'

const { name, index, box, lost, title, status } = defineProps<{
  name: string
  /** Selects the colour: 0 for A, 1 for B, 2 for the third zone. */
  index: number
  box: Box
  lost?: boolean
  /** Lost with its disks, rather than switched off. */
  destroyed?: boolean
  /** Replaces « Site A ». */
  title?: string
  /** Follows the title. Defaults to « éteint » on a lost site. */
  status?: string
  highlight?: boolean
  interactive?: boolean
}>()
const emit = defineEmits<{ open: [] }>()

/** On a narrower roof, the icon of a lost site would leave no room for its name. */
const MIN_WIDTH_WITH_ICON = 150

const roof = computed(() => ({ ...box, y: box.y + ROOF_TOP, height: ROOF_HEIGHT }))
const walls = computed(() => inset(splitTop(box, ROOF_TOP + 8)[1], ROOF_OVERHANG, 0))
const roofFill = computed(() => (lost ? 'var(--lost-roof)' : fillOf(siteTone(index))))
const isOnPaper = useIsOnPaper()
const heading = computed(() => ({
  site: name,
  // In the booklet, only some roofs would have room for a long name. Its first page names every town.
  name: isOnPaper && hasLongSiteName() ? '' : siteName(name),
  title,
  status: status ?? (lost ? LOST_STATUS : ''),
}))
const hasIcon = computed(
  () => lost && box.width >= MIN_WIDTH_WITH_ICON && !isNameCramped(heading.value, box.width - 40, box.width - 80),
)
const headingWidth = computed(() => box.width - (hasIcon.value ? 80 : 40))
</script>

<template>
  <g class="site" :class="{ off: lost }" :data-name="name">
    <rect
      v-bind="walls"
      rx="8"
      :fill="lost ? 'var(--lost)' : tintOf(index)"
      :stroke="lost ? 'var(--lost-edge)' : 'none'"
      stroke-width="2"
      stroke-dasharray="10 8"
    />
    <rect v-if="highlight" v-bind="roof" rx="8" fill="none" stroke="var(--gold)" stroke-width="16" />
    <KitButton
      class="site-name"
      :box="roof"
      :label="headingParts(heading).join(' : ')"
      :interactive="interactive"
      @open="emit('open')"
    >
      <rect v-bind="roof" rx="8" :fill="roofFill" />
      <KitText
        v-bind="fitHeading(heading, headingWidth)"
        :x="box.x + 24"
        :y="roof.y + ROOF_HEIGHT / 2"
        :width="headingWidth"
        anchor="start"
        tone="white"
      />
      <KitIcon
        v-if="hasIcon"
        :name="destroyed ? 'fire' : 'lightning-slash'"
        :x="box.x + box.width - 32"
        :y="roof.y + ROOF_HEIGHT / 2"
        :size="34"
        tone="white"
      />
    </KitButton>
    <g :class="{ 'on-dark': lost }"><slot /></g>
  </g>
</template>
