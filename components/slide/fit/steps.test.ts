import { expect, it } from 'vitest'
import { firstStepThat, stepsOf } from './steps.ts'

it('takes the text to its floor, then the images, and the diagrams last', () => {
  const steps = stepsOf(1)
  expect(steps[0]).toEqual({ scale: 1, imageShare: 1, diagramShare: 1, minTextPx: 12 })
  expect(steps.find(step => step.imageShare < 1)).toMatchObject({ scale: 0.6, diagramShare: 1 })
  expect(steps.find(step => step.diagramShare < 1)).toMatchObject({ scale: 0.6, imageShare: 0 })
  expect(steps.at(-1)).toEqual({ scale: 0.6, imageShare: 0, diagramShare: 0, minTextPx: 12 })
})

it('takes the text of a zoomed-out slide under 12 px only when nothing else is left', () => {
  const steps = stepsOf(0.8)
  expect(steps.find(step => step.minTextPx < 12)).toMatchObject({ scale: 0.6, imageShare: 0, diagramShare: 0 })
  expect(steps.at(-1)!.minTextPx).toBe(9)
})

it('takes a zoomed-in slide down to the sizes of any other', () => {
  expect(stepsOf(1.5).at(-1)).toMatchObject({ scale: 0.4, minTextPx: 12 })
})

it('finds the largest size that fits, or else the smallest', () => {
  const steps = stepsOf(1)
  for (const step of steps) expect(firstStepThat(each => steps.indexOf(each) >= steps.indexOf(step), steps)).toBe(step)
  expect(firstStepThat(() => false, steps)).toBe(steps.at(-1))
})
