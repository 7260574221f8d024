/** Who sends to whom in the Kafka drawing, after a failure made by hand. */
import { expect, it } from 'vitest'
import { exchangesIn, filmAfter } from '../../../tests/support/motion/messages.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'

const CUT = { type: 'cut', from: 'A', to: 'B' }

it('draws replication from the new leader, not from the one that a cut has deposed', async () => {
  const exchanges = exchangesIn(await filmAfter(frozenScenario('kafka-three-sites'), { actions: [CUT], seconds: 60 }))
  expect(exchanges.filter(exchange => exchange.includes('→ b3'))).toEqual(['b2 → b3'])
})
