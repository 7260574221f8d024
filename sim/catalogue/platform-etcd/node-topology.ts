/**
 * A strict spread constraint counts every labelled zone, even one where no pod can run: a lost site, or a zone that
 * holds only a control plane. `nodeTaintsPolicy: Honor` leaves both out.
 */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario, Step } from '../../run/scenario.ts'
import type { PlatformDescription } from '../../worlds/platform/description.ts'
import { UNTIL_AFTER_LEASE_RENEWAL } from '../platform/sites.ts'
import { controlPlanesOn, hostOf, sitesWithHosts } from './layouts.ts'

const labels = { 'topology.kubernetes.io/region': 'paris' }

/**
 * A shop with one pod on each worker, and one VM per entry of the two lists of sites.
 * @param spread `hard` is a DoNotSchedule zone constraint, and `honor` adds nodeTaintsPolicy: Honor
 */
function spreadShop(controlPlaneSites: string[], workerSites: string[], spread: 'hard' | 'honor'): PlatformDescription {
  const nodes = workerSites.map((site, i) => ({ name: `n${i + 1}`, host: hostOf(site), role: 'node' as const }))
  const nodeNames = nodes.map(node => node.name)
  return {
    ...sitesWithHosts(...new Set(controlPlaneSites)),
    vms: [...controlPlanesOn(controlPlaneSites), ...nodes].map(vm => ({ ...vm, labels })),
    workloads: [{ name: 'boutique', kind: 'deployment', replicas: nodeNames.length, on: nodeNames, spread }],
    service: { name: 'boutique', rate: 75 * nodeNames.length, workload: 'boutique', capacity: 100 },
    clients: [{ name: 'kubectl', site: 'A' }],
    settings: { leaseSpread: 0 },
  }
}

const onTwoSites = (spread: 'hard' | 'honor') => spreadShop(['A', 'A', 'B'], ['A', 'A', 'B', 'B'], spread)

/** B holds the minority of control planes, so the scheduler keeps running. */
const loseSiteB = (cue: string): Step[] => [
  { act: { type: 'lose-site', site: 'B' }, plus: UNTIL_AFTER_LEASE_RENEWAL },
  { cue, focus: ['clients'], event: 'overloaded', plus: 2 * SECOND },
]

export const topologyTrap: Scenario = {
  id: 'topology-trap',
  title: 'Deux zones : la répartition stricte bloque les remplaçants',
  world: 'platform-etcd',
  seed: 2,
  description: onTwoSites('hard'),
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    { cue: 'Chez vous, c’est à vous d’étiqueter les nœuds : un site, une zone.', focus: ['labels'], plus: 24 * SECOND },
    { cue: 'La contrainte : au plus un pod d’écart entre les zones.', focus: ['maxSkew', 'boutique'], plus: SECOND },
    ...loseSiteB('B s’éteint. Le quorum tient, mais les deux pods de A sont débordés.'),
    {
      cue: 'La zone morte compte pour 0 pod : les remplaçants restent Pending.',
      focus: ['whenUnsatisfiable', 'pending'],
      event: 'pod-pending',
      where: { why: 'spread' },
      nth: 2,
      plus: 2 * SECOND,
    },
  ],
}

export const topologyHonor: Scenario = {
  id: 'topology-honor',
  title: 'Deux zones : nodeTaintsPolicy écarte la zone morte',
  world: 'platform-etcd',
  seed: 2,
  description: onTwoSites('honor'),
  story: [
    {
      cue: 'Une ligne de plus : ne compter que les nœuds utilisables.',
      focus: ['nodeTaintsPolicy'],
      plus: 25 * SECOND,
    },
    ...loseSiteB('Même panne : B s’éteint, et Kubernetes attend cinq minutes.'),
    {
      cue: 'La zone morte ne compte plus : les remplaçants démarrent sur A.',
      focus: ['nodeTaintsPolicy', 'boutique-5', 'boutique-6'],
      event: 'service-changed',
      where: { failed: 0, degraded: 0 },
      plus: 2 * SECOND,
    },
  ],
}

export const topologyThirdZone: Scenario = {
  id: 'topology-third-zone',
  title: 'Une zone sans worker bloque la répartition stricte',
  world: 'platform-etcd',
  seed: 2,
  description: spreadShop(['A', 'B', 'C'], ['A', 'B'], 'hard'),
  story: [
    { cue: 'C n’a qu’un control plane. Passons de deux à quatre pods.', focus: ['cp3'], plus: 25 * SECOND },
    { act: { type: 'kubectl', client: 'kubectl', verb: 'scale', workload: 'boutique', replicas: 4 }, plus: 5 * SECOND },
    {
      cue: 'C compte pour 0 pod. Le remède : nodeTaintsPolicy à Honor.',
      focus: ['whenUnsatisfiable', 'pending'],
      event: 'pod-pending',
      where: { why: 'spread' },
      nth: 2,
      plus: 2 * SECOND,
    },
  ],
}
