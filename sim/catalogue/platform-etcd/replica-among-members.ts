/** One control plane per site. One of them is restarted from a replica a few minutes old, and its etcd panics. */
import { SECOND } from '../../kernel/time.ts'
import type { PlatformDescription } from '../../worlds/platform/description.ts'
import type { Scenario } from '../../run/scenario.ts'
import { threePodShop } from '../platform/sites.ts'

export const replicaAmongMembers: Scenario = {
  id: 'replica-among-members',
  title: '1/1/1 : la réplique d’une machine, parmi les membres d’etcd',
  world: 'platform-etcd',
  seed: 1,
  description: {
    ...threePodShop,
    sites: [{ name: 'A' }, { name: 'B' }, { name: 'C' }],
    hosts: [
      { name: 'esx-a', site: 'A' },
      { name: 'esx-b', site: 'B' },
      { name: 'esx-c', site: 'C' },
    ],
    vms: [
      { name: 'cp1', host: 'esx-a', role: 'control-plane', disk: 'replicated' },
      { name: 'cp2', host: 'esx-b', role: 'control-plane' },
      { name: 'cp3', host: 'esx-c', role: 'control-plane' },
      { name: 'n1', host: 'esx-a', role: 'node' },
      { name: 'n2', host: 'esx-b', role: 'node' },
      { name: 'n3', host: 'esx-b', role: 'node' },
    ],
    // `every`: the disk replication interval, µs.
    storage: { every: 300 * SECOND },
  } satisfies PlatformDescription,
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    {
      cue: 'Un control plane par site, un membre d’etcd sur chacun. Toutes les 5 min, cp1 est répliqué sur B.',
      plus: 305 * SECOND,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: 240 * SECOND },
    {
      cue: 'A tombe. Ce n’était pas le leader : deux membres sur trois restent, l’API répond sans s’arrêter.',
      event: 'site-lost',
      plus: 2 * SECOND,
    },
    { act: { type: 'fail-over', vm: 'cp1' }, event: 'vm-stuck', where: { vm: 'cp1' }, plus: 60 * SECOND },
    {
      cue: 'Quelqu’un démarre la réplique de cp1. Le leader lui annonce ce que son disque n’a plus : etcd panique.',
      event: 'etcd-panicked',
      where: { member: 'cp1' },
      plus: 500_000,
      // A question to the audience. The right answer is the one whose event happens first.
      bet: {
        question: 'La réplique de cp1 a quatre minutes de retard. Que fait son etcd ?',
        answers: [
          { text: 'Il rattrape', event: 'etcd-applied', where: { member: 'cp1', index: 176 } },
          { text: 'Il panique', event: 'etcd-panicked' },
        ],
      },
    },
    { cue: 'La machine tourne, son membre non. Les deux autres n’ont rien remarqué : l’API répond.', plus: 5 * SECOND },
  ],
}
