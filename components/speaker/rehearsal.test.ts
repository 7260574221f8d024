/** Tests how rehearsal times are stored, compared with the schedule and exported. */
import { describe, expect, it } from 'vitest'
import type { PlannedSlide } from '../../core/speaker/pacing.ts'
import {
  compareRehearsal,
  createRehearsal,
  escapeFormula,
  formatTime,
  formatDifference,
  toCsv,
  toText,
} from './rehearsal.ts'

const slide = (no: number, title: string, seconds: number, chapter: number): PlannedSlide => ({
  no,
  title,
  alias: title.toLowerCase(),
  seconds,
  optional: false,
  chapter: { no: chapter, title: `Partie ${chapter}` },
})
const plan = [slide(1, 'Un', 30, 1), slide(2, 'Deux', 60, 1), slide(3, 'Trois', 90, 2)]

const previousRehearsal = { startedAt: 1, seconds: { un: 20, deux: 70 } }
// Started at time 2 and ended at 100 s on the timer. Slide 'un' is visited twice, and 'trois' never.
const latestRehearsal = createRehearsal(
  plan,
  [
    { slide: 'un', at: 0 },
    { slide: 'deux', at: 40 },
    { slide: 'un', at: 95 },
  ],
  2,
  100,
)

it('a rehearsal sums the visits of each slide shown', () => {
  expect(latestRehearsal).toEqual({ startedAt: 2, seconds: { un: 45, deux: 55 } })
})

describe('a comparison', () => {
  const { chapters, total } = compareRehearsal(plan, latestRehearsal, previousRehearsal)

  it('gives each slide its planned, actual and previous time, and the difference', () => {
    expect(chapters.flatMap(c => c.slides).map(({ slide: { no }, ...times }) => ({ no, ...times }))).toEqual([
      { no: 1, planned: 30, actual: 45, difference: 15, previous: 20 },
      { no: 2, planned: 60, actual: 55, difference: -5, previous: 70 },
      { no: 3, planned: 90, actual: null, difference: null, previous: null },
    ])
  })

  it('totals the slides shown, by chapter and overall', () => {
    expect(chapters.map(({ slides: _, ...chapter }) => chapter)).toEqual([
      { no: 1, title: 'Partie 1', planned: 90, actual: 100, difference: 10, previous: 90, presentedCount: 2 },
      { no: 2, title: 'Partie 2', planned: 0, actual: null, difference: null, previous: null, presentedCount: 0 },
    ])
    expect(total).toEqual({ planned: 90, actual: 100, difference: 10, previous: 90, presentedCount: 2 })
  })

  it('has no previous total if the previous rehearsal missed a slide', () => {
    expect(compareRehearsal(plan, latestRehearsal, { startedAt: 1, seconds: { un: 20 } }).total.previous).toBeNull()
  })

  it('matches slides by alias after reordering and retitling', () => {
    const moved = [slide(1, 'Deux', 60, 1), { ...slide(2, 'Un', 30, 1), title: 'Le premier' }]
    expect(
      compareRehearsal(moved, latestRehearsal, previousRehearsal).chapters[0].slides.map(({ actual, previous }) => [
        actual,
        previous,
      ]),
    ).toEqual([
      [55, 70],
      [45, 20],
    ])
  })
})

it('the CSV has one row per slide', () => {
  const quotedTitlePlan = [{ ...plan[0], title: 'Un « mot »; "deux"' }]
  const csv = toCsv(
    compareRehearsal(quotedTitlePlan, { startedAt: 0, seconds: { [quotedTitlePlan[0].alias]: 44.6 } }, undefined),
  )
  expect(csv.split('\r\n')[1]).toBe('1;1;"Un « mot »; ""deux""";30;45;15;""')
  expect(
    toCsv(compareRehearsal(plan, latestRehearsal, previousRehearsal))
      .trimEnd()
      .split('\r\n')
      .slice(1),
  ).toEqual(['1;1;"Un";30;45;15;20', '2;1;"Deux";60;55;-5;70', '3;2;"Trois";90;"";"";""'])
})

it('the CSV escapes titles that look like formulas and leaves numbers unquoted', () => {
  const titles = ['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', '\r=1', 'A = B', '−0:35']
  const formulaTitlePlan = titles.map((title, i) => slide(i + 1, title, 60, 1))
  const csv = toCsv(
    compareRehearsal(
      formulaTitlePlan,
      { startedAt: 0, seconds: Object.fromEntries(formulaTitlePlan.map(({ alias }) => [alias, 25])) },
      undefined,
    ),
  )
  const cells = csv
    .trimEnd()
    .split('\r\n')
    .slice(1)
    .map(line => line.split(';'))
  expect(cells.map(([, , title]) => title)).toEqual([
    '"\'=1+1"',
    '"\'+1"',
    '"\'-1"',
    '"\'@SUM(A1)"',
    '"\'\t=1"',
    '"\'\r=1"',
    '"A = B"',
    '"−0:35"',
  ])
  expect(cells.map(([, , , , , difference]) => difference)).toEqual(titles.map(() => '-35'))
  // Copied from the page.
  expect(titles.map(escapeFormula)).toEqual([...titles.slice(0, 6).map(title => `\u2060${title}`), 'A = B', '−0:35'])
})

it('the text export lists only the slides shown', () => {
  expect(toText(compareRehearsal(plan, latestRehearsal, previousRehearsal)).replaceAll('\u00A0', ' ')).toBe(
    [
      'Chapitre 1, Partie 1 : prévu 1:30, réel 1:40, écart +0:10',
      '  1. Un : prévu 0:30, réel 0:45, écart +0:15',
      '  2. Deux : prévu 1:00, réel 0:55, écart −0:05',
      'Total : prévu 1:30, réel 1:40, écart +0:10',
      '',
    ].join('\n'),
  )
})

it('a difference is signed unless it rounds to zero', () => {
  expect([75, -75, 0.4, -0.4, null].map(formatDifference)).toEqual(['+1:15', '−1:15', '0:00', '0:00', '–'])
  expect([75, null].map(formatTime)).toEqual(['1:15', '–'])
})
