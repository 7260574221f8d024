/** Tests the extraction of slide text and glossary terms for the reading page, the talk's article version. */
import { expect, it } from 'vitest'
import { glossaryOf } from './glossary.ts'
import { componentAlts, hasFigure, slideHtml } from './slide-html.ts'

it.each([
  ['# Titre\n\nUne *phrase*.\n\n<Run />\n', '<p>Une <em>phrase</em>.</p>'],
  ['# T\n\n<Schema name="x" alt="Un a > b." />\n', ''],
  [
    '# T\n\n::left::\n\n## Gauche\n\n- un\n\n::right::\n\n- deux',
    '<h4>Gauche</h4><ul><li>un</li></ul><ul><li>deux</li></ul>',
  ],
  [
    '<v-click at="2">\n\n| a |\n|---|\n| <span v-click="2">b</span> |\n\n</v-click>',
    '<table><thead><tr><th>a</th></tr></thead><tbody><tr><td><span>b</span></td></tr></tbody></table>',
  ],
  ['```text {1|2}\n[A] <b>\n```', '<pre><code>[A] &lt;b&gt;\n</code></pre>'],
  ['![La salle](./ma photo.jpg) <img src="/a.png" alt="Le logo">', '<p>La salle Le logo</p>'],
  ['Texte\n\n```mermaid\ngraph LR\n```\n\n<style>\np { color: red }\n</style>', '<p>Texte</p>'],
  ['`<!-- a -->`', '<p><code>&lt;!-- a --&gt;</code></p>'],
  [
    '<div class="flex text-white">\n  <div>Deux</div>\n  <div class="i-carbon-arrow-right" />\n  <div>Trois</div>\n</div>',
    '<div><div>Deux</div><div>Trois</div></div>',
  ],
  [`<h2 id="a" text-9xl :style="{ color: 'white' }" @click="b">Un<span/> deux</h2>`, '<h4>Un deux</h4>'],
  [
    '<a href="/a?b&amp;c" class="absolute" lang=en>Un</a><br/>deux',
    '<p><a href="/a?b&amp;c" lang="en">Un</a><br>deux</p>',
  ],
  ['<table><tr><td /><td colspan="2">a</td></tr></table>', '<table><tr><td></td><td colspan="2">a</td></tr></table>'],
  ['> [!WARNING]\n> Jamais.', '<blockquote><p><strong>Attention</strong><br>\nJamais.</p></blockquote>'],
  ['Voir <Link to="annexe">l’annexe</Link><carbon-add />.', '<p>Voir l’annexe.</p>'],
  ['<Carte><Carte>a</Carte>b</Carte>\n\n<ma-carte>c</ma-carte>\n\n<p hidden>d</p>\n\nUn', '<p>Un</p>'],
  ['Page {{ $page }}, `{{ a }}`', '<p>Page , <code>{{ a }}</code></p>'],
  ['```yaml\n# a\nb: {{ .Values.c\n```\n\nUn', '<pre><code># a\nb: {{ .Values.c\n</code></pre><p>Un</p>'],
  ['<script setup>\nconst a = "<div>"\n</script>\n\nUn', '<p>Un</p>'],
  ['$${{a}+\\b}$$\n\n*Un*', '<p>$${{a}+\\b}$$</p><p><em>Un</em></p>'],
])('renders the text of %j', (content, html) => {
  expect(slideHtml(content).replaceAll(/>\s+</g, '><')).toBe(html)
})

it.each([
  ['Nos *salles*', '<p>Deux</p>'],
  ['Un titre donné par l’en-tête', '<h4>Nos <em>salles</em></h4> <p>Deux</p>'],
])('leaves out a second-level heading only if it is the title, here %j', (title, html) => {
  expect(slideHtml('## Nos *salles*\n\nDeux', {}, title)).toBe(html)
})

it.each([
  ['<ma-carte />', true],
  ['<svg><circle /></svg>', true],
  ['Page {{ $page }}', true],
  ['<v-clicks>\n\n- <Link to="a">un</Link>\n\n</v-clicks>', false],
  ['`List<T> {{ a }}`', false],
])('whether %j needs its picture is %s', (content, isNeeded) => {
  expect(hasFigure(content)).toBe(isNeeded)
})

it('extracts the alt text of components', () => {
  expect(componentAlts('<Schema name="a" alt="Un arbre." /> <Schema name="b" alt="Un flux." />')).toEqual([
    'Un arbre.',
    'Un flux.',
  ])
  expect(componentAlts('<Schema name="a" alt="a &lt; b &amp; c" />')).toEqual(['a < b & c'])
  expect(componentAlts('<Board bet :placings="[\'2/1 −A\']" alt="Deux sites." /> <Picture name="a" />')).toEqual([
    'Deux sites.',
  ])
})

it('parses glossary terms and synonyms, grouped by heading', () => {
  const [group, other] = glossaryOf(
    [
      '# Glossaire',
      '',
      'Un mot.',
      '',
      '## Raft',
      '',
      '| Français | Anglais | Sens |',
      '|---|---|---|',
      '| majorité, quorum | majority | `N/2 + 1` |',
      '| réplication synchrone, asynchrone | x | y |',
      '| plan de reprise d’activité (PRA) | recovery plan | la *suite* |',
      '',
      '## Deux',
      '',
      '| a | b | c |',
      '|---|---|---|',
      '| écran | screen | z |',
    ].join('\n'),
  )
  expect(group.title).toBe('Raft')
  expect(group.terms.map(({ id, forms, definition }) => [id, forms, definition])).toEqual([
    ['terme-majorite-quorum', ['majorité', 'quorum'], '<code>N/2 + 1</code>'],
    ['terme-replication-synchrone-asynchrone', ['réplication synchrone'], 'y'],
    ['terme-plan-de-reprise-d-activite-pra', ['plan de reprise d’activité', 'PRA'], 'la <em>suite</em>'],
  ])
  expect(other.terms.map(({ term }) => term)).toEqual(['écran'])
  expect(() => glossaryOf('## R\n\n| a | b | c |\n|---|---|---|\n| seul |')).toThrow('1 cells')
})

it.each([
  ['<div style="background:red url(/salle.jpg)">a</div>', '<div>a</div>'],
  [`<div style="background:url( '/la salle.jpg' )">a</div>`, '<div>a</div>'],
  ['<div><svg><image href="/salle.jpg" /></svg></div>', ''],
  ['`url(/salle.jpg)`', '<p><code>url(/salle.jpg)</code></p>'],
])('the text of %s asks for no image', (content, html) => {
  expect(slideHtml(content)).toBe(html)
})
