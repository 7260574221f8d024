/** A copy of the talk's simulations, so that a speaker's edit cannot break their tests. */
import { loadRenderer } from '../../../components/player/worlds.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import scenarios from '../../fixtures/slide-scenarios.json' with { type: 'json' }
import { loadStart } from './explore.ts'

export const frozenStart = (id: string, cue: number) =>
  loadStart(scenarios.find(scenario => scenario.id === id) as Scenario, cue, loadRenderer)
