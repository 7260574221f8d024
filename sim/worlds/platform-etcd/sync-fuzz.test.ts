/** The platform skips what cannot have changed. These tests compute it anyway, under random faults. */
import { expect, it } from 'vitest'
import { seedsForSuite } from '../../../tests/support/amount.ts'
import { nestedKernel } from '../../kernel/nest.ts'
import { createEngine, runUntil, stepEngine, type Engine } from '../../kernel/world.ts'
import { canAcknowledgeWritesVia } from '../etcd/clients/availability.ts'
import type { HealthView } from '../platform/view.ts'
import { generateFuzzCase } from './fuzz-case.ts'
import { leaderRevisionOf } from './store.ts'
import type { PlatformEtcdState } from './sync.ts'
import { platformEtcd } from './world.ts'

const SEEDS = seedsForSuite(40, 500)
const EVENTS_PER_VIEW = 500

/** Yields the engine after each event and each action of a fuzz case. */
function* play(seed: number): Generator<Engine<PlatformEtcdState>> {
  const { description, actions, until } = generateFuzzCase(seed)
  const engine = createEngine(platformEtcd, description, { seed })
  for (const { at, action } of actions) {
    while (stepEngine(engine, at)) yield engine
    runUntil(engine, at)
    if (platformEtcd.act(engine.state, engine.kernel, action) === null) yield engine
  }
  while (stepEngine(engine, until)) yield engine
}

function findStaleValue({ state, kernel }: Engine<PlatformEtcdState>): string | null {
  const { members } = state.store
  const { serving, knowsLeader } = state.platform.store!
  const storeKernel = nestedKernel(kernel, state.storeOffsets)
  const revision = Math.max(...members.map(leaderRevisionOf))
  if (revision >= 0 && revision !== state.revision) return 'revision'
  if (members.some(({ node }, i) => knowsLeader[i] !== Boolean(node?.lead))) return 'knowsLeader'
  const isStale = members.some((member, i) => serving[i] !== canAcknowledgeWritesVia(state.store, storeKernel, member))
  return isStale ? 'serving' : null
}

it('never keeps a stale value of etcd', () => {
  for (const seed of SEEDS) {
    let stale: string | null = null
    for (const engine of play(seed)) stale ??= findStaleValue(engine)
    expect(stale, `seed ${seed}`).toBeNull()
  }
})

it('has a health view that is part of its whole view', () => {
  for (const seed of SEEDS) {
    let eventCount = 0
    for (const { state, kernel } of play(seed)) {
      if (eventCount++ % EVENTS_PER_VIEW !== 0) continue
      const view = platformEtcd.view(state, kernel)
      const vms = view.vms.filter(vm => vm.role === 'control-plane')
      expect({ ...view, vms }, `seed ${seed}`).toMatchObject(platformEtcd.healthView!(state, kernel) as HealthView)
    }
  }
})
