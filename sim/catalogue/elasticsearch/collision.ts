/** The master fails. The seed makes both survivors campaign at once, so the first election fails and is retried. */
import type { Scenario } from '../../run/scenario.ts'

const ZONES = ['A', 'B', 'C']

export const collision: Scenario = {
  id: 'es-collision',
  title: 'Elasticsearch : deux candidats en même temps',
  world: 'elasticsearch',
  seed: 86,
  description: {
    sites: ZONES.map(name => ({ name })),
    links: ZONES.map((zone, i) => ({ between: [zone, ZONES[(i + 1) % ZONES.length]], latency: 10_000 })),
    nodes: ZONES.map(site => ({ name: `es-${site.toLowerCase()}`, site, roles: ['master'] })),
    indices: [],
    clients: [],
  },
  story: [
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { cue: 'Trois nœuds éligibles. Sans master, chacun tire un délai au hasard.', plus: 3_000_000 },
    { act: { type: 'crash', node: 'es-a' }, plus: 300_000 },
    {
      cue: 'es-a tombe. Deux délais trop proches : chacun vote pour soi.',
      event: 'join-refused',
      nth: 2,
      plus: 30_000,
      focus: ['es-b', 'es-c'],
    },
    {
      cue: 'Nouveau tirage, sur une plage plus large : es-b part seul, il est élu.',
      event: 'mode-changed',
      where: { node: 'es-b', to: 'leader' },
      plus: 300_000,
      focus: ['es-b'],
    },
  ],
}
