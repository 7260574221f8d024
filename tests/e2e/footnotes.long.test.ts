/** Builds a talk whose slides have footnotes, and reads them in the article and in the booklet. */
import { readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { extractText } from 'unpdf'
import { expect, it } from 'vitest'
import { createDeck } from '../support/deck-files.ts'
import { copyProject, runScript } from '../support/project.ts'

const SLIDES = `---
theme: none
monaco: false
twoslash: false
fonts: { provider: none }
---

# Essai

---
routeAlias: quorum
---

# Le quorum

Il faut deux voix sur trois.[^1]

[^1]: [FAQ](https://etcd.io/docs/v3.6/faq.html#quorum)

---
routeAlias: latence
---

# La latence

::texte::

Visez dix millisecondes.[^1]

[image]

[^1]: Entre deux salles.
`

it('publishes a footnote that is a link, and numbers the notes of the article and of the booklet', async () => {
  const root = realpathSync(createDeck({}))
  copyProject(root, createDeck({ 'slides.md': SLIDES }))
  const { ok, output } = await runScript(root, ['build', '--with-pdfs'])
  expect(ok, output).toBe(true)

  const article = readFileSync(join(root, 'dist/lire/index.html'), 'utf8')
  expect(article).toMatch(/sur trois\.<sup><a [^>]*#source-1"[^]*millisecondes\.<sup><a [^>]*#source-2"/)
  expect(article).toMatch(/id="source-1"[^]*faq\.html#quorum[^]*id="source-2"[^]*Entre deux salles/)

  const booklet = new Uint8Array(readFileSync(join(root, 'dist/livret.pdf')))
  const { text } = await extractText(booklet, { mergePages: true })
  expect(text).toMatch(/1\. FAQ \(etcd\.io\S+#quorum\)\s+2\. Entre deux salles\./)
  expect(text).not.toContain('[^')
})
