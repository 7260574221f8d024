/** Shortens a small talk, first with `--cut`, then from the presenter's window. Each slide lasts one minute. */
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { buildProject, copyProject } from '../support/project.ts'
import { presenterBar, setElapsedTime } from './speaker-support.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'

const HEADMATTER = "theme: none\ntitle: Deux sites, trois voix\ntitleTemplate: '%s'\nfonts: { provider: none }"
/**
 * `--cut 6` drops « extra », although its `cut` is lower. « problem » and « detail » are both promised, so their `cut`
 * decides between them.
 */
const SLIDES = [
  ['start', HEADMATTER, '[si extra]Before the extra.[/si][sans extra]No extra.[/sans]'],
  ['extra', 'cut: 5', 'Extra.'],
  ['middle', 'clicks: 1', 'Middle. [click] [si problem]A problem follows.[/si] [si detail]Then a detail.[/si]'],
  ['problem', 'cut: 4', 'Problem.'],
  ['remedy', 'cut: 3\nneeds: problem', 'Remedy.'],
  ['detail', 'cut: 2', 'Detail.'],
  ['end', '', '[si remedy]As we saw.[/si][sans remedy]In short.[/sans]'],
  ['question', 'appendix: true', ''],
  ['other-question', 'appendix: true', ''],
]
const NO = { start: 1, middle: 2, problem: 3, detail: 5, end: 6, question: 7, otherQuestion: 8 }

const root = realpathSync(mkdtempSync(join(tmpdir(), 'deck-shorten-')))
let deck: Deck

beforeAll(async () => {
  copyProject(root)
  const slides = SLIDES.map(
    ([alias, header, note]) =>
      `---\nrouteAlias: ${alias}\nminutes: 1\n${header}\n---\n\n# ${alias}\n\n<!--\n${note}\n-->\n`,
  )
  writeFileSync(join(root, 'slides.md'), slides.join('\n'))
  process.env.DECK_CUT = '6'
  try {
    await buildProject(root)
    deck = await startDeck(join(root, 'dist'), '/', root)
  } finally {
    delete process.env.DECK_CUT
  }
})
afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true })
})

/** Opens both windows on a slide, with the timer running. */
async function present(no: number, elapsedSeconds: number) {
  const { context, browserErrors } = await deck.open()
  onTestFinished(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
  const [presenter, projector] = [await context.newPage(), await context.newPage()]
  await presenter.goto(`${deck.url}presenter/${no}`)
  await setElapsedTime(presenter, elapsedSeconds)
  await presenterBar(presenter).waitFor()
  await projector.goto(`${deck.url}${no}`)
  await waitForSlide(projector, no, 0)

  async function press(page: Page, key: string, slideNo: number, click = 0) {
    await page.keyboard.press(key)
    for (const each of [presenter, projector]) await waitForSlide(each, slideNo, click)
  }
  return {
    presenter,
    projector,
    press,
    notes: () => presenter.locator('.slidev-note').innerText(),
    button: (name: RegExp) => presenterBar(presenter).getByRole('button', { name }),
    async jump(page: Page, slideNo: number) {
      await page.keyboard.press('g')
      await page.locator('#slidev-goto-dialog input:focus').fill(String(slideNo))
      await press(page, 'Enter', slideNo)
    },
  }
}

it('builds the version that fits, with its transitions, and proposes nothing while on time', async () => {
  const { notes, button } = await present(NO.start, 10)
  expect(await notes()).toBe('No extra.')
  expect(await button(/Raccourcir/).count()).toBe(0)
})

it('skips slides in both windows and in both directions, and the notes and the timer follow', async () => {
  const { presenter, projector, press, notes, button } = await present(NO.middle, 130)
  expect(await notes()).toContain('A problem follows.')
  await button(/Raccourcir de 2:00/).click()
  await expect.poll(notes).not.toContain('A problem follows.')
  expect(await presenterBar(presenter).innerText()).not.toMatch(/retard|Raccourcir/)

  await press(presenter, 'PageDown', NO.middle, 1)
  await presenter.locator(`.grid-section.next .slidev-page-${NO.detail}`).waitFor()
  await press(projector, 'PageDown', NO.detail)
  await presenter.reload()
  await presenterBar(presenter).waitFor()
  await press(presenter, 'PageUp', NO.middle, 1)
  await press(presenter, 'ArrowDown', NO.detail)
  await press(presenter, 'PageDown', NO.end)
  expect(await notes()).toBe('In short.')
})

it('keeps skipping when the presenter’s window is gone', async () => {
  const { presenter, projector, button } = await present(NO.middle, 130)
  await button(/Raccourcir/).click()
  await presenter.close()
  await projector.keyboard.press('p')
  await projector.getByRole('button', { name: /Rétablir/ }).waitFor()
  await projector.keyboard.press('ArrowDown')
  await waitForSlide(projector, NO.detail, 0)
})

it('restores the skipped slides', async () => {
  const { presenter, press, notes, button } = await present(NO.middle, 130)
  await button(/Raccourcir/).click()
  await button(/Rétablir/).click()
  await expect.poll(notes).toContain('A problem follows.')
  await press(presenter, 'ArrowDown', NO.problem)
})

it('keeps the conclusion however late the talk is, and stops there', async () => {
  const { presenter, press, button } = await present(NO.middle, 900)
  await button(/Raccourcir de 3:00/).click()
  await press(presenter, 'ArrowDown', NO.end)
  await presenter.keyboard.press('PageDown')
  await press(presenter, 'ArrowUp', NO.middle)
})

it('words the notes for a jump made by hand', async () => {
  const { presenter, notes, jump } = await present(NO.middle, 70)
  await jump(presenter, NO.end)
  await expect.poll(notes).toBe('In short.')
})

it('returns to the talk after several questions, asked from either window', async () => {
  const { presenter, projector, press, jump } = await present(NO.middle, 70)
  await press(presenter, 'PageDown', NO.middle, 1)
  await jump(presenter, NO.question)
  await jump(projector, NO.otherQuestion)
  await jump(presenter, NO.start)
  await press(presenter, 'Backspace', NO.middle, 1)
})

it('shows the talk’s delay during a question, and can shorten it from there', async () => {
  const { presenter, press, jump, button } = await present(NO.middle, 130)
  await jump(presenter, NO.question)
  expect(await presenterBar(presenter).innerText()).toContain('retard')
  await button(/Raccourcir/).click()
  await press(presenter, 'Backspace', NO.middle)
  await press(presenter, 'ArrowDown', NO.detail)
})
