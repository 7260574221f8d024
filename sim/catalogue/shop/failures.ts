/**
 * The failures of etcd's “Failure modes” guide, each while kubectl deploys the talk's example shop. In a `story`, `act`
 * injects a fault or a repair, and `cue(caption, when, ...highlighted)` pauses playback on a caption.
 */
import type { Bet, Scenario } from '../../run/scenario.ts'
import { twoSites } from '../sites.ts'
import {
  ACKNOWLEDGED,
  act,
  afterEvent,
  etcdCluster,
  cue,
  deployV1,
  ELECTED,
  kubectlOnA,
  kubectlOnB,
  kubectlOnEachSite,
  opsOnB,
  readImage,
  scale,
  setImage,
  AFTER_REPLICATION,
  TIMED_OUT,
  runCommand,
} from './steps.ts'

/** A question for the audience: which member will be the first to take the role `to`? */
const betOnRole = (question: string, to: string, members: readonly string[]): Bet => ({
  question,
  answers: members.map(member => ({ text: member, event: 'role-changed', where: { member, to } })),
})
const M3_STEPS_DOWN = afterEvent('role-changed', { member: 'm3', why: 'quorum-silent' })

const bootstrap: Scenario = {
  id: 'shop-bootstrap',
  title: 'Premier démarrage raté : on efface tout',
  ...etcdCluster([kubectlOnA, opsOnB], {
    members: twoSites.members.map((m, i) => (i === 0 ? m : { ...m, startAt: null })),
  }),
  story: [
    setImage('v1'),
    cue('Trois membres déclarés, un seul démarré : m1 se présente sans fin.', TIMED_OUT, 'm1'),
    act({ type: 'crash', member: 'm1' }),
    act({ type: 'wipe-disk', member: 'm1' }),
    cue('Rien à garder : on efface les restes de cet essai, avant de recommencer.', AFTER_REPLICATION, 'm1'),
    ...twoSites.members.map(({ name }, i) => runCommand(`etcd --name ${name}`, i === 0 ? 50_000 : 0)),
    cue('Cette fois, on démarre les trois : un leader est élu.', ELECTED, 'm2', 'm3'),
    setImage('v1'),
    cue('Le quorum est là : la boutique se déploie.', ACKNOWLEDGED, 'kubectl'),
  ],
}

const followerLost: Scenario = {
  id: 'shop-follower-lost',
  title: 'Déployer avec un follower en moins',
  ...etcdCluster([kubectlOnA]),
  story: [
    deployV1(),
    cue('m1 est leader, m2 et m3 le suivent.', ACKNOWLEDGED),
    act({ type: 'crash', member: 'm2' }),
    setImage('v2'),
    cue('m2 tombe. Deux sur trois suffisent : la v2 est commitée sans lui.', ACKNOWLEDGED, 'm2'),
    act({ type: 'restart', member: 'm2' }),
    cue(
      'm2 revient avec son disque : le leader lui envoie ce qu’il a manqué.',
      afterEvent('applied', { member: 'm2', index: 3 }),
      'm2',
    ),
  ],
}

const leaderLost: Scenario = {
  id: 'shop-leader-lost',
  title: 'Déployer pendant une élection',
  ...etcdCluster([{ ...kubectlOnA, endpoints: ['m2'] }]),
  seed: 37,
  story: [
    deployV1(),
    cue('m1 est leader. kubectl passe par m2, qui lui transmet.', ACKNOWLEDGED),
    act({ type: 'crash', member: 'm1' }),
    cue('m1 tombe. Les autres ne le savent pas encore : ils attendent.', AFTER_REPLICATION, 'm1'),
    { ...setImage('v2'), ...afterEvent('role-changed', { to: 'candidate' }, 100) },
    {
      ...cue(
        'm2 se présente le premier. Sans leader, le déploiement attend.',
        afterEvent('message-sent', { message: 'MsgVote' }, 900),
        'm2',
      ),
      bet: betOnRole('Qui se présentera le premier ?', 'candidate', ['m2', 'm3']),
    },
    cue('m2 est élu avec la voix de m3 : l’écriture qui attendait passe.', ACKNOWLEDGED, 'm2', 'kubectl'),
  ],
}

