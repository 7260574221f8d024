/**
 * Puzzles of the lab (the simulator's sandbox page), easiest first. The scenario's `story` sets up a cluster, then the
 * player acts on it until `isMet` is true. They are not in `index.ts`, so only the lab downloads them.
 */
import type { Challenge } from '../run/challenge.ts'
import type { EtcdView } from '../worlds/etcd/view/view.ts'
import type { KafkaView } from '../worlds/kafka/view.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import { allBrokers, producer, twoSites } from './kafka/sites.ts'

const SECOND = 1_000_000

/** One member per letter of `placement`, and one client per site. */
function etcdCluster(sites: string, placement: string) {
  const members = [...placement].map((site, i) => ({ name: `m${i + 1}`, site }))
  const endpoints = members.map(member => member.name)
  return {
    sites: [...sites].map(name => ({ name })),
    links: [],
    members,
    clients: [...sites].map((site, i) => ({ name: `c${i + 1}`, site, endpoints })),
  }
}

const stopWrites: Challenge = {
  scenario: {
    id: 'defi-ecritures',
    title: 'Bloquer les écritures',
    world: 'etcd',
    seed: 1,
    description: etcdCluster('ABC', 'AABBC'),
    story: [{ cue: 'Choisissez un membre, un site ou un lien, puis sa panne.', plus: 4 * SECOND }],
  },
  goal: 'Empêchez toute écriture pendant cinq secondes, en deux pannes au plus.',
  hint: 'Il faut retirer trois voix, et une seule panne peut en retirer deux.',
  explanation: 'À cinq membres, il faut trois voix : le cluster survit à un site, pas à trois membres perdus.',
  slide: 'majorite-perdue',
  effectDelay: 10 * SECOND,
  maxMoves: 2,
  rule: {
    allows: type => !['etcdctl', 'ask', 'stop-client'].includes(type),
    text: 'Seules comptent les pannes de membres, de sites et de liens.',
  },
  // `served.can`: the cluster can accept writes. `served.since`: when that last changed.
  isMet: ({ served }: EtcdView, at) => !served.can && at - served.since >= 5 * SECOND,
}

const twoLeaders: Challenge = {
  scenario: {
    id: 'defi-leaders',
    title: 'Deux leaders à la fois',
    world: 'etcd',
    seed: 1,
    description: etcdCluster('AB', 'AAB'),
    story: [{ cue: 'Le leader porte la couronne. Choisissez un membre ou un lien.', plus: 4 * SECOND }],
  },
  goal: 'Faites en sorte que deux membres se croient leaders au même instant.',
  hint: 'Arrêté, un leader oublie son rôle. Isolé, il le garde un court instant. Et figé ?',
  explanation: 'L’ancien leader ignore qu’il est remplacé, mais sans majorité il ne peut confirmer aucune écriture.',
  slide: 'partition',
  effectDelay: 5 * SECOND,
  // A member restarted with --force-new-cluster leads another cluster, with its own voters.
  isMet: ({ members }: EtcdView) => {
    const leaders = members.filter(member => member.role === 'leader' && member.status !== 'down')
    return leaders.some(a => leaders.some(b => a !== b && a.voters?.includes(b.name) && b.voters?.includes(a.name)))
  },
}

const placeMembers: Challenge = {
  scenario: {
    id: 'defi-placement',
    title: 'Placer cinq membres',
    world: 'etcd',
    seed: 1,
    description: etcdCluster('ABC', 'AAAAB'),
    story: [{ cue: 'À chaque déplacement, le simulateur essaie la perte de chaque site.', plus: 4 * SECOND }],
  },
  goal: 'Placez les cinq membres pour survivre à la perte de n’importe quel site.',
  hint: 'Comptez les voix qui restent sans le site le plus peuplé.',
  explanation:
    'Aucun site ne porte plus de deux voix : il en reste toujours trois, ce que deux sites ne permettent pas.',
  slide: 'trois-sites',
  effectDelay: 10 * SECOND,
  placement: true,
  isMet: ({ served }: EtcdView) => served.can,
}

