/** Mixes the ways to use, mention and withhold a file, and checks what becomes of each file. */
import * as fc from 'fast-check'
import { afterEach, expect, it, vi } from 'vitest'
import { countForSuite } from '../../../../tests/support/amount.ts'
import { createDeck, type Files } from '../../../../tests/support/deck-files.ts'
import { buildSlides } from '../../../../tests/support/small-build.ts'

/** What a speaker does with the file at `/folder/name.png`. */
interface Use {
  slide?: string
  /** With it, the use has a slide of its own. */
  header?: string
  note?: string
  files?: Files
  publish?: string
  withhold?: string
}

type Way = (path: string, folder: string, name: string) => Use

const component = (script: string, template: string) =>
  `<script setup>${script}</script><template>${template}</template>`
const own = (folder: string, source: string, props = ''): Use => ({
  slide: `<Own${folder} ${props} />`,
  files: { [`components/Own${folder}.vue`]: source },
})

const WRITTEN: Way[] = [
  path => ({ slide: `<a href="${encodeURI(path)}?v=2#a">a</a>` }),
  path => ({ slide: `<audio src="/talk${path}#t=4" />` }),
  path => ({ slide: `<img :srcset="'${encodeURI(path)} 2x'">` }),
  path => ({ slide: `<p style="background: url('${path}')" />` }),
  path => ({ slide: `Voir https://a.org/talk${encodeURI(path)}.` }),
  path => ({ slide: `<Photo image="${path}" />` }),
  path => ({ header: `photo: ${path}` }),
  (path, folder) =>
    own(folder, component(`const photo = import.meta.env.BASE_URL + "${path.slice(1)}"`, '<img :src="photo">')),
  (path, folder) => own(folder, `${component('', '<p />')}<style>p { background: url("${path}") }</style>`),
  (_, folder, name) => ({
    slide: `<iframe src="/${folder}/" />`,
    files: { [`public/${folder}/index.html`]: `<img src="${name}.png">` },
  }),
]
const LISTED: Way[] = [path => ({ publish: `public${path}` }), (_, folder) => ({ publish: `/${folder}/` })]
const COMPUTED: Way[] = [
  (_, folder, name) => ({ slide: `<img v-for="n in ['${name}']" :src="\`/${folder}/\${n}.png\`">` }),
  (_, folder, name) => ({ slide: `<Photo :image="'/${folder}/' + '${name}' + '.png'" />` }),
  (_, folder, name) => own(folder, component(`fetch(['', '${folder}', '${name}.png'].join('/'))`, '<p />')),
  (_, folder, name) => own(folder, component(`defineProps(['nom'])`, `<img :src="find(nom)">`), `nom="${name}"`),
]
const UNNEEDED: Way[] = [
  () => ({}),
  path => ({ slide: `<code>${path}</code> et ${path} <img alt="${path}">` }),
  path => ({ slide: `<!-- <img src="${path}"> --> <a href="https://b.org${path}">a</a>` }),
  (_, folder, name) => ({ slide: `<Requete chemin="/${folder}" dossier="/${folder}/" nom="${name}" />` }),
  (path, folder) => ({ header: `source: ${path}\ndossier: /${folder}` }),
  (path, folder) => ({ publish: `public/${folder}`, withhold: `public${path}` }),
  path => ({ slide: `<a href="https://b.org/a.pdf" download="${path.slice(1)}">a</a>` }),
  path => ({ slide: `<input placeholder="${path}" :value="'${path}'"> <p data-fichier="${path}" />` }),
]
const PRIVATE: Way[] = [
  ...['hide: true', 'draft: true', 'export: false'].map((header): Way => path => ({
    header,
    slide: `<a href="${path}" />`,
  })),
  path => ({ header: `export: false\nbackground: ${path}` }),
  (path, folder) => ({ ...own(folder, component('', `<a href="${path}" />`)), header: 'export: false' }),
  path => ({ note: `[privé] Ouvrir [ceci](<${path}>). [/privé]` }),
  path => ({ note: `[privé] Ouvrir ${path}. [/privé]`, slide: `<a download="${path}" />` }),
]

