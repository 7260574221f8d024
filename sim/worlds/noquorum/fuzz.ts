/**
 * Generates and runs fuzz cases with partitions, writes and reads. After all links are restored, the store must
 * converge on one primary and one value per key. Lost writes are expected, since this simulated store has no quorum.
 */
import { createFuzz, type CheckedRunner, type FuzzFailure, type FuzzCaseOf } from '../../kernel/fuzz.ts'
import type { Engine } from '../../kernel/world.ts'
import { createRandomChoices } from '../../kernel/random-choices.ts'
import type { Action } from './actions.ts'
import type { Description } from './description.ts'
import type { State } from './state.ts'
import { noquorum } from './world.ts'

export type FuzzCase = FuzzCaseOf<Description, Action>

/** Time allowed to converge, µs. Covers two failover timeouts and a log merge. */
const RECOVERY_TIMEOUT = 5_000_000

/** The duration is in µs. */
export function generateFuzzCase(seed: number, duration: number): FuzzCase {
  // The stream's name is part of the seed: another name would generate other cases.
  const { below: randomBelow, pick } = createRandomChoices(seed, 'storm')
  const sites = ['A', 'B', 'C'].slice(0, 2 + randomBelow(2))
  const members = Array.from({ length: 2 + randomBelow(4) }, (_, i) => ({
    name: `m${i + 1}`,
    site: sites[i % sites.length],
  }))
  const clients = sites.map((site, i) => ({
    name: `c${i + 1}`,
    site,
    endpoints: [...members.filter(m => m.site === site), ...members.filter(m => m.site !== site)].map(m => m.name),
  }))
  const randomAction = (): Action => {
    const [from, to] = [pick(sites), pick(sites)]
    const { name: client } = pick(clients)
    return pick<Action>([
      { type: 'cut', from, to },
      { type: 'heal', from, to },
      { type: 'write', client, key: pick(['x', 'y']) },
      { type: 'write', client },
      { type: 'read', client },
    ])
  }
  const actions: { at: number; action: Action }[] = []
  for (let at = randomBelow(500_000); at < duration; at += 20_000 + randomBelow(1_500_000))
    actions.push({ at, action: randomAction() })
  return { description: { sites: sites.map(name => ({ name })), members, clients }, actions, until: duration }
}

export const fuzz = createFuzz(noquorum, healAndCheck)

function healAndCheck(engine: Engine<State>, watch: CheckedRunner): FuzzFailure | null {
  const { state, kernel } = engine
  for (const from of state.network.sites)
    for (const to of state.network.sites) noquorum.act(state, kernel, { type: 'heal', from, to })
  return watch(engine, kernel.now + RECOVERY_TIMEOUT) ?? checkConvergence(engine)
}

/** In the reported property ids, `calm/` means "after all links are restored". */
function checkConvergence({ state: { members, requests }, kernel: { now } }: Engine<State>): FuzzFailure | null {
  const unmet = (property: string, sentence: string): FuzzFailure => ({ at: now, property, sentence })
  const primaries = members.filter(m => m.isPrimary).map(m => m.name)
  if (primaries.length !== 1)
    return unmet('calm/one-primary', `${primaries.length} primaries once all is healed: ${primaries.join(', ')}`)
  const keys = new Set(members.flatMap(m => [...m.store.keys()]))
  const divergentKey = [...keys].find(key => new Set(members.map(m => m.store.get(key)?.requestId)).size > 1)
  if (divergentKey !== undefined)
    return unmet('calm/one-value', `members hold different values of ${divergentKey} once all is healed`)
  const stuckRequest = requests.find(r => r.answeredAt < 0 && members.some(m => m.queuedRequestIds.includes(r.id)))
  return stuckRequest ? unmet('calm/progress', `request ${stuckRequest.id} still waits once all is healed`) : null
}
