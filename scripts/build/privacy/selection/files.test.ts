import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createDeck, type Files } from '../../../../tests/support/deck-files.ts'
import { buildSlides } from '../../../../tests/support/small-build.ts'
import { closingLines } from '../closing-lines.ts'

const emptyFiles = (names: string[]) => Object.fromEntries(names.map(name => [`public/${name}`, '']))
const component = (script: string, template: string) =>
  `<script setup>${script}</script><template>${template}</template>`

const buildDeck = (slides: string, files: Files, options?: Parameters<typeof buildSlides>[1]) =>
  buildSlides({ 'slides.md': slides, ...files }, options)

beforeEach(() => void vi.stubEnv('DECK_PUBLIC', '1').stubEnv('DECK_DESTINATION', createDeck({ 'cv.html': '' })))
afterEach(() => vi.unstubAllEnvs())

const FILES = ['a.svg', 'b.svg', 'le plan.pdf', 'plan.pdf', 'plan.pdf.txt', 'e\u0301te\u0301.txt', 'l’eau, 100%.txt']
const PHOTOS = ['photos/1.jpg', 'photos/2.jpg', 'photos/liste.txt']

it.each([
  ['<img src="/a.svg">', ['a.svg']],
  ['<img srcset="/a.svg 1x, /b.svg 2x">', ['a.svg', 'b.svg']],
  [`<img :srcset="'/a.svg 400w,/b.svg 800w'">`, ['a.svg', 'b.svg']],
  [`<p style="background: url('/a.svg')" />`, ['a.svg']],
  ['<a href="/plan.pdf#page=2">a</a> <a href="/talk/a.svg?v=2">b</a>', ['a.svg', 'plan.pdf']],
  ['<a href="./le%20plan.pdf">a</a> <a href="/%C3%A9t%C3%A9.txt">b</a>', ['e\u0301te\u0301.txt', 'le plan.pdf']],
  ['<a href="/l’eau, 100%.txt">a</a>', ['l’eau, 100%.txt']],
  ['Tout est sur https://a.org/talk/plan.pdf.', ['plan.pdf']],
  ['(a.org/talk/plan.pdf), <code>curl https://a.org/talk/a.svg</code>', ['a.svg', 'plan.pdf']],
  ['<a href="https://b.org/plan.pdf">a</a> <a href="https://a.org/autre/a.svg">b</a>', []],
  ['<code>/a.svg</code> <b>plan.pdf</b> et /b.svg', []],
  [`<img :src="$clicks ? '/a.svg' : '/b.svg'">`, ['a.svg', 'b.svg']],
  ['<Carte image="/a.svg" /> <Carte fond="b.svg" />', ['a.svg', 'b.svg']],
  ['<Requete chemin="/photos" /> <Requete chemin="/photos/" /> <Requete chemin="photos/*.jpg" />', []],
  ['<img src="/photos/2.jpg">\n\n---\ndraft: true\n---\n\n![](/photos/2.jpg) ![](/a.svg)', ['photos/2.jpg']],
  ['<Listing title="plan.pdf" /> <img alt="/a.svg"> <!-- <img src="/b.svg"> -->', []],
  ['<a href="/plan.pdf" download="a.svg">a</a>', ['plan.pdf']],
  [`<a v-bind="{ title: 'été', href: '/plan.pdf', 'download': 'a.svg' }" :download="'b' + '.svg'" />`, ['plan.pdf']],
  [`<p v-html="'<a href=/plan.pdf download=a.svg>a</a>'" />`, ['plan.pdf']],
  ['<input placeholder="plan.pdf" value="/a.svg" name="b.svg"> <meta name="description" content="/a.svg">', []],
  [`<p data-fichier="/plan.pdf" data="/a.svg" src="/a.svg" v-text="'b.svg'" v-tooltip="'b.svg'" />`, []],
  [
    '<object data="/plan.pdf" /> <video poster="/a.svg" /> <svg><use href="/b.svg#a" /></svg>',
    ['a.svg', 'b.svg', 'plan.pdf'],
  ],
  [`<p @click="ouvrir('/plan.pdf')" onclick="return open('/a.svg')" />`, ['a.svg', 'plan.pdf']],
  [
    '<carte fond="/a.svg" /> <component is="Carte" fond="/b.svg" /> <slot lien="/plan.pdf" />',
    ['a.svg', 'b.svg', 'plan.pdf'],
  ],
  ['<p :class="`c${$clicks}`" :style="{ top: `${$clicks}px` }" v-click="$clicks + 1">{{ `/${$clicks}` }}</p>', []],
  ['<a href="/">a</a> <a href="/lire">c</a> <a href="//b.org/plan.pdf">b</a>', []],
  ['---\nsource: /plan.pdf\ntitle: a.svg\nphoto: /b.svg\n---\n', ['b.svg']],
  ['---\nthemeConfig: { videoUrl: https://a.org/talk/a.svg }\n---\n', ['a.svg']],
  ['---\npublish: public/photos\n---\n', PHOTOS],
  [
    '---\npublish: [/photos/, /été.txt]\nwithhold: public/photos/2.JPG\n---\n',
    ['e\u0301te\u0301.txt', 'photos/1.jpg', 'photos/liste.txt'],
  ],
  ['---\npublish: public/photos/2.jpg\nwithhold: public/\n---\n\n<img :src="`/photos/${2}.jpg`">', ['photos/2.jpg']],
])('for %j, publishes %j', async (slides, expected) => {
  vi.stubEnv('DECK_URL', 'https://a.org/talk')
  const { copied } = await buildDeck(slides, emptyFiles([...FILES, ...PHOTOS, 'lire/a.txt']), { base: '/talk/' })
  expect([...new Set(copied.map(file => file.normalize('NFD')))]).toEqual(expected)
})

