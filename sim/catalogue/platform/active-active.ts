/** Active/active: one site can absorb the other's load only if each runs below half capacity. */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario } from '../../run/scenario.ts'
import { MINUTE, shopHosts, shopHostsWithWitness } from './sites.ts'

export const activeActive: Scenario = {
  id: 'active-active',
  title: 'Actif/actif : à 40 % par site, puis à 60 %',
  world: 'platform',
  seed: 1,
  description: {
    ...shopHostsWithWitness,
    vms: [
      { name: 'boutique-a', host: 'esx-a', role: 'app', disk: 'stretched' },
      { name: 'boutique-b', host: 'esx-b', role: 'app', disk: 'stretched' },
    ],
    service: { name: 'boutique', rate: 400, vms: ['boutique-a', 'boutique-b'] },
  },
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    { cue: 'Les deux sites servent les clients, à 40 % de charge chacun.', focus: ['load'], plus: 20 * SECOND },
    { act: { type: 'lose-site', site: 'A' }, plus: 5 * SECOND },
    {
      cue: 'A brûle. B sert tout le monde, à 80 % de charge : ça tient.',
      focus: ['boutique-a'],
      event: 'recovered',
      plus: 5 * SECOND,
    },
    { act: { type: 'restore-site', site: 'A' }, plus: 20 * SECOND },
    { act: { type: 'migrate', vm: 'boutique-a', host: 'esx-a' }, plus: 5 * SECOND },
    { act: { type: 'set-rate', rate: 600 }, plus: 5 * SECOND },
    {
      cue: 'A est revenu, avec un projet de plus : 60 % par site. Tout est vert.',
      focus: ['load'],
      plus: 20 * SECOND,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: 5 * SECOND },
    {
      cue: 'A brûle de nouveau : 120 % pour B, qui ne sert plus personne.',
      focus: ['load', 'clients'],
      event: 'overloaded',
      plus: 2 * SECOND,
    },
  ],
}

/** The load balancer alone moves the traffic, so there is no shared storage and no witness. */
export const activeActiveBalanced: Scenario = {
  id: 'active-active-balanced',
  title: 'Actif/actif : deux sites, un répartiteur',
  world: 'platform',
  seed: 1,
  description: {
    ...shopHosts,
    vms: [
      { name: 'boutique-a', host: 'esx-a', role: 'app', disk: 'site' },
      { name: 'boutique-b', host: 'esx-b', role: 'app', disk: 'site' },
    ],
    service: { name: 'boutique', rate: 400, vms: ['boutique-a', 'boutique-b'] },
  },
  story: [
    { cue: 'Les deux sites servent les clients, à 40 % de charge chacun.', focus: ['load'], plus: 20 * SECOND },
    { act: { type: 'lose-site', site: 'A' }, plus: 5 * SECOND },
    { cue: 'A s’éteint. B sert tout le monde, à 80 % de charge : ça tient.', focus: ['load'], plus: MINUTE },
    { act: { type: 'restore-site', site: 'A' }, plus: 5 * SECOND },
    { act: { type: 'set-rate', rate: 600 }, plus: 3 * MINUTE },
    { cue: 'A est revenu, avec un projet de plus : 60 % par site. Tout est vert.', focus: ['load'], plus: 20 * SECOND },
    { act: { type: 'lose-site', site: 'A' }, plus: 5 * SECOND },
    {
      cue: 'A s’éteint de nouveau : 120 % pour B, qui ne sert plus personne.',
      focus: ['load', 'clients'],
      event: 'overloaded',
      plus: 2 * SECOND,
    },
  ],
}
