/** Compares our reading of `<<<` imports with that of the installed Slidev, on generated files. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { resolveOptions, ViteSlidevPlugin } from '@slidev/cli'
import type { MarkdownExit } from 'markdown-exit'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { unescapeHtml } from '../../core/article/markup.ts'
import { createRandomChoices } from '../../sim/kernel/random-choices.ts'
import { write } from '../../tests/support/deck-files.ts'
import { removeImportedComments } from '../deck/comments.ts'
import { slideHtml } from './reading/slide-html.ts'
import { blocksOf } from './summary.ts'

const FILE_COUNT = 500

/** `@` stands for the keyword and the name. The last ones only look like marks. */
const COMMENTS = [
  ...['#@', '# @', '# #@', '##@', '#pragma @', '//@', '// @', '// #@', '<!-- @ -->', '<!--#@--> text', '/* #@ */'],
  ...['-- #@', '::#@', 'REM #@', '@REM #@', '(* #@ *)', '/* @ */', '-- @', '; #@', 'code // #@', '<!-- #@'],
]
const STARTS = ['region', 'region', 'region', 'region', 'Region', 'regions']
const ENDS = ['endregion', 'endregion', 'endregion', 'endregion', 'End Region', 'endRegion', 'end region']
const NAMES = [' demo', ' demo', ' demo', '\tdemo ', '', '', ' other', ' demo-2', ' demo and more', ' réseau', '-demo']
const INDENTS = ['', '', '  ', '    ', '\t', ' \u00A0']

const folder = mkdtempSync(join(tmpdir(), 'snippets-'))
const root = join(folder, 'talk')
const origin = { root, file: 'pages/mine.md' }
const TEXT = 'before\n# region demo\n  inside\n# endregion\nafter\n'
let slidevParser: MarkdownExit

// Slidev only hands out its parser while it creates its Vite plugins.
beforeAll(async () => {
  write(folder, { 'outside.yaml': TEXT })
  write(root, {
    'package.json': '{}',
    'slides.md': '---\ntheme: none\nsrc: ./pages/mine.md\n---\n',
    'pages/mine.md': '# Titre\n',
    ...Object.fromEntries(['a.yaml', 'pages/b.yaml', 'mes réglages/l’été #2.yaml'].map(path => [path, TEXT])),
  })
  const options = await resolveOptions({ entry: join(root, 'slides.md') }, 'build')
  slidevParser = await new Promise((resolve, reject) => {
    ViteSlidevPlugin(options, { markdown: { markdownSetup: resolve } }).catch(reject)
  })
  slidevParser.use(removeImportedComments)
})
afterAll(() => rmSync(folder, { recursive: true }))

/** The code blocks of a slide, without what does not show: a byte order mark, `\r` and the final white space. */
function shownBySlidev(markdown: string): string[] {
  const blocks = slidevParser.parse(markdown, { id: 'slides.md__slidev_1.md' }).filter(({ tag }) => tag === 'code')
  return blocks.map(({ content }) => content.replaceAll(/^\uFEFF|\r/g, '').trimEnd())
}

function printed(markdown: string): string[] {
  const blocks = slideHtml(markdown, origin).matchAll(/<pre><code>([^<]*)/g)
  return [...blocks].map(([, code]) => unescapeHtml(code).trimEnd())
}

function generatedFile(seed: number): string {
  const { pick } = createRandomChoices(seed, 'regions')
  const mainComment = pick(COMMENTS)
  const lines = Array.from({ length: 14 }, (_, i) => {
    const comment = pick([mainComment, mainComment, mainComment, pick(COMMENTS)])
    const mark = (keywords: string[]) => comment.replace(/@(?!REM)/, pick(keywords) + pick(NAMES))
    if (i === 2) return pick(INDENTS) + mainComment.replace(/@(?!REM)/, `${pick(STARTS)} demo`)
    if (i === 13) return pick(INDENTS) + mainComment.replace(/@(?!REM)/, `${pick(ENDS)} demo`)
    return (
      pick(INDENTS) +
      pick([`line ${i}`, `line ${i}`, '', mark(STARTS), mark(ENDS), mark(i < 8 ? STARTS : ENDS), mark(ENDS)])
    )
  })
  return pick(['', '\uFEFF']) + [...lines, 'last line'].join(pick(['\n', '\r\n'])) + pick(['', '\n'])
}

