import { expect, it } from 'vitest'
import { keyClickOf } from './slide-content.ts'

it.each([
  [{ clicks: 4 }, 4],
  [{ clicks: 4, keyClick: 0, handoutCues: [2] }, 0],
  [{ clicks: 4, handoutCues: [1, 3] }, 3],
])('the key frame of %j is at click %i', (frontmatter, click) => {
  expect(keyClickOf(frontmatter)).toBe(click)
})
