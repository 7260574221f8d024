import { expect, it } from 'vitest'
import { describeUses, exportPath, parseFormats } from './export.ts'

it('writes by default the PDF for the conference, and names it before the other files', () => {
  const lines = describeUses(parseFormats(undefined))
  const filesOf = (line: string) => line.match(/exports\/\S+/g)
  expect(lines.map(filesOf)).toEqual([
    [exportPath('pdf-per-slide')],
    [exportPath('handout'), exportPath('summary')],
    [exportPath('pdf')],
  ])
  expect(lines[0]).toContain('conférence')
})

it('advises only files that were written', () => {
  expect(describeUses(['timing'])).toEqual([])
  expect(describeUses(['summary']).join()).not.toContain(exportPath('handout'))
})