it('publishes what the code and the data of a component name, but not what the bundler drops', async () => {
  const list = Array.from({ length: 2000 }, () => '/long.svg')
  const { copied } = await buildDeck('<Equipe />', {
    ...emptyFiles(['ts.svg', 'json.svg', 'long.svg', 'css.svg', 'unused.svg', 'comment.svg', 'other.svg']),
    'components/Equipe.vue':
      component(
        `import { photo } from './data.ts'\nimport data from './a.json'\nimport list from './b.json'\n// '/comment.svg'\n`,
        '<Photo v-for="src in [photo, data.photo, ...list]" :src />',
      ) + '<style>p { background: url(/css.svg) }</style>',
    'components/data.ts': `export const photo = 'ts.svg'\nexport const other = '/unused.svg'`,
    'components/a.json': '{ "photo": "\\/json.svg" }',
    'components/b.json': JSON.stringify(list),
    'components/Autre.vue': '<template><img src="/other.svg"></template>',
  })
  expect(copied).toEqual(['css.svg', 'json.svg', 'long.svg', 'ts.svg'])
})

it.each([
  ['<script>export default () => h("img", { src: "/a.svg" })</script>'],
  ['<script src="./mien.js"></script><template><p /></template>'],
])('reads the script of %s', async source => {
  const files = { 'components/Mien.vue': source, 'components/mien.js': 'export default { photo: "/a.svg" }' }
  expect((await buildDeck('<Mien />', { ...files, ...emptyFiles(FILES) })).copied).toEqual(['a.svg'])
})

it('follows the links of a published file, and adds those that hosts and browsers ask for', async () => {
  const linked = ['commun/a.svg', 'demo/data/a.json', 'demo/img/1.png', 'demo/police (1).woff2', 'icone.png']
  const contents = {
    'demo/index.html': `<p>L'essai</p><script src=js/app.js></script><link href='a.css'><a href="./">a</a>`,
    'demo/js/app.js': 'fetch("./data/a.json"); image.src = "img/1.png"',
    'demo/a.css': 'p { background: url(../commun/a.svg); src: url("police (1).woff2?v=2") }',
    'site.webmanifest': '{ "icons": [{ "src": "\\/icone.png" }] }',
    'robots.txt': 'Disallow: "/demo/"',
  }
  const conventional = ['BingSiteAuth.xml', 'CNAME', 'apple-touch-icon.png', 'reglages/haproxy.cfg']
  const { copied } = await buildDeck('<iframe src="/demo/index.html" />', {
    ...emptyFiles([...linked, ...conventional, 'demo/notes.txt', 'reglages/notre-prod.yaml']),
    ...Object.fromEntries(Object.entries(contents).map(([file, text]) => [`public/${file}`, text])),
  })
  expect(copied).toEqual([...linked, ...conventional, ...Object.keys(contents)].sort())
})