const recoverStatefulSet: Challenge = {
  scenario: {
    id: 'defi-statefulset',
    title: 'Relancer un StatefulSet',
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
        { name: 'n2', host: 'esx-b', role: 'node' },
      ],
      workloads: [{ name: 'base', kind: 'statefulset', replicas: 1, on: ['n1'], volume: 'single' }],
      service: { name: 'base', rate: 100, workload: 'base', capacity: 150 },
    },
    story: [
      { act: { type: 'lose-site', site: 'A' }, plus: 30 * SECOND },
      { cue: 'A est éteint depuis dix minutes. Choisissez le pod pour agir.', plus: 600 * SECOND },
    ],
  },
  goal: 'Faites repartir le pod base-0 sur B. Le site A ne reviendra pas.',
  hint: 'Kubernetes ignore si le nœud est éteint. Un taint le lui dit : dépliez le menu du pod.',
  explanation:
    'Un StatefulSet ne remplace son pod qu’une fois l’ancien supprimé : à vous de garantir qu’il est éteint.',
  slide: 'trois-classes',
  effectDelay: 180 * SECOND,
  rule: { allows: type => !['restore-site', 'restore-host'].includes(type), text: 'Ce qui est perdu ne revient pas.' },
  isMet: ({ pods }: PlatformView) => pods.some(pod => pod.name === 'base-0' && pod.alive),
}

const loseMessage: Challenge = {
  scenario: {
    id: 'defi-kafka',
    title: 'Perdre un message Kafka',
    world: 'kafka',
    seed: 2,
    description: {
      ...twoSites,
      topics: [{ name: 'commandes', replicas: allBrokers, minInsyncReplicas: 2 }],
      producers: [producer],
      consumers: [],
    },
    story: [
      { cue: 'Quatre copies, acks=all, minimum 2. Choisissez un broker, un site ou un lien.', plus: 15 * SECOND },
    ],
  },
  goal: 'Perdez un message acquitté, puis faites repartir Kafka sans lui.',
  hint: 'Saturez le lien et attendez que A confirme seul. Perdez A, puis forcez l’élection dans le menu du cadre acks=all.',
  explanation: 'acks=all n’attend que les copies à jour : avec un minimum de 2, elles peuvent être sur un seul site.',
  slide: 'kafka',
  effectDelay: 60 * SECOND,
  // `lost` counts lost messages. Requiring a running leader (`led`) rules out simply destroying every copy.
  isMet: ({ partitions }: KafkaView) => partitions.some(partition => partition.lost > 0 && partition.led),
}

const restoreQuorum: Challenge = {
  scenario: {
    id: 'defi-quorum',
    title: 'Retrouver le quorum',
    world: 'etcd',
    seed: 1,
    description: { ...etcdCluster('AB', 'AAB'), clients: [{ name: 'ops', site: 'B', endpoints: ['m3'] }] },
    story: [
      { act: { type: 'write', client: 'ops', key: 'x', value: '1' }, plus: 3 * SECOND },
      { act: { type: 'write', client: 'ops', key: 'y', value: '2' }, plus: SECOND },
      { act: { type: 'lose-site', site: 'A' }, plus: SECOND },
      { act: { type: 'wipe-disk', member: 'm1' } },
      { act: { type: 'wipe-disk', member: 'm2' } },
      { act: { type: 'crash', member: 'm3' }, plus: SECOND },
      { cue: 'A a brûlé. m3 est arrêté, mais son disque est intact.', plus: SECOND },
    ],
  },
  goal: 'A a brûlé. Depuis la console, faites repartir etcd sur m3, avec ses données.',
  hint: '« etcd --name m3 » le démarre, mais il attend les autres. Il lui faut l’option --force-new-cluster.',
  explanation: 'Seul dans sa nouvelle liste de membres, m3 a la majorité ; ce qu’il n’avait pas reçu est perdu.',
  slide: 'force-new-cluster',
  panel: 'console',
  effectDelay: 5 * SECOND,
  rule: {
    allows: type => ['etcdctl', 'interrupt', 'crash', 'write', 'ask'].includes(type),
    text: 'La réparation se fait à la console.',
  },
  isMet: ({ members, served }: EtcdView) =>
    served.can &&
    members.every(member => member.site === 'B' || member.status === 'down') &&
    members.some(member => member.role === 'leader' && member.store.some(([key]) => key === 'x')),
}

export const challenges: readonly Challenge[] = [
  stopWrites,
  twoLeaders,
  placeMembers,
  recoverStatefulSet,
  loseMessage,
  restoreQuorum,
]
