<script setup lang="ts">
/**
 * A two-question decision tree, with « oui » always on the left. It fills a slide, or covers the scene when it is
 * placed inside `<Run>`.
 */
import { computed } from 'vue'
import { inBothOrientations } from '../../core/drawing/orientation.ts'
import PictureDrawing from './PictureDrawing.vue'
import { box, icon, text } from '../../core/drawing/shapes.ts'

const { questions, ends, path, alt } = defineProps<{
  questions: readonly [first: string, second: string]
  /** Outcomes for: yes to the first question, no to the second, yes to the second. */
  ends: readonly [yes: string, no: string, yes: string]
  /** Answers to highlight, starting with the first question. */
  path: readonly ('oui' | 'non')[]
  alt: string
}>()

// `choose(a, b)` is `a` on a slide and `b` on an upright phone. An arrow's `way` is [x1, y1, x2, y2].
const picture = computed(() =>
  inBothOrientations(choose => {
    const answers = path.join()
    return {
      alt,
      size: choose([1168, 500], [600, 810]),
      things: [
        box('bar', questions[0], [choose(130, 30), 10, 540, 84], { size: 36 }),
        box('bar', questions[1], [...choose([520, 170], [30, 420]), 540, 84], { size: 36 }),
        icon('check-circle', 170, 226, 100, { tone: 'good', highlight: path[0] === 'oui' }),
        text(ends[0], 170, 326, 340, { size: 34, tone: 'good' }),
        icon('eraser', ...choose([950, 378], [450, 646]), 88, { tone: 'warning', highlight: answers === 'non,non' }),
        text(ends[1], ...choose([940, 468, 450], [450, 752, 290]), { size: 34, tone: 'warning' }),
        icon('warning', ...choose([560, 378], [150, 646]), 88, { tone: 'bad', highlight: answers === 'non,oui' }),
        text(ends[2], ...choose([540, 468, 320], [150, 752, 290]), { size: 34, tone: 'bad' }),
      ],
      arrows: [
        {
          way: choose([290, 106, 232, 158], [170, 106, 170, 158]),
          label: 'oui',
          labelAt: choose([214, 122], [120, 128]),
        },
        {
          way: choose([570, 106, 630, 158], [450, 106, 450, 406]),
          label: 'non',
          labelAt: choose([654, 122], [500, 128]),
        },
        {
          way: choose([680, 266, 626, 318], [150, 516, 150, 574]),
          label: 'oui',
          labelAt: choose([600, 282], [100, 540]),
        },
        {
          way: choose([850, 266, 900, 318], [450, 516, 450, 574]),
          label: 'non',
          labelAt: choose([930, 282], [500, 540]),
        },
      ],
    }
  }),
)
</script>

<template>
  <PictureDrawing class="tree" :picture="picture" />
</template>

<style scoped>
/* Leaves the caption and the strip uncovered. */
.run .tree {
  position: absolute;
  left: 0;
  top: var(--caption-room, 40px);
  width: 100%;
  height: calc(100% - 54px - var(--caption-room, 40px));
  background: var(--paper);
  box-shadow: 0 0 0 5px var(--paper);
}
</style>