it('reads a published page as a browser does', async () => {
  const page = `<!doctype html><meta property="og:image" content="apercu.jpg"><style>p { background: url(fond.png) }</style>
    <p>{{ sans fin, url(texte.png) <input placeholder="devis.pdf"> <!-- <img src="ancien.png"> -->
    <IMG SRC="ancre.png"> <A HREF="plan.pdf" DOWNLOAD="devis.pdf">a</A> <model-viewer src="salle.glb"></model-viewer>
    <ul>${'<li>Sans balise fermante'.repeat(5000)}<img src="fin.png"></ul>`
  const loaded = ['ancre.png', 'apercu.jpg', 'fin.png', 'fond.png', 'plan.pdf', 'salle.glb']
  const files = { ...emptyFiles([...loaded, 'texte.png', 'devis.pdf', 'ancien.png']), 'public/page.html': page }
  expect((await buildDeck('<a href="/page.html">a</a>', files)).copied).toEqual([...loaded, 'page.html'].sort())
})

it('takes a folder’s address for its page alone', async () => {
  const files = emptyFiles(['demo/index.html', 'demo/clients.csv'])
  expect((await buildDeck('<a href="/demo/">a</a>', files)).copied).toEqual(['demo/index.html'])
})

it('publishes no backup or hidden file of a listed folder', async () => {
  const files = emptyFiles(['demo/a.txt', 'demo/a.txt~', 'demo/.env', 'demo/.listed'])
  const { copied } = await buildDeck('---\npublish: [public/demo/, public/demo/.listed]\n---\n', files)
  expect(copied).toEqual(['demo/.listed', 'demo/a.txt'])
})

const GALLERY = {
  'public/assets/devis.txt': '',
  'assets/ok.png': 'ok',
  'assets/interne.png': 'interne',
  'components/Galerie.vue': component('alert(import.meta.glob("../assets/*.png", { eager: true }))', '<p />'),
}

it.each([
  ['<img :src="`/photos/${$clicks}.jpg`">', {}],
  ['<a :href="adresse">a</a>', {}],
  [`<Carte :image="'/photos/' + $clicks + '.jpg'" />`, {}],
  ['<p :style="{ background: `url(/photos/${$clicks}.jpg)` }" />', {}],
  ['<Mien />', { 'components/Mien.vue': component(`fetch(['/photos', nom].join('/'))`, '<p />') }],
  ['<Mien />', { 'components/figure/Mien.vue': component('', '<img :src="photo">') }],
  ['<iframe src="/demo/" />', { 'public/demo/index.html': '<script>fetch("../photos/" + name)</script>' }],
  ['Voir https://a.org/photos/1.jpg et a.org/photos/2.jpg.', {}],
])('asks about the files that %j may need, and accepts either line', async (slide, own) => {
  const photos = ['photos/1.jpg', 'photos/2.jpg']
  const files = { ...own, ...emptyFiles([...photos, 'CNAME', '.env']) }
  const question = await buildDeck(slide, files).catch((error: Error) => error.message)
  const lines = String(question).match(/^(?:publish|withhold): .*/gm)!
  expect(lines).toEqual(['publish', 'withhold'].map(key => `${key}: [public/photos/1.jpg, public/photos/2.jpg]`))
  const copiedWith = async (line: string) => (await buildDeck(`---\n${line}\n---\n\n${slide}`, files)).copied
  expect(await copiedWith(lines[0])).toEqual(expect.arrayContaining(photos))
  expect((await copiedWith(lines[1])).filter(file => photos.includes(file))).toEqual([])
})

