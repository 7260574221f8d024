import { expect, it, onTestFinished, vi } from 'vitest'
import { describeUses, exportPath, formatsWithoutAppendix, parseFormats } from './export.ts'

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

it('writes the speakers’ files to private/, unless every file is public', () => {
  const privateFormats = () => parseFormats(['all']).filter(format => exportPath(format).startsWith('private/'))
  expect(privateFormats()).toEqual(['html', 'timing', 'script'])
  vi.stubEnv('DECK_PUBLIC', '1')
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(privateFormats()).toEqual([])
})

it('leaves the appendix out of the slides only, by default those for the conference', () => {
  expect(formatsWithoutAppendix(undefined)).toEqual(['pdf-per-slide'])
  expect(formatsWithoutAppendix(['pdf,pptx'])).toEqual(['pdf', 'pptx'])
  expect(() => formatsWithoutAppendix(['pdf,script'])).toThrow('pdf-per-slide')
})
