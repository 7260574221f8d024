import { createMarkdownExit } from 'markdown-exit'
import { describe, expect, it } from 'vitest'
import { escapePlaceholders, isBulletNote, splitNotesByClick, spokenHtml, withoutPrivateNotes } from './notes.ts'

describe('spokenHtml', () => {
  it('removes click marks', () => {
    expect(spokenHtml('<p>Un <span class="slidev-note-click-mark" data-clicks="1"></span>deux</p>')).toBe(
      '<p>Un deux</p>',
    )
  })

  it('removes private notes, within or across paragraphs', () => {
    expect(spokenHtml('<p>Dit.</p><p>[privé] Si la démo échoue… [/privé]</p>')).toBe('<p>Dit.</p>')
    expect(spokenHtml('<p>Dit.</p><p>[privé]</p><p>Secret.</p><p>[/privé]</p>')).not.toContain('Secret')
    expect(spokenHtml('<p>Dit.</p><p>[privé] Jamais refermé.</p>')).not.toContain('refermé')
  })
})

it.each([
  ['Dit.\n\n[privé]\nSi la démo échoue.\n[/privé]', 'Dit.'],
  ['Un [privé]chut[/privé] deux [privé]chut[/privé] trois', 'Un  deux  trois'],
  ['Dit. [privé] Jamais refermé.', 'Dit.'],
  ['Dit. [Prive]chut[/PRIVÉ] [prive\u0301]chut', 'Dit.'],
  ['Rien de privé.', 'Rien de privé.'],
])('withoutPrivateNotes keeps only the public text of %j', (note, expected) => {
  expect(withoutPrivateNotes(note)).toBe(expected)
})

describe('splitNotesByClick', () => {
  const clickMark = (no: number) => `<span class="slidev-note-click-mark" data-clicks="${no}"></span>`

  it('splits at each click, even in mid-sentence', () => {
    expect(
      splitNotesByClick(`<p>[A] Un, <em>deux ${clickMark(1)} trois</em>.</p><p>${clickMark(2)} [B] Quatre.</p>`, 2),
    ).toEqual(['<p>[A] Un, <em>deux </em></p>', '<p><em> [A] trois</em>.</p>', '<p> [B] Quatre.</p>'])
  })

  it('repeats the label of a speaker who continues after a click', () => {
    expect(splitNotesByClick(`<p>[A] Un.</p><p>[B] Deux.</p><p>${clickMark(1)}Trois.</p>`, 1)[1]).toBe(
      '<p>[B] Trois.</p>',
    )
  })

  it('returns one entry per click, without private notes', () => {
    expect(splitNotesByClick(`<p>Un.</p><p>${clickMark(2)}Deux.</p><p>[privé] ${clickMark(3)} chut`, 3)).toEqual([
      '<p>Un.</p>',
      '',
      '<p>Deux.</p>',
      '',
    ])
    expect(splitNotesByClick('', 1)).toEqual(['', ''])
  })
})

it.each([
  ['Tapez member remove <ID>.', 'Tapez member remove &lt;ID&gt;.'],
  ['Sur <node>, puis </nom-du-pod> et <A>', 'Sur &lt;node&gt;, puis &lt;/nom-du-pod&gt; et &lt;A&gt;'],
  ['<script>alert(1)</script>', '&lt;script&gt;alert(1)&lt;/script&gt;'],
  ['`remove <ID>` et \\<ID>', '<code>remove &lt;ID&gt;</code> et &lt;ID&gt;'],
  ['```sh\nremove <ID>\n```', 'remove &lt;ID&gt;\n</code>'],
  ['Tapez\n\n    remove <ID>', '<code>remove &lt;ID&gt;'],
  ['<span lang="en">in <b>general</b></span><br>', '<span lang="en">in <b>general</b></span><br>'],
  ['Voir <https://etcd.io>', '<a href="https://etcd.io">'],
])('shows the placeholders of a note and keeps its markup: %s', (note, html) => {
  expect(createMarkdownExit({ html: true }).render(escapePlaceholders(note))).toContain(html)
})

it.each([
  ['- un\r\n- [click] deux', true],
  ['[A]\n* premier point\n  et sa suite\n\n[click] 1. second point\n\nMerci.', true],
  ['- le quorum\n\n[privé]\nUne longue consigne, que personne ne dit.\n[/privé]', true],
  ['[A] Il y a deux raisons de ne pas étirer un cluster.\n\n- le quorum\n- la latence', false],
  ['*Montrer la salle.*\n\n— Et alors ?\n\n-5 degrés dehors.', false],
  ['', false],
])('takes %j for bullet notes: %s', (note, expected) => {
  expect(isBulletNote(note)).toBe(expected)
})
