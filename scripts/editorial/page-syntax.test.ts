import { format, getFileInfo, resolveConfig } from 'prettier'
import { expect, it } from 'vitest'
import { createDeck } from '../../tests/support/deck-files.ts'
import { deckOutline } from '../../tests/support/deck-outline.ts'
import { listProblems } from '../deck/report.ts'

const ENTRY = '---\nduration: 2min\n---\n\n# Début\n\n---\nsrc: ./pages/a.md\nchapter: Un\n---\n'
const slide = (alias: string) => `---\nrouteAlias: ${alias}\nminutes: 1\n---\n\n# Été\n\n<!--\n[A] Bonjour.\n-->\n\n`
const PAGE = slide('un') + slide('deux')

async function failuresOf(page: string | Buffer, entry: string | Buffer = ENTRY): Promise<string> {
  const { problems } = await deckOutline(createDeck({ 'slides.md': entry, 'pages/a.md': page }))
  return listProblems(problems.filter(({ advisory }) => !advisory)).join('\n')
}

it.each(['slides.md', 'pages/nouvelle.md', 'docs/fiche.md'])('Prettier leaves %s alone', async filepath => {
  expect(await getFileInfo(filepath, { ignorePath: '.prettierignore' })).toMatchObject({ ignored: true })
  // Started in another folder, it finds the configuration but not the list of ignored files.
  expect(await format(PAGE, { ...(await resolveConfig(filepath)), filepath })).toBe(PAGE)
})

it('names the formatter that has rewritten a file, and none of the consequences', async () => {
  const [page, entry] = await Promise.all([PAGE, ENTRY].map(text => format(text, { parser: 'markdown' })))
  expect(await failuresOf(page)).toMatch(/^erreur.*a.md:14: .*Prettier.*$/)
  expect(await failuresOf(PAGE, entry)).toMatch(/^erreur.*slides.md:9: .*Prettier.*$/)
})

it.each([
  ['Windows-1252', (text: string) => Buffer.from(text, 'latin1')],
  ['UTF-16', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16', (text: string) => Buffer.from(text, 'utf16le').swap16()],
  ['CR', (text: string) => text.replaceAll('\n', '\r')],
])('refuses a page saved with %s', async (name, save) => {
  expect(await failuresOf(save(PAGE))).toMatch(new RegExp(`^erreur.*a.md.*${name}.*$`))
  expect(await failuresOf(PAGE, save(ENTRY))).toMatch(new RegExp(`^erreur.*slides.md.*${name}.*$`))
})

it.each([
  ['Bonjour.', 'A --> B.', /^erreur.*:9: .*-->/],
  ['<!--\n', '', /^erreur.*:9: .*<!--/],
  ['-->\n', '', /^erreur.*:8: .*refermé/],
  [/-->\n\n$/, '', /^erreur.*:19: .*refermé/],
  ['---\nrouteAlias: deux', 'routeAlias: deux', /^erreur.*:12: .*en-tête/],
  ['1\n---', '1', /^erreur.*:1: .*en-tête/],
  ['-->\n', '-->\n---\n# Titre\n\n- un\n', /^erreur.*:11: .*en-tête/],
  ['-->\n', '-->\n---\n# Titre\n\nDu texte.\n', /^erreur.*:11: .*en-tête/],
  ['# Été', '<<<<<<< HEAD\n# Été', /^erreur.*:6: .*Git/],
  ['-->\n', '-->\nAjout\n', /:8: .*notes/],
  ['# Été', '# Été\n```yaml\na: 1', /:7: .*code/],
  ['# Été', '# Été\n::text::', /:7: .*::texte::/],
  ['# Été', '#\u00A0Été', /:6: .*insécable/],
  ['minutes: 1', 'minutes:\u00A01', /^erreur.*:3: .*insécable/],
  ['routeAlias: un\nminutes: 1', 'minutes:\u202F1', /^erreur.*:2: .*insécable/],
  ['minutes: 1', 'minutes\u00A0: 1', /:3: .*insécable/],
  ['minutes: 1', 'minutes: 1\naliases:\n\u202F\u202F- autre', /:5: .*insécable/],
  ['minutes: 1', 'minutes: 1\naliases:\n  -\u00A0autre', /:5: .*insécable/],
  [PAGE, '', /:1: .*vide/],
  ['# Été', '# Été\nkubectl drain <node>', /:7: .*balise/],
  ['# Été', '# Été\n<v-clicks>\n\n- un', /:7: .*balise/],
  ['# Été', '# Été\n{{ .Values.site }}', /:7: .*balise/],
  ['# Été', '# Été\n\n<div>\n```mermaid\ngraph LR\n  a --> b\n\n  b --> c\n```\n</div>', /:9: .*ligne vide/],
  ['# Été', '# Été\n\n<div>\n`<node>`\n</div>', /:9: .*balise/],
  ['# Été', '# Été\n\n- un\n- <b>deux\n- trois</b>', /:9: .*balise/],
  ['# Été', '# Été\n\n| a |\n|---|\n| b |\n| <node> |', /:11: .*balise/],
  ['# Été', '# Été\n\n<div>\n\n::right::\n\n</div>', /:10: .*balise/],
  ['# Été', '# Été\n\n<p v-else>sinon</p>', /:8: .*balise/],
  ['# Été', '# Été\n\n<p :title="`${a`">x</p>', /:8: .*balise/],
  ['Été', 'EtÃ©', /:6: .*accents/],
])('says what is wrong when %j becomes %j', async (before, after, message) => {
  expect(await failuresOf(PAGE.replace(before, after))).toMatch(message)
})

it.each([
  'A --> B, et `<!--` ou `-->`',
  '```md\n---\nrouteAlias: exemple\n---\n<!-- a -->\n```',
  'a<b, <5 ms, <https://etcd.io>, <nœud>, `<node>`<br> <b v-if="$clicks < 2">{{ $page }}</b>',
  '<div :style="{ width: `${20 + $clicks * 40}%`, margin: `${$clicks}px ${$page}px` }" />',
  'La jauge : <b :title="`${$clicks} sur ${$page}`">{{$clicks}} et {{ Math.max(1,$page) }}</b>',
  '$a<b>c$ et $x^{{2}}$, pour 5 $ ou 6 $\n\n$$\n\\frac{{n}}{2}\n\n<k\n$$',
  '- une liste\n\n  ```yaml\n  a: {{ .Values.a }} <node>\n  ```\n\n> `{{ a`\n\n    <node> {{',
  '- gauche\n::right::\n<div>\n\n```sh\ncat <a\n```\n\n</div>\n\n::bottom::\nbas',
  '<template #right>\n\nDroite\n\n</template>',
  '<script setup lang="ts">\nconst a = `<b>`\n</script>\n\n{{ a as string }}',
  '<!-- à revoir -->\nsource: un rapport',
  '<style>\nh1 {\n  layout: fixed;\n}\n</style>',
])('accepts %j, with CRLF and a byte order mark', async text => {
  expect(await failuresOf(`\uFEFF${PAGE.replace('# Été', () => `# Été\n\n${text}`)}`.replaceAll('\n', '\r\n'))).toBe('')
})

it('advises on a code block that compiles, but would show its backticks', async () => {
  const page = PAGE.replace('# Été', '# Été\n\n<div>\n```sh\nls\n```\n</div>')
  const { problems } = await deckOutline(createDeck({ 'slides.md': ENTRY, 'pages/a.md': page }))
  expect(problems).toContainEqual({
    file: 'pages/a.md',
    line: 9,
    advisory: true,
    message: expect.stringMatching(/ligne vide/),
  })
})
