/** Two control planes on each site survive the loss of one site only with a fifth voter elsewhere. */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario } from '../../run/scenario.ts'
import { controlPlanesOn, sitesWithHosts } from './layouts.ts'

export const twoTwoWitness: Scenario = {
  id: 'two-two-witness',
  title: '2/2 : sans le témoin, puis avec lui',
  world: 'platform-etcd',
  seed: 2,
  description: { ...sitesWithHosts('A', 'B', 'C'), vms: controlPlanesOn(['A', 'A', 'B', 'B', 'C']) },
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    { cue: 'Deux voix par site. Le témoin, sur C, est un membre comme les autres.', focus: ['cp5'], plus: 25 * SECOND },
    { act: { type: 'lose-site', site: 'C' }, plus: 5 * SECOND },
    { cue: 'Le témoin s’éteint : il reste un 2/2, et l’API répond.', focus: ['C'], plus: 5 * SECOND },
    { act: { type: 'lose-site', site: 'A' }, plus: 5 * SECOND },
    { cue: 'Sans témoin, perdre un site fait perdre le quorum.', focus: ['cp3', 'cp4'], plus: 10 * SECOND },
    { act: { type: 'restore-site', site: 'C' }, plus: SECOND },
    {
      cue: 'Avec le témoin, B a trois voix sur cinq : l’API répond sans A.',
      focus: ['cp5'],
      event: 'node-not-ready',
      nth: 2,
      plus: SECOND,
    },
  ],
}
