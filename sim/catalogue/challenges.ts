/**
 * Puzzles of the lab, easiest first. A file of `scenarios/defis` sets up a cluster, then the player acts on it until
 * `isMet` is true. They are not in `index.ts`, so only the lab downloads them.
 */
import { SECOND } from '../kernel/time.ts'
import type { Challenge } from '../run/challenge.ts'
import type { EtcdAction } from '../worlds/etcd/actions.ts'
import type { EtcdView } from '../worlds/etcd/view/view.ts'
import type { KafkaAction } from '../worlds/kafka/actions.ts'
import type { KafkaView } from '../worlds/kafka/view.ts'
import type { PlatformAction } from '../worlds/platform/actions.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import { challengeScenarios } from './challenge-scenarios.ts'

const startOf = (id: string) => challengeScenarios.find(scenario => scenario.id === id)!

type ActionType = (EtcdAction | KafkaAction | PlatformAction)['type']
const isOneOf = (type: string, types: readonly ActionType[]) => types.includes(type as ActionType)

const stopWrites: Challenge = {
  scenario: startOf('defi-ecritures'),
  goal: 'Empêchez toute écriture pendant cinq secondes, en deux pannes au plus.',
  hint: 'Il faut retirer trois voix, et une seule panne peut en retirer deux.',
  explanation: 'À cinq membres, il faut trois voix : le cluster survit à un site, pas à trois membres perdus.',
  slide: 'majorite-perdue',
  effectDelay: 10 * SECOND,
  offers: ({ type }) => isOneOf(type, ['lose-site', 'crash']),
  progressText: 'Plus aucune écriture ne passe.',
  moveLimit: { count: 2, text: 'Ces deux pannes laissent une majorité, qui peut écrire.' },
  rule: {
    allows: type => !isOneOf(type, ['etcdctl', 'ask', 'stop-client']),
    text: 'Seules comptent les pannes de membres, de sites et de liens.',
  },
  // `served.can`: the cluster can accept writes. `served.since`: when that last changed.
  isMet: ({ served }: EtcdView, at) => !served.can && at - served.since >= 5 * SECOND,
}

const twoLeaders: Challenge = {
  scenario: startOf('defi-leaders'),
  goal: 'Faites en sorte que deux membres se croient leaders au même instant.',
  hint: 'Arrêté, un leader oublie son rôle. Coupé du réseau, il le garde un court instant. Et figé ?',
  explanation: 'L’ancien leader ignore qu’il est remplacé, mais sans majorité il ne peut confirmer aucune écriture.',
  slide: 'partition',
  offers: ({ type }) => isOneOf(type, ['crash', 'pause']),
  progressText: 'Les autres vont élire un second leader.',
  effectDelay: 5 * SECOND,
  // A member restarted with --force-new-cluster leads another cluster, with its own voters.
  isMet: ({ members }: EtcdView) => {
    const leaders = members.filter(member => member.role === 'leader' && member.status !== 'down')
    return leaders.some(a => leaders.some(b => a !== b && a.voters?.includes(b.name) && b.voters?.includes(a.name)))
  },
}

const placeMembers: Challenge = {
  scenario: startOf('defi-placement'),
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
  scenario: startOf('defi-statefulset'),
  goal: 'Faites repartir le pod base-0 sur B. Le site A ne reviendra pas.',
  hint: 'Kubernetes ignore si le nœud est éteint. Un taint le lui dit.',
  explanation:
    'Un StatefulSet ne remplace son pod qu’une fois l’ancien supprimé : à vous de garantir qu’il est éteint.',
  slide: 'trois-classes',
  effectDelay: 180 * SECOND,
  offers: ({ type }) => isOneOf(type, ['force-delete', 'out-of-service', 'delete-node']),
  progressText: 'base-0 va repartir sur B.',
  rule: { allows: type => !isOneOf(type, ['restore-site', 'restore-host']), text: 'Ce qui est perdu ne revient pas.' },
  isMet: ({ pods, service }: PlatformView) =>
    pods.some(pod => pod.name === 'base-0' && pod.alive) && service?.failed === 0,
}

const loseMessage: Challenge = {
  scenario: startOf('defi-kafka'),
  goal: 'Perdez un message acquitté, puis faites repartir Kafka sans lui.',
  hint: 'Saturez le lien et attendez que A confirme seul. Perdez A, puis forcez l’élection.',
  explanation: 'acks=all n’attend que les copies à jour : avec un minimum de 2, elles peuvent être sur un seul site.',
  slide: 'kafka',
  effectDelay: 60 * SECOND,
  // The clients' own links are not drawn.
  offers: ({ type, from, to }) =>
    isOneOf(type, ['throttle', 'lose-site', 'elect-unclean']) && ![from, to].includes('Clients'),
  // `lost` counts lost messages. Requiring a running leader (`led`) rules out simply destroying every copy.
  isMet: ({ partitions }: KafkaView) => partitions.some(partition => partition.lost > 0 && partition.led),
}

const restoreQuorum: Challenge = {
  scenario: startOf('defi-quorum'),
  goal: 'A a brûlé. Depuis la console, repartez du survivant, m3, avec ses données.',
  hint: '« etcd --name m3 --data-dir /var/lib/etcd » le démarre, mais il attend les autres. Il lui faut l’option --force-new-cluster.',
  explanation:
    'Seul, m3 a la majorité, et ne perd que son retard. Il reste à retirer l’option, puis à lancer kubeadm join.',
  slide: 'force-new-cluster',
  panel: 'console',
  effectDelay: 5 * SECOND,
  rule: {
    allows: type => isOneOf(type, ['etcdctl', 'interrupt', 'crash', 'write', 'ask']),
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
