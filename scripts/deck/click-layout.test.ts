import { expect, it } from 'vitest'
import { createDeck } from '../../tests/support/deck-files.ts'
import { needsClickCopies } from './click-layout.ts'

it.each([
  ['````md magic-move\n```sh\nls\n```\n````', true],
  ['<v-switch><template #1><Picture name="a" /></template></v-switch>', true],
  ['<p v-show="$clicks > 1">Un</p>', true],
  ["<p v-if='$clicks > 0'>Un</p>", true],
  ['<p v-if="$clicks">Un <ph-check /> <carbon:add /> <PhCheck /> <svg-spinners-clock /></p>', true],
  ['<Toc v-if="$clicks" /><CodeGroup /><svg><linearGradient id="a" /></svg>', true],
  ['`<v-switch>` et `v-if="$clicks"`', false],
  ['<ma-demo v-if="$clicks" />', false],
  ['<Youtube v-if="$clicks" id="a" />', false],
  ['<component :is="demo" v-if="$clicks" />', false],
  ['<v-clicks>\n\n- un\n\n</v-clicks>', false],
  ['<p :class="{ red: $clicks > 1 }">Un</p>', false],
  ['<audio v-if="$clicks === 1" src="/ding.mp3" autoplay />', false],
  ['<MaDemo v-if="$clicks > 0" />', false],
  ['<script setup>\nstart()\n</script>\n\n<p v-if="$clicks">Un</p>', false],
])('whether %j is measured at every click is %s', (content, expected) => {
  expect(needsClickCopies(content)).toBe(expected)
})

it('tells a speaker’s component from an icon that has its prefix', () => {
  const root = createDeck({
    'node_modules/@iconify-json/carbon/package.json': '{}',
    'components/CarbonFootprint.vue': '<template />',
  })
  expect(needsClickCopies('<carbon-add v-if="$clicks" />', root)).toBe(true)
  expect(needsClickCopies('<carbon-footprint v-if="$clicks" />', root)).toBe(false)
})
