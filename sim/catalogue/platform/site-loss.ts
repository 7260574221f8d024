/**
 * A site is lost while the control plane keeps quorum. Of four applications, one has a second replica, one is
 * rescheduled, one is pinned to a lost node, and one needs an administrator.
 */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario } from '../../run/scenario.ts'
import { UNTIL_AFTER_LEASE_RENEWAL } from './sites.ts'

export const siteLoss: Scenario = {
  id: 'site-loss',
  title: 'Perte d’un site : quatre applications, quatre sorts',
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
      { name: 'n3', host: 'esx-a', role: 'node' },
      { name: 'n4', host: 'esx-a', role: 'node' },
      { name: 'n5', host: 'esx-b', role: 'node' },
      { name: 'n6', host: 'esx-b', role: 'node' },
    ],
    // `on`: initial nodes. `pinned`: the only possible node. A `shared` volume is ReadWriteMany, a `single` one RWO.
    workloads: [
      { name: 'vitrine', kind: 'deployment', replicas: 2, on: ['n3', 'n5'], spread: 'soft' },
      { name: 'photos', kind: 'deployment', replicas: 1, on: ['n1'], volume: 'shared' },
      { name: 'imprimante', kind: 'deployment', replicas: 1, on: ['n4'], pinned: 'n4' },
      { name: 'commandes', kind: 'statefulset', replicas: 1, on: ['n2'], volume: 'single' },
    ],
    service: { name: 'vitrine', rate: 100, workload: 'vitrine', capacity: 150 },
    // Kubelets renew their Leases together, so A's nodes become NotReady together.
    settings: { leaseSpread: 0 },
  },
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    {
      cue: 'Quatre applications de la boutique. Si A tombe, que deviennent-elles ?',
      focus: ['vitrine'],
      plus: 25 * SECOND,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: UNTIL_AFTER_LEASE_RENEWAL },
    {
      cue: 'A s’éteint. La vitrine, en double, répond encore depuis B.',
      focus: ['vitrine-2'],
      event: 'service-changed',
      plus: 3 * SECOND,
    },
    {
      cue: 'Passé 50 s, Kubernetes sait que A ne répond plus. Il attend 5 min.',
      focus: ['kubectl'],
      event: 'node-not-ready',
      nth: 4,
      plus: SECOND,
    },
    {
      cue: 'Les photos renaissent sur B. L’imprimante attend son nœud.',
      focus: ['photos-2', 'imprimante'],
      event: 'pod-evicted',
      where: { workload: 'imprimante' },
      plus: 3 * SECOND,
      // A question to the audience. The right answer is the one whose event happens first.
      bet: {
        question: 'Qui renaît le premier sur B ?',
        answers: [
          ['photos', 'photos'],
          ['imprimante', 'imprimante'],
          ['commandes', 'commandes'],
        ].map(([text, workload]) => ({ text, event: 'pod-ready', where: { workload } })),
      },
    },
    { act: { type: 'out-of-service', node: 'n2' }, plus: 30 * SECOND },
    {
      cue: 'Machine éteinte, vérifié : le taint out-of-service libère les commandes.',
      focus: ['commandes', 'kubectl'],
      event: 'pod-ready',
      where: { workload: 'commandes' },
      plus: 500_000,
    },
  ],
}
