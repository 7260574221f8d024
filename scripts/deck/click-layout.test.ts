import { expect, it } from 'vitest'
import { needsClickCopies } from './click-layout.ts'

it.each([
  ['````md magic-move\n```sh\nls\n```\n````', true],
  ['<v-switch><template #1><Picture name="a" /></template></v-switch>', true],
  ['<p v-show="$clicks > 1">Un</p>', true],
  ['<v-clicks>\n\n- un\n\n</v-clicks>', false],
  ['<p :class="{ red: $clicks > 1 }">Un</p>', false],
  ['<audio v-if="$clicks === 1" src="/ding.mp3" autoplay />', false],
  ['<MaDemo v-if="$clicks > 0" />', false],
  ['<script setup>\nstart()\n</script>\n\n<p v-if="$clicks">Un</p>', false],
])('whether %j is measured at every click is %s', (content, expected) => {
  expect(needsClickCopies(content)).toBe(expected)
})
