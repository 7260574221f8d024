/** Runs the guard in builds of one script, beside small decks. */
import { build } from 'vite'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createDeck, type Files } from '../../../tests/support/deck-files.ts'
import { emptyReport } from './build-report.ts'
import { privateCueGuard } from './plugin.ts'

const CUE = '[privé] Le **client** s’appelle\u00A0Hélène Durand. [/privé]'

/** The content is on line 3, and the note on line 6. */
const slide = (note: string, content = '') => ({ 'slides.md': `# Titre\n\n${content}\n\n<!--\n${note}\n-->\n` })

/** Returns the warnings. */
async function buildDeck(files: Files, bundledText = ''): Promise<string> {
  const root = createDeck({ ...files, 'main.js': `alert(${JSON.stringify(bundledText)})` })
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [privateCueGuard(root, emptyReport())],
    build: { rollupOptions: { input: `${root}/main.js` } },
  })
  return warn.mock.calls.join('\n')
}

beforeEach(() => void vi.stubEnv('DECK_PUBLIC', '1'))
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it.each([
  ...['[privée]', '[private]', '[ privé ]', '[privè]', '[pirvé]', '[prvé]', '[orivé]', '[pri vé]', '[**privé**]'],
  ...['[privé : texte]', '[note privée]', '[privé', 'privé]', '\\[privé\\]', '[privée](vite)', '`[privée]`'],
  ...['(privé)', '[A] (privé)', '{privé}', '<privé>', 'Oui. Privé :', '**PRIVÉ** :'],
  ...['a [/privé]', '[secret] a [/secret]', `[privé] a ${CUE} b [/privé]`, '[si solo][privé] a [/si] b [/privé]'],
  '[privé] A --> B [/privé]',
])('stops on %s in the notes, with its line', async mark => {
  await expect(buildDeck(slide(`${mark} secret`))).rejects.toThrow('slides.md:6:')
})

it.each([
  [slide('', CUE), 'slides.md:3:'],
  [slide('', `::texte::\n${CUE}`), 'slides.md:4:'],
  [slide('Notes.', `<!-- ${CUE} -->`), 'slides.md:3:'],
  [{ 'slides.md': `---\nsource: "${CUE}"\n---\n# A` }, 'slides.md:2:'],
  [{ ...slide(''), 'docs/fiche.md': CUE }, 'docs/fiche.md:1:'],
  [{ ...slide(''), 'drawings/a.yaml': `caption: "${CUE}"` }, 'drawings/a.yaml:1:'],
])('stops on a cue outside the notes: %j', async (files, place) => {
  await expect(buildDeck(files)).rejects.toThrow(place)
})

it('builds ordinary prose, links, code and correct cues', async () => {
  const prose = [
    'Un cloud privé : le nôtre (privé), public/privé. Privé de ses pairs, il attend.',
    '[un cloud privé](https://a.example) [/labo](/labo) ![réseau privé](a.png)',
    '`networks: [private]`, /etc/ssl/private',
  ].join('\n')
  const note = `${prose} [si cloud-prive]${CUE}[/si] [PRIVE] Respirer. [/Privé] [privé] sans fin`
  expect(await buildDeck(slide(note, `${prose} [rire] [prise de parole] [privilèges]`), 'Respirer.')).toBe('')
})

it('stops when the text of a cue is in the output all the same', async () => {
  const html = '<p>Le <strong>client</strong>\ns’appelle&nbsp;Hélène Durand.</p>'
  await expect(buildDeck(slide(CUE), html)).rejects.toThrow(/slides.md:6:.*main.*\.js/)
  await expect(buildDeck({ ...slide(CUE), 'public/copie.md': CUE })).rejects.toThrow(/slides.md:6:.*copie.md/)
})

it('lets the speakers’ build through', async () => {
  vi.stubEnv('DECK_PUBLIC', '')
  expect(await buildDeck(slide(`${CUE} [privée]`), CUE)).toBe('')
})
