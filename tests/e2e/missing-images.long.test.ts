/** An image that only a browser finds missing stops a build that has a public URL. */
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { listFiles } from '../../scripts/deck/files.ts'
import { createDeck, write } from '../support/deck-files.ts'
import { copyProject, runScript } from '../support/project.ts'

const IMAGE = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'
const HEADER = `---
theme: none
title: Images
favicon: /favicon.svg
fonts: { provider: none }
preloadImages: false
monaco: false
duration: 1min
publish: [public/photos/]
withhold: [public/photos/ecartee.svg]
---

# Images
`
const FILES = {
  ...Object.fromEntries(['0', '1', 'client', 'ecartee'].map(name => [`public/photos/${name}.svg`, IMAGE])),
  'components/Carte.vue': `<script setup>\ndefineProps(['image'])\n</script>\n<template><img :src="image" alt="" /></template>`,
}

const slide = (body: string, header = '') => `\n---\nminutes: 0.1\n${header}---\n\n# Un titre\n\n${body}\n`
const photo = (name: string) => `<img v-for="n in ['${name}']" :src="\`/photos/\${n}.svg\`" alt="">`

/** The site's folder already has an image of the speakers'. */
async function build(slides: string[], options: string[] = [], env: Record<string, string> = {}) {
  const root = realpathSync(createDeck({}))
  const titled = slides.map((text, index) => text.replace('Un titre', `Titre ${index + 2}`))
  copyProject(root, createDeck({ 'slides.md': HEADER + titled.join(''), ...FILES }))
  const site = write(join(root, 'site'), { 'voisine.svg': IMAGE })
  const result = await runScript(root, ['build', '--url', 'example.org/talk', '--out', 'site', ...options], env)
  return { ...result, files: listFiles(site) }
}

it('names each slide and its file, and leaves the earlier site', async () => {
  const { ok, output, files } = await build([
    slide(photo('ecartee')),
    slide(photo('client')),
    slide('<Carte image="/faute.svg" />'),
    slide('<Carte image="photos/1.svg" />'),
    slide('<img :src="`/photos/${[0, 2, 1][$clicks]}.svg`" alt="">', 'clicks: 2\n'),
    slide('![Sa baie](/photos/client.svg)', 'export: false\n'),
  ])
  expect(ok).toBe(false)
  expect(output.match(/^erreur.*/gm), output).toEqual([
    expect.stringMatching(/slides\.md:\d+:.*Titre 2.*\/photos\/ecartee\.svg.*withhold/),
    expect.stringMatching(/Titre 3.*\/photos\/client\.svg.*\[privé\]/),
    expect.stringMatching(/Titre 4.*\/faute\.svg.*copiez-le dans public\//),
    expect.stringMatching(/Titre 5.*écrivez.*\/photos\/1\.svg/),
    expect.stringMatching(/Titre 6.*\/photos\/2\.svg/),
  ])
  expect(files).toEqual(['voisine.svg'])
})

it('only warns about an image beside the site, unreadable or without an address', async () => {
  const images = ['image="/voisine.svg"', 'image="photos/1.svg"', 'image="data:image/png;base64,"', '']
  const slides = [slide(images.map(prop => `<Carte ${prop} />`).join('')), slide(photo('0'))]
  const { ok, output, files } = await build(slides, ['--base', '/talk/'])
  expect(ok, output).toBe(true)
  expect(output).toContain('preview')
  expect(files).toContain('photos/0.svg')
})

it('builds without a browser', async () => {
  const { ok, output } = await build([slide(photo('absente'))], [], { DECK_BROWSER: join(createDeck({}), 'absent') })
  expect(ok, output).toBe(true)
  expect(output).toContain('preview')
})
