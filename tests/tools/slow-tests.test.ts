import { globSync } from 'node:fs'
import { expect, it } from 'vitest'
import { filesForSuite, SLOW_TESTS } from './slow-tests.ts'

const PROJECT = { include: ['tests/{release/commands,tools/steps}.test.ts'], exclude: ['**/*.long.test.ts'] }

it('gives a listed file to the rest only, and any other to the quick suite only', () => {
  expect(filesForSuite('rest', PROJECT)).toEqual({ ...PROJECT, include: ['tests/release/commands.test.ts'] })
  expect(filesForSuite('quick', PROJECT)).toEqual({ ...PROJECT, include: ['tests/tools/steps.test.ts'] })
})

it.each([undefined, 'long'])('keeps every file when the suite is %s', suite => {
  expect(filesForSuite(suite, PROJECT)).toEqual(PROJECT)
})

it('has no pattern that matches nothing', () => {
  expect(SLOW_TESTS.filter(pattern => globSync(pattern).length === 0)).toEqual([])
})
