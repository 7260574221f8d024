import { expect, it } from 'vitest'
import { findMissingLines, printedCheckOf } from './printed-check.ts'

const COMMAND = `#   kubectl get cluster base -o jsonpath='\n#     a={.spec.a}\n#     b={.spec.b}'\n`
const check = printedCheckOf(`${COMMAND}#\n# Vous devez lire :\n#     a=1\n#     b=\n`)

it('separates the command from its output', () => {
  expect(check).toEqual({
    command: `kubectl get cluster base -o jsonpath='\n  a={.spec.a}\n  b={.spec.b}'`,
    expected: ['a=1', 'b='],
  })
})

it.each([
  ['\n  a=1\n  b=\n', []],
  ['a=10\nb=', ['a=1']],
  ['a=1\nb={}', ['b=']],
  ['', ['a=1', 'b=']],
])('finds that the output %j lacks %j', (output, missing) => {
  expect(findMissingLines(check, output)).toEqual(missing)
})

it('refuses a command without an expected output, which any database would pass', () => {
  expect(() => printedCheckOf(COMMAND)).toThrow()
})