it('prints the lines that Slidev shows for a region, from a slide and from a written version', () => {
  const line = '<<< @/generated.txt#demo'
  let regionCount = 0
  for (let seed = 1; seed <= FILE_COUNT; seed++) {
    const text = generatedFile(seed)
    write(root, { 'generated.txt': text })
    const [code] = shownBySlidev(line)
    expect(printed(line), text).toEqual(code === '' ? [] : [code])
    // Slidev shows all of a file that lacks the region.
    if (code.endsWith('last line')) expect(() => blocksOf(line, origin), text).toThrow('region demo')
    else {
      expect(blocksOf(line, origin), text).toMatchObject([{ code }])
      regionCount++
    }
  }
  expect(regionCount).toBeGreaterThan(FILE_COUNT / 3)
})

it('finds the file and the region that Slidev finds, and no file that it refuses', () => {
  const paths = [
    ...['@/a.yaml', '../a.yaml', './b.yaml', 'b.yaml', '@/pages\\b.yaml', '@/mes réglages/l’été #2.yaml'],
    ...[join(root, 'a.yaml'), '@/missing.yaml', '@/pages', '@/../outside.yaml', '../../outside.yaml'],
    ...[join(folder, 'outside.yaml'), `@/${join(folder, 'outside.yaml')}`],
  ]
  const regions = ['', '#demo', '#other', '#réseau', ' #demo']
  const endings = ['', ' ', ' yaml', '\tyaml ', ' yaml name', '{2}', ' {2,3|4}{lines: true}', ' yaml{1}', ' ts {1} x']
  const targets = paths.flatMap(path => regions.flatMap(region => endings.map(ending => path + region + ending)))
  for (const line of targets.flatMap(target => [`<<< ${target}`, `<<<${target}`])) {
    let shown: string[] = []
    try {
      shown = shownBySlidev(line)
    } catch (error) {
      expect(String(error)).toContain('Code snippet path')
    }
    expect(printed(line), line).toEqual(shown)
  }
})

it.each([
  'IMPORT\nIMPORT',
  'IMPORT\r\nTexte\r\n',
  'Texte\nIMPORT\nTexte',
  'Texte IMPORT',
  '> IMPORT',
  '> Texte\nIMPORT',
  '- IMPORT\n- Texte\n\n  > IMPORT',
  '1. Texte\n   - Texte\n     IMPORT',
  '| a |\n|---|\nIMPORT',
  '   IMPORT',
  '    IMPORT',
  'Texte\n    IMPORT',
  '```md\nIMPORT\n```',
  '> ```md\n> IMPORT\n> ```',
  '<div>\nIMPORT\n</div>',
  '<div>\n\nIMPORT\n\n</div>',
  '<div>\n\n    IMPORT\n\n</div>',
  '<v-click>\n\nIMPORT\n\n</v-click>',
  '<v-click>\nIMPORT\n</v-click>',
  '<v-click>\n\nTexte\n\n</v-click>\nIMPORT',
  'IMPORT\n<v-click>\nIMPORT\n</v-click>',
  '<Run />\nIMPORT',
  '::right::\nIMPORT',
])('imports where Slidev does in %j', template => {
  const markdown = template.replaceAll('IMPORT', '<<< @/a.yaml#demo')
  expect(printed(markdown)).toEqual(shownBySlidev(markdown))
})

it('gives Slidev an imported diagram without its comments', () => {
  write(root, { 'a.mmd': '\uFEFF%% secret\r\nflowchart LR\r\n  %% secret\r\n  a --> b %% secret\r\n' })
  const [diagram] = shownBySlidev('<<< @/a.mmd mermaid {scale: 0.5}')
  expect(diagram.trim().split(/\s+/)).toEqual(['flowchart', 'LR', 'a', '-->', 'b'])
})
