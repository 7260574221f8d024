import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readDeck } from '../../deck/deck.ts'
import { checkImages, findImage } from '../../editorial/images.ts'
import { linkFiles, listImages, mapMarkdownImages } from '../../deck/image-references.ts'
import { slideImages } from './plugin.ts'

const folder = mkdtempSync(join(tmpdir(), 'deck-images-'))
const root = join(folder, 'deck')
afterAll(() => rmSync(folder, { recursive: true }))

function write(path: string, text = ''): string {
  const file = join(root, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
  return file
}

it.each([
  ['![a](./a.png) et ![b](/b.JPG "titre")', '![a](X) et ![b](X "titre")'],
  ['![a [1]](Capture d’écran (2) à 10.12.png)', '![a [1]](X)'],
  ['![`a`](<mon image.png>)', '![`a`](<X>)'],
  ['[logo]: ./logo.svg', '[logo]: X'],
  [`<img alt="a > b"\n src="l'équipe #1.jpeg" class="h-60">`, '<img alt="a > b"\n src="X" class="h-60">'],
  [`<img src='a.png?raw=1'><img :src="'/b.png'">`, `<img src='X'><img :src="'X'">`],
  [`<p style="background: url('/a.webp')">`, `<p style="background: url('X')">`],
])('rewrites the paths in %j', (markdown, expected) => {
  expect(mapMarkdownImages(markdown, () => 'X')).toBe(expected)
})

it.each([
  '`![a](a.png)`',
  '```html\n<img src="a.png">\n```',
  '<!-- ![a](a.png) -->',
  'a.png',
  `<img :src="'/a' + n + '.png'">`,
  `<p :style="{ background: 'url(/a' + n + '.png)' }">`,
])('finds no image in %j', markdown => expect(listImages(markdown, {})).toEqual([]))

it('finds images in layout keys and themeConfig, but not in text keys', () => {
  const frontmatter = { image: 'a.png', background: '#fff', source: 'b.png', themeConfig: { logos: ['/c.svg'] } }
  expect(listImages('', frontmatter)).toEqual(['a.png', '/c.svg'])
})

it.each([
  ['./a.png', 'pages/a.png'],
  ['/a.png', 'public/a.png'],
  ['b.png', 'public/b.png'],
  ['public/c.png', 'public/c.png'],
  ['..\\photos\\d.png', 'photos/d.png'],
  ['/img_1.jpg', 'public/IMG_1.JPG'],
  ['/%C3%A9t%C3%A9%201.png?v=2', 'public/e\u0301te\u0301 1.png'],
  ['/100% #1.png', 'public/100% #1.png'],
])('resolves %j to %j', (path, name) => {
  const file = write(name)
  expect(findImage(path, join(root, 'pages/x.md'), root)).toBe(file)
})

it('reports each unusable image at its line', async () => {
  write('../outside.png')
  write('here.png')
  write(
    'slides.md',
    ['here.png', 'absent.png', '../outside.png', 'a.HEIC', 'https://example.org/a.png']
      .map(path => `![](${path})`)
      .join('\n'),
  )
  expect(
    checkImages((await readDeck(root)).slides, root).map(({ line, fatal, message }) => [line, fatal, message]),
  ).toEqual([
    [2, true, expect.stringContaining('introuvable')],
    [3, true, expect.stringContaining('introuvable')],
    [4, true, expect.stringContaining('JPEG')],
    [5, false, expect.stringContaining('réseau')],
  ])
})

it.each([
  ['<a class="file" href=\'/a b.txt\'>a</a>', '<a class="file" href=\'/talk/a b.txt\' target="_blank">a</a>'],
  ['<a href="/a.txt" target="_self">a</a>', '<a href="/talk/a.txt" target="_self">a</a>'],
  ['`<a href="/a.txt">` <a href="/labo">a</a>', '`<a href="/a.txt">` <a href="/labo">a</a>'],
])('applies the base to the file links of %s', (markup, linked) => {
  expect(linkFiles(markup, '/talk/')).toBe(linked)
})

it.each([
  ['/a.png#t=10,20', /^<video src="\/assets\/images\/\w+\.png#t=10,20">$/],
  ['/a.png?v=2#t=0:42', /^<video src="\/assets\/images\/\w+\.png#t=0:42">$/],
  ['/100% #1.png', /^<video src="\/assets\/images\/\w+\.png">$/],
])('keeps the fragment of %j, if it has one', (path, expected) => {
  write('public/a.png')
  write('public/100% #1.png')
  const { handler } = slideImages(root).transform as { handler: (source: string, id: string) => { code: string } }
  expect(handler(`<video src="${path}">`, join(root, 'slides.md__slidev_1.md')).code).toMatch(expected)
})