const writeLost: Scenario = {
  id: 'shop-write-lost',
  title: 'La mise en production qui n’a pas eu lieu',
  ...etcdCluster(kubectlOnEachSite),
  story: [
    deployV1('kubectl A'),
    cue('m1 est leader. Son réseau va se couper au mauvais moment.', ACKNOWLEDGED),
    act({ type: 'isolate', member: 'm1' }),
    setImage('v2', 'kubectl A'),
    cue(
      'La v2 n’est que dans le journal de m1 : elle n’est pas commitée.',
      afterEvent('sync-ended', { member: 'm1' }),
      'm1',
    ),
    act({ type: 'crash', member: 'm1' }),
    act({ type: 'rejoin', member: 'm1' }),
    cue('m1 tombe. Le nouveau leader n’a jamais entendu parler de la v2.', ELECTED, 'm3'),
    scale('5', 'kubectl B'),
    cue('Une autre écriture est commitée : les journaux se contredisent.', ACKNOWLEDGED, 'kubectl B'),
    act({ type: 'restart', member: 'm1' }),
    cue(
      'm1 revient et s’aligne : la mise en production n’a pas eu lieu.',
      afterEvent('applied', { member: 'm1', index: 4 }),
      'm1',
      'kubectl A',
    ),
  ],
}

const quorumLost: Scenario = {
  id: 'shop-quorum-lost',
  title: 'Sans quorum, kubectl attend',
  ...etcdCluster([{ ...kubectlOnB, deadline: 8_000_000 }, opsOnB]),
  seed: 14,
  story: [
    deployV1(),
    cue('m3 est leader, sur B. Les deux autres sont sur A.', ACKNOWLEDGED),
    act({ type: 'lose-site', site: 'A' }),
    { ...setImage('v2'), ...M3_STEPS_DOWN },
    cue('A est perdu. Sans quorum, m3 démissionne : plus rien ne s’écrit.', AFTER_REPLICATION, 'm3', 'kubectl'),
    readImage(true),
    cue('On ne peut lire que la copie de m3, sans savoir si elle est à jour.', ACKNOWLEDGED, 'ops'),
    act({ type: 'restart', member: 'm1' }),
    {
      ...cue('m1 revient : élu, il prolonge les baux, et l’écriture en attente passe.', ACKNOWLEDGED, 'm1', 'kubectl'),
      bet: betOnRole('Qui sera leader ?', 'leader', ['m3', 'm1']),
    },
  ],
}

const partition: Scenario = {
  id: 'shop-partition',
  title: 'Deux leaders, un seul quorum',
  ...etcdCluster(kubectlOnEachSite),
  seed: 4,
  story: [
    deployV1('kubectl B'),
    // `plus`: µs to wait after the step's event, or else after the previous step.
    cue('m3 est leader, seul sur B. Un kubectl de chaque côté.', { ...ACKNOWLEDGED, plus: 400_000 }),
    act({ type: 'cut', from: 'A', to: 'B' }),
    setImage('v2', 'kubectl B'),
    cue(
      'Le lien est coupé. Seul, m3 ne peut pas commiter la v2.',
      afterEvent('sync-ended', { member: 'm3' }),
      'A–B',
      'm3',
    ),
    cue('A élit un leader. Il y en a deux, mais un seul a le quorum.', ELECTED, 'm2'),
    scale('5', 'kubectl A'),
    cue('m3 démissionne. On écrit sur A, on attend sur B.', M3_STEPS_DOWN, 'm3', 'kubectl A'),
    act({ type: 'heal', from: 'A', to: 'B' }),
    cue(
      'Le lien revient : m3 s’aligne. La v2 n’avait jamais été confirmée.',
      afterEvent('applied', { member: 'm3', index: 4 }),
      'm3',
      'kubectl B',
    ),
  ],
}

export const failureScenarios = [bootstrap, followerLost, leaderLost, writeLost, quorumLost, partition]
