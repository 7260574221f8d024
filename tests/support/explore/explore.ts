/** Walks the sequences of site and link failures and repairs that a visitor can play from a cue. */
import { loadWorldWithInvariants } from '../../../sim/commands/tooling.ts'
import { createRandomChoices } from '../../../sim/kernel/random-choices.ts'
import { MS } from '../../../sim/kernel/time.ts'
import { cuesOf, type Scenario } from '../../../sim/run/scenario.ts'
import { toWorldId } from '../../../sim/run/worlds.ts'
import { replay } from './replay.ts'
import {
  act,
  addViolation,
  beginSequence,
  forkSequence,
  offeredActions,
  probe,
  repairAll,
  sendProbe,
  wait,
  type Sequence,
} from './sequence.ts'
import type { Report, Start } from './types.ts'
import { EXPLORATIONS } from './worlds/index.ts'

const MAX_ACTIONS = 3

export const firstAndLastCue = (scenario: Scenario) => [...new Set([0, cuesOf(scenario).length - 1])]

/** @param loadRenderer is passed in because only Vite can load a scene */
export async function loadStart(
  scenario: Scenario,
  cue: number,
  loadRenderer: (world: string) => Promise<Start['renderer']>,
): Promise<Start> {
  const [world, renderer] = [await loadWorldWithInvariants(scenario.world), await loadRenderer(scenario.world)]
  return { scenario, cue, world, renderer, exploration: EXPLORATIONS[toWorldId(scenario.world)] }
}

/** Plays every sequence, as a tree: each action settles, and its state is copied for each next one. */
export async function exploreAll(start: Start, report: Report, maxActions = MAX_ACTIONS): Promise<void> {
  async function extend(parent: Sequence): Promise<void> {
    for (const action of offeredActions(parent)) {
      const sequence = forkSequence(parent)
      await reportingErrors(sequence, async () => {
        if (!act(sequence, action)) return
        report.sequences++
        await wait(sequence)
        // On a copy, so that the scene is also seen when no client has asked for anything.
        if (start.exploration.probe) await probe(forkSequence(sequence))
        if (sequence.log.length < maxActions) await extend(sequence)
        await repairAll(sequence)
      })
    }
  }
  await extend(await beginSequence(start, report))
}

/** Plays one sequence per seed. Half of its actions are followed by the next before the world has settled. */
export async function exploreAtRandom(start: Start, report: Report, seeds: readonly number[]): Promise<void> {
  const root = await beginSequence(start, report)
  const hurriedWaits = [MS, ...start.exploration.lookTimes.slice(0, -1)]
  for (const seed of seeds) {
    const { pick, chance, between } = createRandomChoices(seed, `${start.scenario.id}/${start.cue}`)
    const sequence = forkSequence(root)
    report.randomSequences++
    await reportingErrors(sequence, async () => {
      for (let i = 0; i < MAX_ACTIONS && offeredActions(sequence).length > 0; i++) {
        if (chance(0.5)) sendProbe(sequence)
        act(sequence, pick(offeredActions(sequence)))
        const isHurried = chance(0.5)
        await wait(sequence, isHurried ? between(1, pick(hurriedWaits) / MS) * MS : undefined)
        if (!isHurried && chance(0.5)) await probe(sequence)
      }
      await repairAll(sequence)
      replay(sequence)
    })
  }
}

async function reportingErrors(sequence: Sequence, play: () => Promise<void>): Promise<void> {
  await play().catch((error: Error) => addViolation(sequence, `throws: ${error.stack?.split('\n', 2).join()}`))
}