it('lets a glob bundle only the files that are listed', async () => {
  await expect(buildDeck('<Galerie />', GALLERY)).rejects.toThrow('publish: [assets/interne.png, assets/ok.png]')
  const header = '---\npublish: assets/\nwithhold: assets/interne.png\n---\n\n'
  const { root, report, scripts, copied } = await buildDeck(`${header}<Galerie />`, GALLERY)
  expect(copied).toEqual([])
  expect(scripts.match(/\w+\.png/g)).toEqual(['ok.png'])
  expect(await closingLines(report, root)).toContainEqual(expect.stringMatching(/publiés.: assets\/ok\.png\.$/))
})

it('stops on a withheld file that a computed import bundles', async () => {
  const script = 'alert(new URL(`../assets/${name}.png`, import.meta.url))'
  const files = { ...GALLERY, 'components/Galerie.vue': component(script, '<p />') }
  await expect(buildDeck('<Galerie />', files)).rejects.toThrow(
    'withhold: [public/assets/devis.txt, assets/interne.png, assets/ok.png]',
  )
  await expect(buildDeck('---\nwithhold: assets\n---\n\n<Galerie />', files)).rejects.toThrow(
    'publierait assets/ok.png',
  )
})

it.each([
  ['publish: public/photo/', '', /slides\.md:2:.*public\/photo\//],
  ['publish: public/photos/*.jpg', '', /slides\.md:2:.*\*\.jpg/],
  ['publish: public/photos/\nwithhold: public/photos/clinet.jpg', '', /slides\.md:3:.*clinet/],
  ['withhold: public/photos/', '<img src="/photos/1.jpg">', /slides\.md:5:.*public\/photos\/1\.jpg.*withhold/],
])('stops on the header %j', async (header, slide, cause) => {
  await expect(buildDeck(`---\n${header}\n---\n\n${slide}`, emptyFiles(PHOTOS))).rejects.toThrow(cause)
})

it('withholds a folder without the project’s own files in it', async () => {
  const files = emptyFiles(['reglages/haproxy.cfg', 'reglages/notre-prod.yaml'])
  const slides = '---\nwithhold: public/reglages/\n---\n\n<a href="/reglages/haproxy.cfg">a</a> <img :src="photo">'
  expect((await buildDeck(slides, files)).copied).toEqual(['reglages/haproxy.cfg'])
})

it('ends with the speakers’ files that went out, and those that did not', async () => {
  const files = emptyFiles(['a.svg', 'b.svg', 'CNAME', 'favicon.svg', '.DS_Store'])
  const { root, report } = await buildDeck('<img src="/a.svg">', files)
  expect(await closingLines(report, root)).toEqual([
    expect.stringMatching(/publiés.: public\/CNAME, public\/a\.svg\.$/),
    expect.stringMatching(/écartés du site.: public\/b\.svg\.$/),
  ])
})

it('leaves stray files and unnamed settings out of the speakers’ build, and names them', async () => {
  vi.stubEnv('DECK_PUBLIC', '')
  const kept = ['.htaccess', '.well-known/security.txt', 'devis.txt', 'exemple.env', 'reglages/haproxy.cfg']
  const settings = ['a.cfg~', 'a.cfg.BAK.2', '#a.cfg#', 'a (1).orig', '.a.cfg.swp', 'notre-prod.yaml']
  const leftOut = ['.env', '.idea/a.xml', ...settings.map(name => `reglages/${name}`)]
  const { root, report, scripts, copied } = await buildDeck(
    '<a href="/exemple.env">Un exemple</a> de /.env ou de <code>"/.env"</code>',
    {
      ...emptyFiles([...kept, ...leftOut, '.well-known/.DS_Store', 'a/Thumbs.db']),
      'components/lab/files.js': `alert(Object.keys(import.meta.glob('../../public/reglages/*', { query: '?raw' })))`,
    },
    { imported: ['components/lab/files.js'] },
  )
  expect(copied).toEqual(kept)
  expect(scripts.match(/reglages\/[^"'`]+/g)).toEqual(['reglages/haproxy.cfg'])
  expect((await closingLines(report, root)).join().match(/(?<=public\/).*?(?=, |\.$)/g)).toEqual(leftOut.toSorted())
})

it.each([
  ['<a href="/absent.pdf">a</a>', 'absent.pdf'],
  ['<a href="docs/absent.pdf">a</a>', 'docs/absent.pdf'],
  ['<Link to="./absent.pdf" />', 'absent.pdf'],
  ['<audio src="/talk/absent.mp3" />', 'absent.mp3'],
  [`<img :src="$clicks ? '/plan.pdf' : '/absent.svg'">`, 'absent.svg'],
  ['<Equipe />', 'absent.svg'],
  ['<a href="/Plan.pdf">a</a>', 'Plan.pdf'],
  ['<Carte image="/photos/1.JPG" />', 'photos/1.JPG'],
  ['<a href="/photos/">a</a>', 'photos/index.html'],
  ['<Link to="/livret.pdf" />', 'livret.pdf.*--with-pdfs'],
  ['<a href="/autre-conf/index.html">a</a>', 'autre-conf/index.html[^/]*public/[^/]*adresse complète'],
])('stops on %j, and names the slide', async (slide, file) => {
  const files = {
    ...emptyFiles(['plan.pdf', 'photos/1.jpg']),
    'components/Equipe.vue': component('', '<audio src="/absent.svg" />'),
  }
  await expect(buildDeck(`Un.\n\n---\n\n${slide}`, files, { base: '/talk/' })).rejects.toThrow(
    new RegExp(`slides\\.md:[45]:.*/${file}`),
  )
})

it('lets through a page, a PDF of the site, a file beside it, and a path that is no link', async () => {
  vi.stubEnv('DECK_PDFS', '1')
  const links = [
    '/lire/index.html',
    '/livret.pdf',
    '/cv.html',
    'cv.html',
    'mailto:nous@b.org',
    '/labo#etcd-3.6',
    'https://b.org/a.pdf',
    '//b.org/a.pdf',
  ]
  const slide = `${links.map(href => `<a href="${href}">a</a>`).join('')}<Fichier src="/etc/kubernetes/admin.conf" />`
  const files = { 'components/Fichier.vue': component(`const lignes = ['/img/banniere.jpg']`, '<p>{{ lignes }}</p>') }
  expect((await buildDeck(slide, files)).copied).toEqual([])
})

const PORTRAITS = {
  'img/portrait.png': '',
  'components/Equipe.vue': component('', '<Carte image="../img/portrait.png" />'),
}

it.each([
  '<Carte image="./img/portrait.png" />',
  '<Carte image="/img/portrait.png?v=2" />',
  `<Carte :images="[{ src: 'img/portrait.png' }]" />`,
  '<Equipe />',
  '---\nphoto: ./img/portrait.png\n---\n',
])('stops on %j, since that image is not in public/', async slide => {
  await expect(buildDeck(`Un.\n\n${slide}`, PORTRAITS)).rejects.toThrow(
    /slides\.md:\d:.*img\/portrait\.png.*copiez-le dans public\//,
  )
})

it.each([
  ['<Carte image="/img/portrait.png" />', { 'public/img/portrait.png': '' }],
  ['<Carte title="img/portrait.png" chemin="/var/www/logo.png" />', {}],
  ['<Mien />', { 'components/Mien.vue': component(`import a from '../img/portrait.png'`, '<Carte :image="a" />') }],
  [
    '---\npublish: img/\n---\n\n<Mien image="img/portrait.png" />',
    { 'components/Mien.vue': component('alert(import.meta.glob("../img/*.png"))', '<p />') },
  ],
])('lets through %j, with %j', async (slide, files) => {
  await expect(buildDeck(slide, { ...PORTRAITS, ...files })).resolves.toBeDefined()
})

it('reports the slides whose images only a browser can check', async () => {
  const slides = ['<img src="/a.svg">', '<Carte image="/a.svg" />', '<Carte nom="a" />', '<img :src="photo">']
  const { report } = await buildDeck(slides.join('\n\n---\n\n'), emptyFiles(['a.svg']))
  expect(report.slidesWithImages).toEqual([2, 4])
})
