/** A deck that names files, drawings and scenarios in many ways. Each file holds its own path. */
import { join } from 'node:path'
import { write, type Files } from '../support/deck-files.ts'
import { copyProject } from '../support/project.ts'
import { frozenFiles } from '../support/scenarios.ts'

/** The folder of the site, and its address. */
export const SITE_PATH = '/conference/'
export const SITE_URL = 'https://moi.github.io/conference'

/** Relative to `public/`. */
export const NAMED_FILES = [
  ...['equipe/1.svg', 'equipe/2.svg', 'photos/1.svg', 'icones/etcd.svg', 'fond.svg', 'de-ts.svg', 'de-json.svg'],
  ...['demo/index.html', 'demo/app.js', 'page/index.html', 'page/style.css', 'commun/trait.svg'],
  ...['avant.svg', 'apres.svg', 'carte.svg', 'racine.svg', 'entete.svg', 'affiche.svg', 'html.svg', 'donnees.json'],
  ...['styles/1.svg', 'conference/1.svg', 'film.mp4'],
  ...['bare.pdf', 'outil.sh', 'a.svg', 'b.svg', 'le plan.svg', 'docs/été 2.txt', 'texte.txt', 'note.txt', 'guide.pdf'],
  ...['apple-touch-icon.png', 'BingSiteAuth.xml', 'site.webmanifest', 'icone-192.png', 'reglages/lie.yaml'],
]

export const UNNAMED_FILES = [
  ...['devis.txt', 'plan.svg', 'bare.pdf.txt', 'page/brouillon.txt', 'demo/.env', 'reglages/notre-prod.yaml'],
  ...['photos/client.svg', 'photos/devis.txt', 'demo/salle.txt', 'indice.txt', 'inutile.svg', 'commente.svg'],
  ...['demo/data/a.json', 'data/clients.csv'],
  // The deck's own code has these words.
  ...['cluster.json', 'notes/perso.txt', 'assets/devis.txt'],
]

const drawing = (label: string) => `alt: Un dessin.\nthings:\n  a: { kind: text, label: ${label}, site: A }\n`
const scenario = (title: string) =>
  JSON.stringify({
    title,
    world: 'etcd',
    seed: 1,
    description: { sites: [{ name: 'A' }], links: [], members: [{ name: 'm1', site: 'A' }], clients: [] },
    story: [{ plus: 3_000_000, cue: 'Voici.' }],
  })

/** The names of drawings and scenarios, each of which has the text `texte-` followed by its name. */
export const LOADED = { drawings: ['cadre', 'etape-0', 'entete'], scenarios: ['appele', 'cas-simple', 'passe'] }
export const UNLOADED = { drawings: ['etape-9', 'oublie'], scenarios: ['cas-client', 'masque'] }

/** The answer to the build's question. */
export const LISTS = `publish: [public/equipe/, public/photos/1.svg, public/icones/, public/styles/, public/conference/,
  drawings/etape-0.yaml, scenarios/chez-nous/cas-simple.json, assets/ok.svg]
withhold: [${UNNAMED_FILES.map(file => `public/${file}`).join(', ')},
  drawings/etape-9.yaml, drawings/oublie.yaml, scenarios/chez-nous/cas-client.json, scenarios/chez-nous/masque.json,
  assets/, ${Object.keys(frozenFiles)
    .map(name => `scenarios/${name}`)
    .join(', ')}]
`

const SLIDES = `---
theme: none
title: Fichiers
favicon: /favicon.svg
fonts: { provider: none }
preloadImages: false
monaco: false
duration: 1min
${LISTS}---

# Fichiers

---
routeAlias: fichiers
minutes: 1
---

# Des fichiers

<Equipe />

[démo](/demo/), [page](/page/index.html#haut), [été](/docs/%C3%A9t%C3%A9%202.txt?v=2), [réglage](/reglages/lie.yaml)

Tout est sur ${SITE_URL}/bare.pdf. Pas dans \`/devis.txt\`, ni sur https://autre.example/devis.txt.

\`curl -O ${SITE_URL}/outil.sh\`

<img class="w-4" srcset="/a.svg 1x, /b.svg 2x" alt="a"> <img class="w-4" src="/le plan.svg" alt="b">

::texte::

[Le texte](/texte.txt), et son [guide](${SITE_URL}/guide.pdf#page=2).

<!--
<a href="/note.txt">La note</a>. [privé] <a href="/indice.txt">Au besoin</a>, ou /demo/salle.txt. [/privé]
-->

---
routeAlias: figures
minutes: 1
dessin: entete
---

# Des figures

<div class="flex"><Cadre dessin="cadre" /><Cadre :dessin="\`etape-\${$clicks}\`" /><Cadre :dessin="$frontmatter.dessin" /></div>

<Titres cas="simple" autre="passe" />

---
routeAlias: adresses
minutes: 1
clicks: 1
layout: photo
image: /entete.svg
---

# Des adresses

<div class="flex">
<img :src="$clicks ? '/apres.svg' : '/avant.svg'" alt="">
<img v-for="n in 1" :src="\`/photos/\${n}.svg\`" :srcset="\`/photos/\${n}.svg 1x, /equipe/2.svg 0.5x\`" alt="">
<img v-for="n in 1" :src="\`/conference/\${n}.svg\`" alt="">
<Carte image="/carte.svg" /><Racine src="/racine.svg" /><Galerie nom="ok" />
<span v-html="\`<img src='/html.svg' alt=''>\`" />
<span v-for="n in 1" :style="{ background: 'url(/styles/' + n + '.svg)' }">Fond</span>
</div>

<SlidevVideo class="w-8" poster="/affiche.svg" preload="none"><source src="/film.mp4#t=42,50"></SlidevVideo>

<a href="/lire">L’article</a>, [ailleurs](//autre.example/a.pdf), <Requete chemin="/data" />

---
export: false
---

# Pour la salle

![Le client](/photos/client.svg) <Picture name="etape-9" /> <Titres cas="client" autre="masque" /> <Galerie nom="interne" />
`

