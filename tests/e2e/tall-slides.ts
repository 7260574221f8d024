/** Slides that a speaker might write, and what shrinking must make of each. */
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../scripts/deck/deck.ts'
import { write } from '../support/deck-files.ts'
import { buildProject, copyProject } from '../support/project.ts'

const repeat = (count: number, line: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => line(i)).join('\n')
const lines = (count: number, value = 'valeur') => repeat(count, i => `cle${i}: ${value}`)
const bullets = (count: number) => repeat(count, i => `- Point ${i}`)
const fence = (code: string, options = '') => `\`\`\`yaml ${options}\n${code}\n\`\`\``
const sequence = (count: number) =>
  `\`\`\`mermaid\nsequenceDiagram\n${repeat(count, i => `Client->>Leader: écriture ${i}`)}\n\`\`\``
const chain = (direction: string, count: number, options = '') =>
  `\`\`\`mermaid ${options}\nflowchart ${direction}\n${repeat(count - 1, i => `n${i}[Étape ${i}] --> n${i + 1}[Étape ${i + 1}]`)}\n\`\`\``
const table = (columns: number) =>
  [`| Service `, '|---', '| Villeurbanne ', '| Strasbourg '].map(cell => `${cell.repeat(columns)}|`).join('\n')
const magicMove = `\`\`\`\`md magic-move\n${fence(lines(3))}\n${fence(lines(16))}\n\`\`\`\``
const MARK = 'Le témoin répond en <span v-mark.circle.red>4 ms</span>.'
const TEXT = 'Une phrase.\n\n'
const PHOTO = '![Une salle](/salle.svg)\n\n'
/** The talk's, since the height of a line of code in a system's font differs between browsers. */
const FONTS = '{ provider: none, mono: Atkinson Hyperlegible Mono Variable }'

interface Slide {
  body: string
  header?: string
  /** By default, it shrinks and then fits. */
  keepsSize?: boolean
  /** What the speaker is told. Without it, no text that has shrunk is under 12 px. */
  warning?: RegExp
  /** Its image keeps two fifths of the slide. */
  hasLargeImage?: boolean
  clicks?: number
}