const WAYS = { written: WRITTEN, listed: LISTED, computed: COMPUTED, unneeded: UNNEEDED, private: PRIVATE }
const plan = fc.record({
  kind: fc.constantFrom('written', 'written', 'listed', 'computed', 'unneeded', 'unneeded', 'private', 'private'),
  way: fc.nat(),
  name: fc.constantFrom('1', 'client', 'le plan', 'été (2)'),
  /** What `publish` also lists, for a private file. */
  listing: fc.constantFrom('nothing', 'folder', 'folder', 'file'),
})

function buildUses(uses: Use[]): Promise<string[] | string> {
  const listOf = (key: 'publish' | 'withhold') => `${key}: ${JSON.stringify(uses.flatMap(use => use[key] ?? []))}`
  const slides = uses.map(
    ({ header = 'zoom: 1', slide = 'Un texte.', note = 'Une note.' }) =>
      `---\n${header}\n---\n\n${slide}\n\nFin.\n\n<!--\n${note}\n-->\n`,
  )
  const files = Object.fromEntries(uses.flatMap(use => Object.entries(use.files ?? {})))
  files['slides.md'] = [`---\n${listOf('publish')}\n${listOf('withhold')}\n---\n\nUn.\n`, ...slides].join('\n')
  return buildSlides(files, { base: '/talk/' }).then(
    ({ copied }) => copied.filter(file => file.endsWith('.png')).map(file => `public/${file}`),
    (error: Error) => error.message,
  )
}

afterEach(() => vi.unstubAllEnvs())

it('publishes a file if it is wanted, leaves it out if it is not, or else stops and names it', async () => {
  vi.stubEnv('DECK_PUBLIC', '1').stubEnv('DECK_URL', 'https://a.org/talk').stubEnv('DECK_DESTINATION', createDeck({}))
  const property = fc.asyncProperty(fc.array(plan, { minLength: 3, maxLength: 8 }), async plans => {
    const uses = plans.map(({ kind, way, name, listing }, i) => {
      const file = `public/d${i}/${name}.png`
      const use = WAYS[kind][way % WAYS[kind].length](`/d${i}/${name}.png`, `d${i}`, name)
      const publish = kind === 'private' ? { nothing: undefined, folder: `public/d${i}/`, file }[listing] : use.publish
      return { ...use, kind, file, publish, files: { ...use.files, [file]: '' } }
    })
    const wanted = uses
      .filter(({ kind, file, publish }) => (kind === 'private' ? publish === file : kind !== 'unneeded'))
      .map(({ file }) => file)
    const result = await buildUses(uses)
    if (typeof result !== 'string') return void expect(result).toEqual(wanted)

    // Only code that computes may cause a question, and it is about exactly the files that nothing has decided.
    expect(JSON.stringify(uses), result).toMatch(/"computed"|BASE_URL/)
    const undecided = uses.filter(({ kind, withhold }) => kind === 'computed' || (kind === 'unneeded' && !withhold))
    const listed = uses.flatMap(({ withhold }) => withhold ?? [])
    expect(/^withhold: \[(.*)\]$/m.exec(result)?.[1]).toBe([...listed, ...undecided.map(({ file }) => file)].join(', '))
    const published = uses.flatMap(({ publish }) => publish ?? [])
    const offered = [...published, ...undecided.map(({ file }) => file)]
    expect(/^publish: \[(.*)\]$/m.exec(result)?.[1]).toBe(offered.join(', '))
    const answers = undecided.map(({ kind, file }) => (kind === 'computed' ? { publish: file } : { withhold: file }))
    expect(await buildUses([...uses, ...answers])).toEqual(wanted)
  })
  await fc.assert(property, { seed: 1, numRuns: countForSuite(20, 200) })
})
