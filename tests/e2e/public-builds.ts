/** Public builds of the fixture deck (without private notes) under a base path. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-chromium'
import { expect } from 'vitest'
import { buildProject, FIXTURE_PROJECT } from '../support/project.ts'
import { waitForSlide, startDeck, type Deck } from './support.ts'

export const BASE = '/un/sous-dossier/'
const PRIVATE_NOTE = 'commenter l’image fixe du PDF'
const buildFolders: string[] = []

export async function buildPublicDeck(publicUrl: string, ...args: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'deck-base-'))
  buildFolders.push(folder)
  await buildProject(FIXTURE_PROJECT, ['--public', '--base', BASE, '--out', folder, ...args], { DECK_URL: publicUrl })
  return folder
}

export function removeBuilds(): void {
  for (const folder of buildFolders) rmSync(folder, { recursive: true, force: true })
}

/**
 * Runs `check` on a page of the build, then asserts that there was no browser error and no private note was bundled.
 */
export async function withBuildPage(folder: string, check: (page: Page, deck: Deck) => Promise<void>): Promise<void> {
  const deck = await startDeck(folder, BASE)
  try {
    const { context, browserErrors } = await deck.open()
    await check(await context.newPage(), deck)
    await context.close()
    expect(scriptsOf(folder).filter(text => text.includes(PRIVATE_NOTE))).toEqual([])
    expect(browserErrors).toEqual([])
  } finally {
    await deck.close()
  }
}

export async function openDeepLinks(page: Page, url: string): Promise<void> {
  await page.goto(`${url}3`)
  await waitForSlide(page, 3, 0)
  await page.goto(`${url}presenter/1`)
  await page.locator('.slidev-presenter .slidev-page-1 .slidev-layout').first().waitFor()
  await page.goto(`${url}3`)
  await page.reload()
  await waitForSlide(page, 3, 0)
}

function scriptsOf(folder: string): string[] {
  return readdirSync(join(folder, 'assets'), { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('.js'))
    .map(file => readFileSync(join(folder, 'assets', file), 'utf8'))
}