export const SLIDES: Record<string, Slide> = {
  'short': { body: fence(lines(13)), keepsSize: true },
  'listing': { body: fence(lines(22)) },
  'imported': { body: '<<< @/snippets/long.yaml {2|3}{lines: true}', clicks: 1 },
  'between-texts': { body: `${TEXT.repeat(2)}${fence(lines(14))}\n\n${TEXT}` },
  'stacked': { body: `${fence(lines(8))}\n\n<v-click>\n\n${fence(lines(8))}\n\n</v-click>`, clicks: 1 },
  'wrapped': {
    body: `::left::\n\n${fence(lines(8, 'un mot '.repeat(6)))}\n\n::right::\n\n${TEXT}`,
    header: 'layout: split',
  },
  'columns': { body: `${fence(lines(5))}\n\n::right::\n\n${fence(lines(22))}`, header: 'layout: two-cols' },
  'above-bottom': { body: `::left::\n\n${bullets(8)}\n\n::bottom::\n\n${TEXT}`, header: 'layout: two-cols-header' },
  'beside-photo': { body: bullets(11), header: 'layout: image-right\nimage: /salle.svg' },
  'centred': { body: bullets(11), header: 'layout: center' },
  'margins': { body: bullets(11), header: 'margins: { bottom: 12% }' },
  'grid': { body: `<div class="grid grid-cols-2">\n\n${fence(lines(18))}\n\n${TEXT}</div>` },
  'list': { body: bullets(12) },
  'table': { body: `| a | b |\n|---|---|\n${repeat(11, i => `| ${i} | x |`)}` },
  'photo-and-text': { body: PHOTO + bullets(3), keepsSize: true, hasLargeImage: true },
  'photo-and-more-text': { body: PHOTO + bullets(5), hasLargeImage: true },
  'sized-photo': { body: `<img src="/salle.svg" class="h-60">\n\n${bullets(5)}`, hasLargeImage: true },
  'photo-in-a-box': { body: `<div><img src="/salle.svg" class="w-100"></div>\n\n${bullets(5)}`, hasLargeImage: true },
  'low-resolution-photo': { body: `![Une salle](/petite-salle.svg)\n\n${bullets(5)}`, hasLargeImage: true },
  'photo-at-a-click': { body: `${bullets(5)}\n\n<img v-click src="/salle.svg">`, hasLargeImage: true, clicks: 1 },
  'photos-in-a-grid': {
    body: `<div class="grid grid-cols-2">${'<img src="/salle.svg" class="h-auto w-full">'.repeat(4)}</div>`,
  },
  'photo-in-a-short-box': {
    body: `<div class="h-60"><img src="/salle.svg" class="h-full"></div>\n\n${bullets(6)}`,
    hasLargeImage: true,
  },
  'photo-in-a-narrow-box': {
    body: `<div class="flex"><div class="w-90"><img src="/salle.svg"></div><p>À côté.</p></div>\n\n${bullets(6)}`,
    hasLargeImage: true,
  },
  'photo-and-listing': { body: PHOTO + fence(lines(10)) },
  'photo-without-room': { body: PHOTO + bullets(9) },
  'small-image': { body: `![Une pastille](/pastille.svg)\n\n${bullets(6)}`, keepsSize: true },
  'sequence': { body: `${bullets(4)}\n\n${sequence(6)}` },
  'long-sequence': { body: `${bullets(4)}\n\n${sequence(12)}`, warning: /libellés trop petits.*simplifiez/ },
  'diagram': { body: `${chain('TB', 5)}\n\n${bullets(4)}` },
  'diagram-without-room': { body: `${chain('TB', 5)}\n\n${bullets(8)}`, warning: /libellés.*de gauche à droite/ },
  'tall-diagram': { body: chain('TB', 10), warning: /libellés.*de gauche à droite/ },
  'wide-diagram': { body: chain('LR', 14), keepsSize: true, warning: /libellés.*simplifiez/ },
  'scaled-diagram': { body: `${chain('TB', 5, '{scale: 0.7}')}\n\n${TEXT}`, keepsSize: true },
  'scaled-diagram-and-list': { body: `${chain('LR', 4, '{scale: 0.55}')}\n\n${bullets(11)}` },
  'tiny-diagram': { body: chain('TB', 3, '{scale: 0.4}'), keepsSize: true },
  'diagram-in-a-box': { body: `<div>\n\n${chain('TB', 6, '{scale: 0.9}')}\n\n</div>\n\n${TEXT.repeat(2)}` },
  'drawing': { body: `<Picture name="mono-control-plane" :click="0" />\n\n${bullets(3)}` },
  'drawing-without-room': {
    body: `<Picture name="mono-control-plane" :click="0" />\n\n${bullets(8)}`,
    warning: /libellés/,
  },
  'simulation': { body: `${bullets(2)}\n\n<Run />`, header: 'scenario: three-zero-raft\nclicks: 0' },
  'small-text': { body: `${fence(lines(18))}\n\n<div class="text-sm">Une précision en <code>14px</code>.</div>` },
  'smaller-texts': { body: `${bullets(9)}\n\n<p text-xs>Une note.</p>\n<p style="font-size: 13px">Une autre.</p>` },
  'small-text-at-a-click': { body: `${bullets(11)}\n\n<p v-click class="text-sm">Une note.</p>`, clicks: 1 },
  'tiny-text': { body: `${TEXT}<p style="font-size: 9px">Un crédit.</p>`, keepsSize: true },
  'tiny-text-and-list': {
    body: `${bullets(11)}\n\n<p style="font-size: 9px">Un crédit.</p>`,
    warning: /texte trop petit \(9\spx/,
  },
  'transformed': {
    body: `${bullets(9)}\n\n<Transform :scale="0.55">\n\n${TEXT}</Transform>\n\n${TEXT}`,
    warning: /texte trop petit/,
  },
  'footnote': { body: `${bullets(11)}[^1]\n\n[^1]: Une note, la 1<sup>re</sup>.` },
  'wide-table': { body: table(7) },
  'wide-table-in-a-column': { body: `::left::\n\n${table(4)}\n\n::right::\n\n${TEXT}`, header: 'layout: split' },
  'endless-table': { body: table(12), warning: /déborde/ },
  'long-command': { body: `\`kubectl ${'--option '.repeat(9)}\`` },
  'offset': { body: `<div class="w-full ml-8 text-right">Une phrase.</div>`, keepsSize: true },
  'full-bleed': { body: `<div class="-mx-10 text-right">Une phrase.</div>`, keepsSize: true },
  'mark': { body: `${bullets(2)}\n\n${MARK}`, keepsSize: true, clicks: 1 },
  'shrunk-mark': { body: `${bullets(10)}\n\n${MARK}`, clicks: 1 },
  'zoomed-mark': { body: `${bullets(12)}\n\n${MARK}`, header: 'zoom: 0.9', clicks: 1 },
  'quotation': { body: '> Une citation.', header: 'layout: quote', keepsSize: true },
  'scrolling': { body: fence(lines(40), `{*}{maxHeight: '300px'}`), keepsSize: true },
  'placed-by-hand': { body: `${TEXT}<p class="absolute bottom-0 left-100">En bas</p>`, keepsSize: true },
  'magic-move': { body: magicMove, clicks: 1 },
  'icon': { body: `Il est prêt <ph-check />\n\n${magicMove}`, clicks: 1 },
  'switch': {
    body: `<v-switch>\n<template #0>Peu</template>\n<template #1>\n\n${fence(lines(18))}\n\n</template>\n</v-switch>`,
    clicks: 1,
  },
  'condition': {
    body: `${bullets(6)}\n\n<div v-if="$clicks > 0">\n\n${fence(lines(6))}\n\n</div>`,
    header: 'clicks: 1',
    clicks: 1,
  },
  'zoomed': { body: bullets(10), header: 'zoom: 0.8', keepsSize: true },
  'zoomed-too-little': { body: bullets(10), header: 'zoom: 1' },
  'zoomed-listing': { body: fence(lines(20)), header: 'zoom: 0.9' },
  'zoomed-long-listing': { body: fence(lines(26)), header: 'zoom: 0.8', warning: /^a un texte trop petit/ },
  'zoomed-in': { body: fence(lines(18)), header: 'zoom: 1.3' },
  'zoomed-far-out': { body: fence(lines(28)), header: 'zoom: 0.5', keepsSize: true },
  'endless': { body: `${bullets(6)}\n\n${fence(lines(20))}`, warning: /^déborde/ },
}

/** In px of the 980 × 552 slide. */
export function leastImageHeightOf({ body, hasLargeImage }: Slide): number {
  if (!body.includes('salle')) return 0
  return Math.floor(552 * (hasLargeImage ? 2 / 5 : 1 / 5))
}

const FILES = {
  'slides.md': [
    `---\ntheme: none\npreloadImages: false\nfonts: ${FONTS}\n---\n\n# Essai\n`,
    ...Object.entries(SLIDES).map(
      ([alias, { body, header = '' }]) => `---\nrouteAlias: ${alias}\n${header}\n---\n\n# Un essai\n\n${body}\n`,
    ),
  ].join('\n'),
  'snippets/long.yaml': lines(20),
  'public/petite-salle.svg':
    '<svg xmlns="http://www.w3.org/2000/svg" width="320" height="240"><rect width="320" height="240" fill="teal"/></svg>',
}

/** Builds them in the `dist` of an empty folder, after a title slide. */
export async function buildTallSlides(root: string): Promise<void> {
  copyProject(root)
  rmSync(join(root, 'pages'), { recursive: true })
  cpSync(join(ROOT, 'tests/e2e/fixtures/sampler/public'), join(root, 'public'), { recursive: true })
  write(root, FILES)
  await buildProject(root, ['--without-prerendering'])
}
