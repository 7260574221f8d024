import { expect, it } from 'vitest'
import { paginateTables, timingTable } from './timing-table.ts'

it('counts down by chapter, and lists optional and appendix slides apart', () => {
  const chapters = [{ no: 1 }, { no: 1 }, { no: 2 }, { no: 3, appendix: true as const }]
  const plan = chapters.map((chapter, i) => ({
    no: i + 1,
    chapter: { ...chapter, title: '' },
    alias: '',
    title: '',
    seconds: [30, 60, 45, 0][i],
    optional: i === 1,
  }))
  expect(timingTable(plan)).toMatchObject({
    seconds: 135,
    chapters: [
      { no: 1, secondsLeft: 135 },
      { no: 3, secondsLeft: 45 },
    ],
    optional: [{ no: 2, seconds: 60, resumeAt: 3 }],
    appendix: [{ no: 4 }],
  })
})

it('continues on further sheets without losing a row', () => {
  const tables = [10, 0, 50, 7].map(length => ({ header: [], rows: Array.from({ length }, (_, i) => [i]) }))
  expect(paginateTables(tables).map(sheet => sheet.map(({ rows }) => rows.length))).toEqual([[10], [41], [9, 7]])
})
