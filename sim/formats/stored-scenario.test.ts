import { expect, it } from 'vitest'
import released from '../../tests/support/released/53439ae0/scenarios.json' with { type: 'json' }
import { scenarios } from '../../tests/support/scenarios.ts'
import * as api from '../index.ts'
import { encodeLink, readPayload } from './link.ts'
import { openShared, writeTrace } from './trace-file.ts'
import { loadWorld } from '../run/worlds.ts'

it('writes a scenario with its released field names: in a link, in a trace and through the package API', async () => {
  const [scenario] = scenarios
  const run = { scenario, seed: scenario.seed, settings: {}, log: [], at: 0 }
  expect(readPayload(encodeLink(run, { whole: true })).story).toEqual({ whole: released[0] })
  expect(JSON.parse(writeTrace(run, openShared(run, await loadWorld(scenario.world)))).told).toEqual(released[0])
  expect(api.scenarios).toEqual(released)
  expect((await api.openRun(released[0])).scenario).toEqual(released[0])
})
