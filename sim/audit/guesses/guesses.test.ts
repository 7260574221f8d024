import { expect, it } from 'vitest'
import * as names from './names.ts'
import * as programs from './programs.ts'
import * as replication from './replication.ts'
import * as settings from './settings.ts'

it.each(Object.entries({ ...names, ...programs, ...replication, ...settings }))(
  '%s matches its examples and spares the others',
  (_, guess) => {
    const { matches, spares } = guess.examples
    expect(Math.min(matches.length, spares.length)).toBeGreaterThan(0)
    expect([...matches, ...spares].filter(text => text.search(guess) >= 0)).toEqual(matches)
  },
)
