/** What the picture and the banner say of a client that has not written since a failure. */
import { expect, it } from 'vitest'
import { SECOND } from '../../../sim/kernel/time.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import type { ElasticView } from '../../../sim/ui/elasticsearch.ts'
import { elasticsearch } from '../../../sim/worlds/elasticsearch/world.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'
import { stating } from '../../../tests/support/stating.ts'
import { clientStatusOf } from './footer.ts'
import { verdictOf } from './verdict.ts'

const scenario = frozenScenario('es-tiebreaker')
const WRITE = { type: 'index', client: 'cB' }
/** The first cue at which three nodes vote: es-a is the master, and a1 has the primary. */
const start = cueInstant(openRun(elasticsearch, scenario), 1)

/** One action a second, then a wait. */
function viewAfter(actions: readonly { type: string; [field: string]: string }[], seconds: number): ElasticView {
  const log = actions.map((action, i) => ({ at: start + i * SECOND, id: String(i), action }))
  return frameAt<ElasticView>(openRun(elasticsearch, scenario, log), log.at(-1)!.at + seconds * SECOND).view
}

it.each([
  ['on peut écrire', 'ok', [{ type: 'lose-site', site: 'C' }]],
  ['on peut écrire', 'ok', [{ type: 'cut', from: 'A', to: 'C' }]],
  ['écritures bloquées', 'waiting', [{ type: 'lose-site', site: 'A' }]],
  ['écritures bloquées', 'waiting', [{ type: 'cut', from: 'A', to: 'B' }]],
])('says “%s” when the next write is %s a second later: %j', (text, outcome, failures) => {
  const view = viewAfter([WRITE, ...failures], 1)
  expect(view.clients[0].requests).toMatchObject([{ outcome: 'ok' }])
  expect(clientStatusOf(view, view.clients[0], false).text).toBe(text)
  expect(viewAfter([WRITE, ...failures, WRITE], 1).clients[0].requests[1].outcome).toBe(outcome)
})

it.each([
  [true, { type: 'cut', from: 'A', to: 'B' }],
  [true, { type: 'lose-site', site: 'B' }],
  [false, { type: 'lose-site', site: 'C' }],
])('draws a client that has sent nothing as blocked (%s) when the banner says so: %j', (isBlocked, failure) => {
  const view = viewAfter([failure], 1)
  const { isIdle, face } = clientStatusOf(view, view.clients[0], false, { hasUserActed: true })
  expect(verdictOf(view).headline.includes('ne peut pas écrire')).toBe(isBlocked)
  expect([isIdle, face.tone]).toEqual(isBlocked ? [false, 'bad'] : [true, 'ink'])
})

it('says that writes wait while the primary cannot reach its replica', () => {
  const view = viewAfter([WRITE, { type: 'cut', from: 'A', to: 'B' }], 1)
  const besidePrimary = { ...view.clients[0], site: 'A', contacts: ['a1'] }
  expect(clientStatusOf(view, besidePrimary, false).text).toBe('écritures en attente')
})

it('names a client by its site in the banner, as the picture gives it no name', () => {
  const { headline } = verdictOf(viewAfter([{ type: 'lose-site', site: 'B' }], 1))
  expect(headline).toEqual(stating('es-a', 'client', 'B', 'ne peut pas écrire'))
})
