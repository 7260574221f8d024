/** Builds and serves the talk's site and its baseline, a stock Slidev deck of one slide, as a host that compresses. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { withBuiltDeck } from '../../scripts/build/build.ts'
import { ROOT } from '../../scripts/build/deck.ts'
import { serveDist } from '../../scripts/build/server.ts'
import { runSlidev } from '../../scripts/build/slidev.ts'

export interface SiteUrls {
  readonly talk: string
  readonly stock: string
}

export function writeStockDeck(folder: string, slideCount: number): void {
  const first = '---\ntheme: none\nfonts: { provider: none }\n---\n\n# Title\n'
  const others = Array.from({ length: slideCount - 1 }, (_, i) => `\n---\n\n# Slide ${i + 2}\n\n- One\n- Two\n`)
  writeFileSync(join(folder, 'slides.md'), first + others.join(''))
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction')
}

export async function withSites(use: (urls: SiteUrls) => Promise<void>): Promise<void> {
  const stockFolder = mkdtempSync(join(tmpdir(), 'deck-stock-'))
  try {
    writeStockDeck(stockFolder, 1)
    await runSlidev(['build', join(stockFolder, 'slides.md'), '--out', join(stockFolder, 'dist')])
    await withBuiltDeck([], async talkFolder => {
      const [talk, stock] = [await serveCompressed(talkFolder), await serveCompressed(join(stockFolder, 'dist'))]
      await use({ talk: talk.url, stock: stock.url }).finally(() => Promise.all([talk.close(), stock.close()]))
    })
  } finally {
    rmSync(stockFolder, { recursive: true, force: true })
  }
}

function serveCompressed(folder: string) {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    if (/\.(?:html|js|css)$/.test(name))
      writeFileSync(join(folder, `${name}.gz`), gzipSync(readFileSync(join(folder, name))))
  return serveDist(folder, { port: 0 })
}