const EQUIPE = `<script setup lang="ts">
import { PHOTO } from './equipe/photos.ts'
import data from './equipe/photos.json'

const base = import.meta.env.BASE_URL
defineProps({ logo: { default: 'etcd' } })
// Not '/commente.svg'.
</script>

<template>
  <div class="equipe flex">
    <img v-for="n in 2" :key="n" :src="\`\${base}equipe/\${n}.svg\`" alt="" />
    <img v-for="n in 1" :key="n" :src="\`\${base}photos/\${n}.svg\`" alt="" />
    <img :src="base + 'icones/' + logo + '.svg'" alt="" />
    <img :src="base + PHOTO" alt="" />
    <img :src="base + data.photo.slice(1)" alt="" />
  </div>
</template>

<style>
.equipe { background: url(/fond.svg); }
</style>
`

const TITRES = `<script setup lang="ts">
import { findScenario } from './player/playback/scenario-lookup.ts'

const { cas, autre } = defineProps<{ cas: string; autre: string }>()
const found = [findScenario('appele'), findScenario(\`cas-\${cas}\`), findScenario(autre)]
</script>

<template>
  <p>{{ found.map(each => each?.title).join(' ') }}</p>
</template>
`

const REQUETE = `<script setup>
import { ref } from 'vue'

defineProps({ chemin: String })
const status = ref()
fetch('/donnees.json').then(response => (status.value = response.status))
</script>

<template>GET {{ chemin }} : {{ status }}</template>
`

const GALERIE = `<script setup>
defineProps({ nom: String })
const all = import.meta.glob("../assets/*.svg", { eager: true, import: 'default' })
</script>

<template><img :src="all[\`../assets/\${nom}.svg\`]" alt="" /></template>
`

const PHOTO_LAYOUT = `<script setup>
defineProps({ image: String })
</script>

<template>
  <div class="slidev-layout" :style="{ backgroundImage: \`url(\${image})\` }"><img :src="image" alt="" /><slot /></div>
</template>
`

const CONTENTS: Record<string, string> = {
  'demo/index.html': '<title>demo/index.html</title><script src="app.js"></script>',
  'demo/app.js': '// demo/app.js',
  'page/index.html': '<title>page/index.html</title><link rel=stylesheet href=style.css>',
  'page/style.css': '/* page/style.css */ p { background: url(../commun/trait.svg) }',
  'site.webmanifest': '{ "name": "site.webmanifest", "icons": [{ "src": ".\\/icone-192.png" }] }',
}

const contentOf = (file: string) =>
  CONTENTS[file] ?? `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><desc>${file}</desc></svg>`

const filesOf = (names: string[], pathOf: (name: string) => string, textOf: (name: string) => string): Files =>
  Object.fromEntries(names.map(name => [pathOf(name), textOf(name)]))

/** Returns the project's path. */
export function writeNamingProject(folder: string): string {
  const root = join(folder, 'talk')
  copyProject(root, write(join(folder, 'deck'), { 'slides.md': SLIDES }))
  return write(root, {
    ...filesOf([...NAMED_FILES, ...UNNAMED_FILES], file => `public/${file}`, contentOf),
    ...filesOf(
      [...LOADED.drawings, ...UNLOADED.drawings],
      name => `drawings/${name}.yaml`,
      name => drawing(`texte-${name}`),
    ),
    ...filesOf(
      [...LOADED.scenarios, ...UNLOADED.scenarios],
      name => `scenarios/chez-nous/${name}.json`,
      name => scenario(`texte-${name}`),
    ),
    'components/Equipe.vue': EQUIPE,
    'components/equipe/photos.ts': "export const PHOTO = 'de-ts.svg'\nexport const UNUSED = '/inutile.svg'\n",
    'components/equipe/photos.json': '{ "photo": "\\/de-json.svg" }',
    'components/Cadre.vue': `<script setup>\ndefineProps(['dessin'])\n</script>\n<template><Picture :name="dessin" /></template>`,
    'components/Titres.vue': TITRES,
    'components/Carte.vue': `<script setup>\ndefineProps(['image'])\n</script>\n<template><img :src="image" alt="" /></template>`,
    'components/Racine.vue': '<template><img alt="" /></template>',
    'components/Requete.vue': REQUETE,
    'components/Galerie.vue': GALERIE,
    'layouts/photo.vue': PHOTO_LAYOUT,
    ...filesOf(['assets/ok.svg', 'assets/interne.svg'], file => file, contentOf),
  })
}
