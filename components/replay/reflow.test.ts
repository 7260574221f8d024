import { expect, it } from 'vitest'
import { canReflow } from './reflow.ts'

it.each(['cover', 'chapter', 'default', 'scene', 'split'])('lays out a %s slide again for a phone', layout => {
  expect(canReflow(layout, {})).toBe(true)
})

it('keeps the shape of a slide that depends on the wide canvas', () => {
  expect(canReflow('image-right', {})).toBe(false)
  expect(canReflow('default', { dragPos: { logo: '700,40,200,100' } })).toBe(false)
  expect(canReflow('default', { portrait: false })).toBe(false)
})
