/** The same partition with and without a quorum. All waits are fixed, so the two runs can be shown side by side. */
import type { Scenario, Step } from '../../run/scenario.ts'
import { twoSites } from '../sites.ts'
import { act, etcdCluster, cue, kubectlOnEachSite, setImage } from './steps.ts'

type Captions = readonly [healthy: string, cut: string, written: string, healed: string]

const partitionSteps = ([healthyCaption, cutCaption, writtenCaption, healedCaption]: Captions): Step[] => [
  // `plus`: µs after the previous step. `cue` pauses on a caption and highlights the elements named last.
  { ...setImage('v1', 'kubectl A'), plus: 4_000_000 },
  cue(healthyCaption, { plus: 50_000 }),
  act({ type: 'cut', from: 'A', to: 'B' }),
  cue(cutCaption, { plus: 3_020_000 }, 'A–B', 'm3'),
  setImage('v2', 'kubectl A'),
  setImage('v3', 'kubectl B'),
  // Outlasts the member's 7 s timeout, so that the write cannot succeed once the link is back.
  cue(writtenCaption, { plus: 8_000_000 }, 'kubectl B'),
  act({ type: 'heal', from: 'A', to: 'B' }),
  cue(healedCaption, { plus: 2_000_000 }, 'kubectl A'),
]

export const withQuorum: Scenario = {
  id: 'shop-one-quorum',
  title: 'Deux déploiements, un seul « OK »',
  ...etcdCluster(kubectlOnEachSite, { settings: {} }),
  story: partitionSteps([
    'Pour écrire, il faut deux voix.',
    'm3, seul, demande des voix.',
    '« OK » pour A, rien pour B.',
    'La v2, confirmée, est partout.',
  ]),
}

export const withoutQuorum: Scenario = {
  id: 'shop-split-brain',
  title: 'Contre-modèle : deux déploiements, deux « OK »',
  world: 'noquorum',
  seed: 17,
  description: { sites: twoSites.sites, members: twoSites.members, clients: kubectlOnEachSite },
  story: partitionSteps([
    'Pour écrire, une voix suffit.',
    'm3, seul, se nomme leader.',
    '« OK » pour A, « OK » pour B.',
    'La v2, confirmée, est perdue.',
  ]),
}
