/**
 * Accessibility audit (axe) of the presenter view and of a simulation's menus and panels. `walk.test.ts` audits slides.
 */
import type { Locator, Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { panels as etcdPanels } from '../../components/scene/etcd/panels.ts'
import { audit, AXE_SOURCE } from './audit.ts'
import { measureSvgContrast } from './contrast.ts'
import { waitForSlide, startDeck, type Deck } from './support.ts'

let deck: Deck

beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

async function openPageWithAxe(): Promise<{ page: Page; close: () => Promise<void> }> {
  const { context } = await deck.open()
  await context.addInitScript({ content: AXE_SOURCE })
  return { page: await context.newPage(), close: () => context.close() }
}

it('finds no serious violation in the presenter view, on slides with and without a simulation', async () => {
  const { page, close } = await openPageWithAxe()
  // Slides with a `scenario` show a simulation.
  const simulationSlide = deck.slides.find(r => r.scenario)!
  const plainSlide = deck.slides.find(r => !r.scenario && r.clicks > 1)!
  const problems: string[] = []
  for (const testedSlide of [simulationSlide, plainSlide]) {
    await page.goto(`${deck.url}presenter/${testedSlide.no}`)
    await waitForSlide(page, testedSlide.no, 0)
    problems.push(...(await audit(page)).map(problem => `slide ${testedSlide.no} “${testedSlide.title}”: ${problem}`))
  }
  await close()
  expect(problems).toEqual([])
})

it('finds no serious violation in the menus, dialog, command list and panels of a run', async () => {
  const { page, close } = await openPageWithAxe()
  const testedSlide = deck.slides.find(r => r.scenario === 'follower-lost')!
  await page.goto(`${deck.url}${testedSlide.no}?clicks=1`)
  await waitForSlide(page, testedSlide.no, 1)
  const slide = page.locator(`#slideshow .slidev-page-${testedSlide.no}`)
  const problems: string[] = []
  let auditCount = 0
  const check = async (label: string, openedElement: Locator) => {
    await openedElement.waitFor()
    auditCount++
    const contrast = await measureSvgContrast(page, testedSlide.no)
    problems.push(...[...(await audit(page)), ...contrast.lowContrast].map(problem => `${label}: ${problem}`))
  }
  const menu = slide.getByRole('menu')
  for (const element of ['.member', '.site-name', '.link', '.client .square']) {
    await slide.locator(element).first().click()
    await check(`menu of ${element}`, menu)
    await page.keyboard.press('Escape')
    await menu.waitFor({ state: 'hidden' })
  }
  const moreDialog = slide.getByRole('dialog', { name: 'Plus de commandes' })
  const openMore = () => slide.getByRole('button', { name: 'Plus de commandes' }).click()
  await openMore()
  await moreDialog.getByRole('button', { name: 'Limites de la simulation' }).click()
  await check('more controls', moreDialog.getByRole('note'))
  const panels = moreDialog.getByRole('radiogroup', { name: 'Panneau' }).getByRole('radio')
  const names = await panels.allTextContents()
  // "No panel", the journal, and etcd's panels.
  expect(names).toHaveLength(2 + etcdPanels.length)
  for (const [i, name] of names.entries()) {
    if (i === 0) continue
    if (!(await moreDialog.isVisible())) await openMore()
    await panels.nth(i).click()
    await check(`panel ${name}`, slide.locator('.stage-panel'))
  }
  await openMore()
  await moreDialog.getByRole('button', { name: 'Toutes les actions' }).click()
  await check('command list', slide.getByRole('listbox'))
  await page.keyboard.press('Escape')
  await slide.locator('.member').first().click()
  await menu.getByRole('menuitem', { name: /Tout savoir/ }).click()
  await check('inspector', slide.getByRole('button', { name: 'Fermer' }))
  await close()
  expect([...new Set(problems)]).toEqual([])
  // Four menus, the dialog, the journal, etcd's panels, then the command list and the inspector.
  expect(auditCount).toBe(4 + 1 + 1 + etcdPanels.length + 2)
})

it('detects an unnamed button, low contrast in HTML and SVG, and a small target', async () => {
  const { page, close } = await openPageWithAxe()
  await page.goto(`${deck.url}2`)
  await waitForSlide(page, 2, 0)
  await page.locator('.slidev-page-2 .slidev-layout').evaluate(slide => {
    slide.insertAdjacentHTML(
      'beforeend',
      `
      <div style="position: absolute; top: 200px; left: 300px; background: #fff">
        <button style="width: 30px; height: 30px"></button><p style="color: #bbb">Gris sur blanc</p>
        <div style="font-size: 8px; line-height: 1"><button style="width: 9px; height: 9px">a</button><button style="width: 9px; height: 9px">b</button></div>
        <svg width="100" height="40"><rect width="100" height="40" fill="#ddd" /><text x="10" y="25" fill="#999">Gris</text></svg>
      </div>`,
    )
  })
  const { lowContrast } = await measureSvgContrast(page, 2)
  const rules = new Set((await audit(page)).map(problem => problem.split(':')[0]))
  await close()
  expect([...rules].sort()).toEqual(['button-name', 'color-contrast', 'target-size'])
  expect(lowContrast).toEqual([expect.stringMatching(/^“Gris” has 2\.\d\d : 1/)])
})
