/** The same site loss with a strict topology spread constraint, then with each of its two fixes. */
import { SECOND } from '../../kernel/time.ts'
import type { PlatformDescription } from '../../worlds/platform/description.ts'
import type { Affinity } from '../../worlds/platform/kubernetes/api-types.ts'
import type { Scenario, Step } from '../../run/scenario.ts'
import { UNTIL_AFTER_LEASE_RENEWAL } from './sites.ts'

const OVERLOAD_CAPTION = 'A tombe, Kubernetes attend. Deux pods sur quatre : 300 requêtes, de la place pour 200.'
// Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
// A step happens `plus` µs after its `event`, or else after the previous step.
const siteLossSteps: readonly Step[] = [
  { cue: 'Quatre pods, deux par zone, maxSkew 1. Il en faut trois pour servir tout le monde.', plus: 25 * SECOND },
  { act: { type: 'lose-site', site: 'A' }, plus: UNTIL_AFTER_LEASE_RENEWAL },
  { cue: OVERLOAD_CAPTION, event: 'overloaded', plus: 2 * SECOND },
]

/** Without it zone C, which holds only a control plane, would count too: two pods would be Pending from the start. */
const WORKER_ZONE_AFFINITY: Affinity = {
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [
        { matchExpressions: [{ key: 'topology.kubernetes.io/zone', operator: 'In', values: ['A', 'B'] }] },
      ],
    },
  },
}

const spreadScenario = (
  id: string,
  title: string,
  // hard: DoNotSchedule. honor: the same with nodeTaintsPolicy: Honor. soft: ScheduleAnyway.
  spread: 'hard' | 'honor' | 'soft',
  endingSteps: readonly Step[],
): Scenario => ({
  id,
  title,
  world: 'platform',
  seed: 1,
  description: {
    sites: [{ name: 'A' }, { name: 'B' }, { name: 'C' }],
    hosts: [
      { name: 'esx-a', site: 'A' },
      { name: 'esx-b', site: 'B' },
      { name: 'esx-c', site: 'C' },
    ],
    vms: [
      { name: 'cp2', host: 'esx-b', role: 'control-plane' },
      { name: 'cp1', host: 'esx-a', role: 'control-plane' },
      { name: 'cp3', host: 'esx-c', role: 'control-plane' },
      { name: 'n1', host: 'esx-a', role: 'node' },
      { name: 'n2', host: 'esx-a', role: 'node' },
      { name: 'n3', host: 'esx-b', role: 'node' },
      { name: 'n4', host: 'esx-b', role: 'node' },
    ],
    workloads: [
      {
        name: 'web',
        kind: 'deployment',
        replicas: 4,
        on: ['n1', 'n3', 'n2', 'n4'],
        spread,
        affinity: WORKER_ZONE_AFFINITY,
      },
    ],
    service: { name: 'web', rate: 300, workload: 'web', capacity: 100 },
    settings: { leaseSpread: 0 },
  } satisfies PlatformDescription,
  story: [...siteLossSteps, ...endingSteps],
})

export const spreadTrap = spreadScenario('spread-trap', 'topologySpreadConstraints : le piège', 'hard', [
  {
    cue: 'Les remplaçants restent Pending : la zone morte compte encore, à 0 pod. B est pris pour plein.',
    event: 'pod-pending',
    where: { why: 'spread' },
    nth: 2,
    plus: 15 * SECOND,
  },
])
export const spreadHonor = spreadScenario('spread-honor', 'Remède : nodeTaintsPolicy à Honor', 'honor', [
  {
    cue: 'Avec nodeTaintsPolicy à Honor, la zone morte ne compte plus : les remplaçants naissent sur B.',
    event: 'relieved',
    plus: 2 * SECOND,
  },
])
export const spreadAnyway = spreadScenario('spread-anyway', 'Remède : ScheduleAnyway', 'soft', [
  {
    cue: 'Avec ScheduleAnyway, l’écart n’est qu’un souhait : les remplaçants naissent sur B.',
    event: 'relieved',
    plus: 2 * SECOND,
  },
  { act: { type: 'restore-site', site: 'A' }, plus: 30 * SECOND },
  {
    cue: 'A revient : rien ne se rééquilibre tout seul, les quatre pods restent sur B.',
    event: 'pod-gone',
    nth: 2,
    plus: 15 * SECOND,
  },
])
