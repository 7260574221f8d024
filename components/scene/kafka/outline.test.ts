import { expect, it } from 'vitest'
import { outlineOf } from './outline.ts'

const LEFT = { x: 0, y: 0, width: 100, height: 100 }
const RIGHT = { ...LEFT, x: 200 }
const cornersPerLoop = (path: string) => path.match(/M[^Z]+/g)!.map(loop => loop.match(/Q/g)!.length)

it('goes once round boxes that a bridge joins, and round each without it', () => {
  expect(cornersPerLoop(outlineOf([LEFT, RIGHT, { x: 0, y: 0, width: 300, height: 20 }]))).toEqual([8])
  expect(cornersPerLoop(outlineOf([LEFT, RIGHT]))).toEqual([4, 4])
})
