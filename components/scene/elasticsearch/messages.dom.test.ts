/** Who sends to whom in the Elasticsearch drawing, after a failure made by hand. */
import { describe, expect, it } from 'vitest'
import { exchangesIn, filmAfter } from '../../../tests/support/motion/messages.ts'
import { findMotionFaults } from '../../../tests/support/motion/rules.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'

const CUT = { type: 'cut', from: 'A', to: 'B' }
const LOSE_A = { type: 'lose-site', site: 'A' }
const LAYOUTS = { wide: {}, narrow: { narrow: true }, portrait: { portrait: true } }

describe.each(Object.entries(LAYOUTS))('%s layout', (_, props) => {
  it.each([
    ['a cut stops the checks both ways', CUT, 2, ['es-a → es-b, stopped', 'es-a → tb', 'es-b → es-a, stopped']],
    ['the others call a lost master, as far as its site’s wall', LOSE_A, 2, ['es-b → es-a', 'tb → es-a']],
    ['the new master checks the survivors', LOSE_A, 90, ['es-b → tb']],
  ])('%s', async (_, action, seconds, exchanges) => {
    const frames = await filmAfter(frozenScenario('es-tiebreaker'), { cue: 1, actions: [action], seconds }, props)
    expect(exchangesIn(frames)).toEqual(exchanges)
    expect(findMotionFaults(frames)).toEqual([])
  })

  it('draws no check between two masters that have removed each other', async () => {
    const frames = await filmAfter(frozenScenario('es-minimum-master-nodes'), { actions: [CUT], seconds: 120 }, props)
    expect(frames[0].markup.match(/class="crown"/g)).toHaveLength(2)
    expect(exchangesIn(frames)).toEqual([])
  })
})
