/**
 * APIs that `sim/` may not use, so that a run is identical in Node, Chromium and Firefox.
 *
 * Clocks, timers, randomness and locale depend on the host. The transcendental functions of `Math` differ in the last
 * bit between engines. `Math.sqrt` is exactly specified by IEEE 754, so it is allowed.
 */

const EXACT_FUNCTIONS = /^(?:abs|ceil|clz32|floor|fround|imul|max|min|round|sign|sqrt|trunc)$/

/** Any other function, so that one which JavaScript adds is refused until someone has checked it. */
const TRANSCENDENTAL_FUNCTIONS = Object.getOwnPropertyNames(Math).filter(
  name => typeof Reflect.get(Math, name) === 'function' && name !== 'random' && !EXACT_FUNCTIONS.test(name),
)

const HOST_GLOBALS = [
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'requestAnimationFrame',
  'crypto',
  'process',
  'window',
  'document',
  'navigator',
  'localStorage',
  'fetch',
  'Intl',
]

export const determinism = {
  'no-restricted-globals': [
    'error',
    ...HOST_GLOBALS.map(name => ({
      name,
      message:
        'sim/ is a pure function of its inputs: time and randomness come from sim/kernel, and nothing comes from the machine.',
    })),
  ],
  'no-restricted-properties': [
    'error',
    { object: 'Math', property: 'random', message: 'Draw from a named random stream of sim/kernel.' },
    ...TRANSCENDENTAL_FUNCTIONS.map(property => ({
      object: 'Math',
      property,
      message: 'Engines differ in its last bit: use integers, tables or Math.sqrt.',
    })),
    ...['toLocaleString', 'localeCompare', 'toLocaleUpperCase', 'toLocaleLowerCase'].map(property => ({
      property,
      message: 'It depends on the reader’s locale.',
    })),
  ],
  'no-restricted-syntax': [
    'error',
    {
      selector: 'BinaryExpression[operator="**"], AssignmentExpression[operator="**="]',
      message: 'Engines differ in its last bit: multiply, or use a table.',
    },
    {
      selector: 'TSEnumDeclaration, TSParameterProperty',
      message: 'Plain Node runs sim/: only types that can be stripped.',
    },
    {
      selector: 'VariableDeclarator[init.name="v"]',
      message: 'Using valibot’s namespace as a value bundles all of it: import the functions by name.',
    },
  ],
} as const
