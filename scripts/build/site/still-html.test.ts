import { expect, it } from 'vitest'
import { stillHtml } from './still-html.ts'

it.each([
  ['<button tabindex="0" type="button">a</button>', '<button type="button" disabled>a</button>'],
  ['<g role="button" aria-label="a > b" aria-haspopup="menu">', '<g role="img" aria-label="a > b">'],
  ['<div class="slidev-page slidev-page-3 fade-enter-from" data-slidev-no="3">', '<div class="slidev-page">'],
  ['<script src="/a.js"></script>', '<script type="text/plain"></script>'],
  ['<iframe src="/a"></iframe><video autoplay="">', '<iframe></iframe><video>'],
  ['<img src="/a.png" onload="a()">', '<img src="/a.png">'],
  ['<p>a<!--v-if--> tabindex="0" $&amp;</p>', '<p>a tabindex="0" $&amp;</p>'],
])('turns %s into %s', (running, still) => expect(stillHtml(running)).toBe(still))
