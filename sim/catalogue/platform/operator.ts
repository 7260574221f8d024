/**
 * A database operator on B cannot fail over because the API was lost with site A, which held the only control plane or
 * all three. No VM restarts on B: the disks are on A, and the second scenario has no HA licence either.
 */
import { SECOND } from '../../kernel/time.ts'
import type { PlatformDescription } from '../../worlds/platform/description.ts'
import type { Scenario } from '../../run/scenario.ts'
import { UNTIL_AFTER_LEASE_RENEWAL } from './sites.ts'

/** A shop with its database primary on A, and both a replica and the operator on B. */
const shopWithDatabase = {
  sites: [{ name: 'A' }, { name: 'B' }],
  workloads: [
    { name: 'base', kind: 'statefulset', replicas: 2, on: ['n1', 'n2'], volume: 'zone' },
    { name: 'boutique', kind: 'deployment', replicas: 2, on: ['n2', 'n3'] },
    { name: 'operateur', kind: 'deployment', replicas: 1, on: ['n3'] },
  ],
  service: { name: 'boutique', rate: 200, workload: 'boutique', capacity: 200 },
  database: { workload: 'base', operator: { workload: 'operateur', every: 10 * SECOND } },
  settings: { leaseSpread: 0 },
} satisfies Partial<PlatformDescription>

const workerVm = (name: string, host: string) => ({ name, host, role: 'node', disk: 'site' }) as const
const controlPlaneVm = (name: string, host: string) => ({ name, host, role: 'control-plane', disk: 'site' }) as const

export const monoCpLost: Scenario = {
  id: 'mono-cp-lost',
  title: 'Mono control plane : B tourne, personne ne décide',
  world: 'platform',
  seed: 1,
  description: {
    ...shopWithDatabase,
    hosts: [
      { name: 'esx-a', site: 'A' },
      { name: 'esx-b', site: 'B' },
    ],
    vms: [controlPlaneVm('cp1', 'esx-a'), workerVm('n1', 'esx-a'), workerVm('n2', 'esx-b'), workerVm('n3', 'esx-b')],
    clients: [{ name: 'kubectl', site: 'B' }],
  },
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    { cue: 'Le control plane et la base sont sur A. B garde un réplica.', focus: ['base'], plus: 25 * SECOND },
    { act: { type: 'lose-site', site: 'A' }, plus: UNTIL_AFTER_LEASE_RENEWAL },
    {
      cue: 'A tombe. Sur B, le réplica est sain, mais la boutique appelle A.',
      focus: ['base-0', 'clients'],
      event: 'service-changed',
      plus: 5 * SECOND,
    },
    { act: { type: 'crash-pod', pod: 'boutique-1' }, plus: 2 * SECOND },
    { act: { type: 'kubectl', client: 'kubectl', verb: 'get' }, event: 'operator-blocked', plus: SECOND },
    {
      cue: 'L’opérateur voudrait passer au réplica, mais l’API est tombée avec A.',
      focus: ['operateur'],
      event: 'request-ended',
      plus: SECOND,
    },
  ],
}

export const threeZero: Scenario = {
  id: 'three-zero',
  title: '3/0 : l’opérateur qui ne peut rien écrire',
  world: 'platform',
  seed: 1,
  description: {
    ...shopWithDatabase,
    hosts: [...[1, 2, 3].map(i => ({ name: `esx-a${i}`, site: 'A' })), { name: 'esx-b', site: 'B' }],
    vms: [
      ...[1, 2, 3].map(i => controlPlaneVm(`cp${i}`, `esx-a${i}`)),
      workerVm('n1', 'esx-a2'),
      workerVm('n2', 'esx-b'),
      workerVm('n3', 'esx-b'),
    ],
    settings: { ...shopWithDatabase.settings, ha: false },
  },
  story: [
    { cue: 'Trois control planes, tous sur A, et un opérateur sur B.', focus: ['operateur'], plus: 25 * SECOND },
    { act: { type: 'lose-host', host: 'esx-a1' }, plus: UNTIL_AFTER_LEASE_RENEWAL },
    {
      cue: 'Une VM tombe : deux control planes sur trois suffisent.',
      focus: ['cp2', 'cp3'],
      event: 'controller-elected',
      plus: 5 * SECOND,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: 60 * SECOND },
    {
      cue: 'Les trois tombent. Sans licence de bascule, rien ne repart sur B.',
      focus: ['clients'],
      event: 'vm-stuck',
      where: { vm: 'cp2' },
      plus: SECOND,
    },
    {
      cue: 'L’opérateur de B sait quoi faire, mais aucune API ne lui répond.',
      focus: ['operateur'],
      event: 'operator-blocked',
      plus: SECOND,
    },
  ],
}
