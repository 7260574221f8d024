import { describe, expect, it } from 'vitest'
import { withDraggedPositions } from './drag.ts'
import { withFormattingOf } from './mcp.ts'
import { parseSlides, patchSlide, RefusedEdit } from './slide-text.ts'

const FILE = `---
title:   "Un"   # as typed
list: [ 1,2 ]
---
# Un


<!-- Sur une ligne. -->


---

# Deux

---
dragPos:
  logo: 1,2,3,4  # top left
  arrow: "5,6,7,8"
layout: scene
---

# Trois

::texte::

Écrit.

<!--
Dit. [privé] Secret. [/privé]
-->`

const ENCODINGS = {
  'LF': (text: string) => text,
  'CRLF and a BOM': (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`,
  'mixed line endings': (text: string) => text.replace('---\n', '---\r\n'),
}

describe.each(Object.entries(ENCODINGS))('with %s', (_, encode) => {
  it.each([
    ['a note', 2, { note: 'Redit. [privé] Secret. [/privé]' }, 'Dit.', 'Redit.'],
    ['a note on one line', 0, { note: 'Coûte $& $1.' }, 'Sur une ligne.', 'Coûte $& $1.'],
    ['a first note', 1, { note: 'Un.\r\nDeux.\n' }, '# Deux\n', '# Deux\n\n<!--\nUn.\nDeux.\n-->\n'],
    ['an emptied note', 2, { note: ' ' }, '\n\n<!--\nDit. [privé] Secret. [/privé]\n-->', ''],
    ['an arrow in a note', 0, { note: 'A --> B' }, 'Sur une ligne.', 'A --&gt; B'],
    ['a separator in a note', 0, { note: 'a\n\n---\n\nb' }, 'Sur une ligne.', 'a\n\n---\n\nb'],
    ['the content', 0, { content: '# Uno' }, '# Un\n', '# Uno\n'],
    [
      'content that ends with a comment',
      1,
      { content: '# Deux <!-- x -->' },
      '# Deux',
      '# Deux <!-- x -->\n\n<!-- -->',
    ],
    ['a first frontmatter', 1, { frontmatterRaw: 'zoom: 2' }, '---\n\n# Deux', '---\nzoom: 2\n---\n\n# Deux'],
    ['typed frontmatter', 0, { frontmatterRaw: 'title:   "Un"   # as typed' }, 'list: [ 1,2 ]\n', ''],
    ['a new key', 0, { frontmatter: { contextMenu: false } }, '2 ]\n', '2 ]\ncontextMenu: false\n'],
    ['a removed key', 2, { frontmatter: { layout: null } }, 'layout: scene\n', ''],
    ['a position', 2, { frontmatter: { dragPos: { logo: '9,2,3,4', arrow: '5,6,7,8' } } }, '1,2,3,4', '9,2,3,4'],
    [
      'a first position',
      1,
      { frontmatter: { dragPos: { a: '1,2' } } },
      '\n# Deux',
      'dragPos:\n  a: 1,2\n---\n\n# Deux',
    ],
  ])('saves %s and nothing else', (_, index, patch, before, after) => {
    expect(patchSlide(encode(FILE), index, patch)).toBe(encode(FILE.replace(before, () => after)))
  })

  it('changes nothing when the side editor saves a slide as it is', () => {
    for (const { index, content, note = '', frontmatterRaw = '' } of parseSlides(FILE))
      expect(patchSlide(encode(FILE), index, { content, note, frontmatterRaw })).toBe(encode(FILE))
  })
})

it.each([0, 1, 2])('empties slide %i, then fills it again', index => {
  const emptied = patchSlide(FILE, index, { content: '', note: '', frontmatterRaw: '' })
  expect(parseSlides(emptied)[index]).toMatchObject({ content: '', frontmatter: {} })
  const filled = patchSlide(emptied, index, { content: '# Neuf', note: 'Dit.', frontmatterRaw: 'zoom: 2' })
  expect(parseSlides(filled)[index]).toMatchObject({ content: '# Neuf', note: 'Dit.', frontmatter: { zoom: 2 } })
})

it.each([
  ['```yaml\nzoom: 1\n```\n\n# Un\n', '```yaml\nzoom: 1\ndragPos:\n  a: 3,4\n```\n\n# Un\n'],
  ['---\ndragPos: { a: "1,2" } # kept\n---\n# Un\n', '---\ndragPos: { a: "3,4" } # kept\n---\n# Un\n'],
  ['---\ndragPos:\nzoom: 1\n---\n# Un\n', '---\ndragPos:\n  a: 3,4\nzoom: 1\n---\n# Un\n'],
])('writes a position in %j', (before, after) => {
  expect(patchSlide(before, 0, { frontmatter: { dragPos: { a: '3,4' } } })).toBe(after)
})

it.each([
  { content: '# Un\n\n---\n\n# Autre' },
  { content: '# Un <!-- ouvert' },
  { frontmatterRaw: 'title: [' },
  { frontmatterRaw: 'title' },
])('refuses the half-typed %j', patch => {
  expect(() => patchSlide(FILE, 0, patch)).toThrow(RefusedEdit)
})

describe('a drag', () => {
  const written = '# Titre\n<v-drag title="la boutique">a</v-drag> <img v-drag="[1,2,3,4]">\n\n::texte::\n\n`<v-drag>`'
  const shown = '# <AskedTitle>Titre</AskedTitle>\n<v-drag title="le portail">a</v-drag> <img v-drag="[1,2,3,4]">'

  it.each([
    ['[1,2,3,4]', '[9,2,3,4]'],
    ['">a', '" pos="9,2,3,4">a'],
  ])('turns %s into %s in the author’s text', (from, to) => {
    expect(withDraggedPositions(written, shown, shown.replace(from, to))).toBe(written.replace(from, to))
  })

  it('leaves alone an element that is commented out', () => {
    const comment = '<!-- <v-drag pos="0,0,0,0">ancien</v-drag> -->\n'
    const [before, after] = ['1,2,3,4', '9,2,3,4'].map(position => `<v-drag pos="${position}">a</v-drag>`)
    expect(withDraggedPositions(comment + before, before, after)).toBe(comment + after)
  })

  it('is refused on a slide that has changed', () => {
    expect(() => withDraggedPositions(written, `Ajout\n${shown}`, shown)).toThrow(RefusedEdit)
  })
})

it('undoes the reformatting of an MCP tool', () => {
  const encode = ENCODINGS['CRLF and a BOM']
  const saved = FILE.replace('"Un"   #', '"Un" #').replace('<!-- Sur une ligne. -->', '<!--\nAutre.\n-->')
  expect(withFormattingOf(encode(FILE), saved)).toBe(encode(FILE.replace('Sur une ligne.', 'Autre.')))
})
