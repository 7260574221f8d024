/** A copy of the project, edited as a speaker would. Its pages are fixtures, so rewording the talk changes nothing. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Browser } from 'playwright-chromium'
import { parseDocument } from 'yaml'
import { TIMEOUT_MS } from '../../support/deadline.ts'
import { copyProject } from '../../support/project.ts'

/** The tests recognise each image by its width. */
export const IMAGES = {
  photo: { path: 'pages/photos/Salle d’été (1).JPG'.normalize('NFD'), width: 4000, height: 3000 },
  rack: { path: 'public/R&D 100% #1.png', width: 300, height: 400 },
  plan: { path: 'pages/photos/plan.png', width: 490, height: 552 },
  backdrop: { path: 'public/fond bleu.png', width: 900, height: 240 },
  logo: { path: 'public/Logo société.png', width: 120, height: 60 },
  badge: { path: 'public/badge.png', width: 40, height: 40 },
}

export const VIDEO_WIDTH = 1920

const BODY = `
# Couverture

---
src: ./pages/second.md
chapter: Images
---

---
src: ./pages/first.md
chapter: Textes
---

---
appendix: true
minutes: 4
---

# Question

<video src="/démo.webm" controls></video>

<video src="/illisible.mp4" class="h-4"></video>

<!--
Tapez remove <ID>.
-->
`

export async function createEditedProject(root: string, browser: Browser): Promise<void> {
  copyProject(root)
  const write = (path: string, content: string | Buffer) => {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), content)
  }

  const headmatter = parseDocument(readFileSync(join(root, 'slides.md'), 'utf8').split(/^---\r?\n/m)[1])
  headmatter.set('title', 'Couverture')
  headmatter.set('minutes', 1)
  headmatter.set('preloadImages', false)
  headmatter.delete('chapter')
  headmatter.delete('article')
  headmatter.set('themeConfig', {
    logos: ['/Logo société.png'],
    speakers: 'Camille et Dominique',
    sites: { A: 'Strasbourg', B: 'Clermont-Ferrand' },
    colors: { A: '#6a1b9a' },
  })
  write('slides.md', `---\n${String(headmatter)}---\n${BODY}`)
  for (const name of ['first.md', 'second.md']) write(`pages/${name}`, readFileSync(new URL(name, import.meta.url)))
  write('public/démo.webm', readFileSync(new URL('demo.webm', import.meta.url)))
  write('public/illisible.mp4', 'not a video')
  const slideBottom = readFileSync(join(root, 'slide-bottom.vue'), 'utf8')
  write('slide-bottom.vue', slideBottom.replace('<template>', '$&<i class="absolute" />'))
  write('global-bottom.vue', '<template><img src="/badge.png" alt="" class="absolute top-0 right-0"></template>')

  const page = await browser.newPage()
  page.setDefaultTimeout(TIMEOUT_MS)
  for (const image of Object.values(IMAGES))
    write(image.path, Buffer.from(await page.evaluate(drawImage, image), 'base64'))
  await page.close()
}

/** A disc, which makes any stretching visible, in base64. Runs in the browser. */
function drawImage({ path, width, height }: typeof IMAGES.photo): string {
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = canvas.getContext('2d')!
  context.fillStyle = 'steelblue'
  context.fillRect(0, 0, width, height)
  context.fillStyle = 'gold'
  context.arc(width / 2, height / 2, Math.min(width, height) / 2, 0, 2 * Math.PI)
  context.fill()
  return canvas.toDataURL(path.endsWith('.png') ? 'image/png' : 'image/jpeg').split(',')[1]
}
