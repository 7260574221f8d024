/** Validates every picture's data. */
import { readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { frameAt, type Picture } from '../../core/drawing/picture.ts'
import { fitText } from '../scene/kit/text.ts'

const folder = fileURLToPath(new URL('../../core/drawing/pictures/', import.meta.url))
const names = readdirSync(folder)
  .filter(file => file.endsWith('.ts'))
  .map(file => file.slice(0, -'.ts'.length))
  .sort()

describe.each(names)('picture %s', name => {
  const load = async () => ((await import(`../../core/drawing/pictures/${name}.ts`)) as { default: Picture }).default

  it('has the same members, settings and commands in portrait, at every click', async () => {
    const picture = await load()
    const contentAt = (version: Picture, click: number) => {
      const { zones, things } = frameAt(version, click)
      const labels = [...zones, ...things.filter(({ kind }) => !['text', 'icon'].includes(kind))].map(
        each => each.label,
      )
      const words = things.flatMap(({ lines = [] }) => lines.flatMap(({ text }) => text.split(' ')))
      const { caption } = version.steps?.[click - 1] ?? version
      return { caption, labels: labels.filter(Boolean), words: words.filter(Boolean).sort() }
    }
    for (let click = 0; click <= (picture.steps?.length ?? 0); click++)
      expect(contentAt(picture.portrait ?? picture, click)).toEqual(contentAt(picture, click))
  })

  it.each(['landscape', 'portrait'])('has valid ids and labels that fit in %s, at every click', async orientation => {
    const landscape = await load()
    const picture = (orientation === 'portrait' && landscape.portrait) || landscape
    const captionFit = picture === landscape ? { size: 34, lines: 1 } : { size: 28, lines: 2 }
    const [width, height] = picture.size
    for (let click = 0; click <= (picture.steps?.length ?? 0); click++) {
      const { zones, things } = frameAt(picture, click)
      const { caption = '' } = picture.steps?.[click - 1] ?? picture
      const ids = [...zones, ...things].flatMap(({ id }) => id ?? [])
      expect(new Set(ids).size).toBe(ids.length)
      for (const {
        kind,
        size = 28,
        at: [x, y, w, h],
        label,
      } of things) {
        expect([x >= 0, y >= 0, x + w <= width, y + h <= height], label).toEqual([true, true, true, true])
        if (kind === 'text') expect(fitText(label, { size, width: w, lines: 2 }).size, label).toBe(size)
      }
      expect(fitText(caption, { ...captionFit, width }).size, caption).toBe(captionFit.size)
    }
    for (const step of picture.steps ?? []) {
      expect(picture.things.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(step.things ?? {})))
      expect(picture.arrows.map(({ from, to }) => `${from}→${to}`)).toEqual(
        expect.arrayContaining([...(step.dropArrows ?? [])]),
      )
    }
  })
})
