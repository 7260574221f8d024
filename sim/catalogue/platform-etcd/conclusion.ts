/** The two layouts whose API returns without an operator after a site loss: VM failover, and a third zone. */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario, Step } from '../../run/scenario.ts'
import type { PlatformDescription } from '../../worlds/platform/description.ts'
import { controlPlanesOn, sitesWithHosts } from './layouts.ts'

const getNodes = { type: 'kubectl', client: 'kubectl', verb: 'get', resource: 'nodes' }

export const twoOneFailover: Scenario = {
  id: 'two-one-failover',
  title: '2/1 : vSphere HA relance les VM de A sur B',
  world: 'platform-etcd',
  seed: 2,
  description: {
    sites: sitesWithHosts('A', 'B', 'C').sites,
    hosts: sitesWithHosts('A', 'B').hosts,
    vms: controlPlanesOn(['A', 'A', 'B'], 'stretched'),
    storage: { witness: 'C', preferred: 'A' },
    clients: [{ name: 'kubectl', site: 'B' }],
  } satisfies PlatformDescription,
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    { cue: 'Stockage hyperconvergé : chaque disque est écrit sur A et sur B.', focus: ['disks'], plus: 25 * SECOND },
    { act: { type: 'lose-site', site: 'A' }, plus: 5 * SECOND },
    { cue: 'A s’éteint. Une voix sur trois : le quorum est perdu.', focus: ['cp3'], plus: 17_500_000 },
    {
      cue: 'Grâce au témoin, B garde les disques : vSphere HA y relance les VM.',
      focus: ['disks', 'witness'],
      event: 'vm-booting',
      plus: 3 * SECOND,
    },
    { act: getNodes, event: 'api-restored', plus: SECOND },
    {
      cue: 'Raft élit un leader, kubectl répond. Personne n’est intervenu.',
      focus: ['cp1', 'cp2'],
      event: 'request-ended',
      where: { outcome: 'ok' },
      plus: SECOND,
    },
  ],
}

/** Each cue waits until kubectl reports the lost control plane as NotReady. */
const loseZone = (site: string, cue: string, focus: string[]): Step[] => [
  { act: { type: 'lose-site', site }, plus: 5 * SECOND },
  { cue, focus, event: 'node-not-ready', plus: SECOND },
]
const restoreZone = (site: string, cue: string, focus: string[]): Step[] => [
  { act: { type: 'restore-site', site }, plus: SECOND },
  { cue, focus, event: 'node-ready', plus: SECOND },
]

export const eachZoneLost: Scenario = {
  id: 'each-zone-lost',
  title: 'Trois zones : l’API survit à la perte de chacune',
  world: 'platform-etcd',
  seed: 2,
  description: { ...sitesWithHosts('A', 'B', 'C'), vms: controlPlanesOn(['A', 'B', 'C']) },
  story: [
    { cue: 'Chaque zone a un control plane, et une voix sur trois.', focus: ['cp3'], plus: 25 * SECOND },
    ...loseZone('A', 'On perd A : B et C élisent un leader, et l’API répond.', ['cp2', 'cp3']),
    ...restoreZone('A', 'A revient : trois voix de nouveau.', ['cp1']),
    ...loseZone('B', 'On perd B : A et C gardent le quorum.', ['cp1', 'cp3']),
    ...restoreZone('B', 'B revient à son tour.', ['cp2']),
    ...loseZone('C', 'On perd C : ça tient toujours, sans intervention.', ['cp1', 'cp2']),
  ],
}
