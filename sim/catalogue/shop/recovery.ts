/**
 * Scenarios of recovery from a permanent loss of etcd's quorum. Each operator action is followed by a pause:
 * `cue(caption, when, ...highlighted)`. Sources: etcd 3.6, “Disaster recovery” and “Runtime reconfiguration”;
 * Kubernetes, “Restoring an etcd cluster”.
 */
import type { Scenario, Step } from '../../run/scenario.ts'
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
  opsOnB,
  setImage,
  AFTER_REPLICATION,
  TIMED_OUT,
  runCommand,
} from './steps.ts'

const settings = { version: '3.6.14' }
const spareOnB = (name: string) => ({ name, site: 'B', spare: true })
const clients = [{ ...kubectlOnB, endpoints: ['m4', 'm3'] }, opsOnB]
const COMMAND_ENDED = { event: 'command-ended', ...AFTER_REPLICATION }
/** etcd refuses membership changes until its members have been connected for 5 s, µs. */
const MEMBERSHIP_CHANGE_DELAY = 5_600_000

const loseA = act({ type: 'lose-site', site: 'A' }, 500_000)
const stopM3 = act({ type: 'crash', member: 'm3' })
const wipeM3 = act({ type: 'wipe-disk', member: 'm3' })
/** Restores a snapshot of m3's VM, which lacks the last log entry. */
const revertM3 = act({ type: 'roll-back-disk', member: 'm3', entries: 1 })
const saveSnapshot = (member: string) => runCommand(`etcdctl --endpoints=${member}:2379 snapshot save f.db`)
const startAsExistingMember = (member: string) => runCommand(`etcd --name ${member} --initial-cluster-state existing`)
const addMember = (member: string, endpointMember: string) =>
  runCommand(`etcdctl --endpoints=${endpointMember}:2379 member add ${member} --peer-urls=http://${member}:2380`)
const afterCatchUp = (member: string) => afterEvent('applied', { member }, 50_000)
const restoreSnapshotOn = (member: string) =>
  runCommand(
    `etcdutl snapshot restore f.db --name ${member} --data-dir /var/lib/etcd-${member} ` +
      `--initial-cluster ${member}=http://${member}:2380 --initial-advertise-peer-urls http://${member}:2380 ` +
      '--initial-cluster-token reprise-1 --bump-revision 1000000000 --mark-compacted',
  )

const snapshotAmongMembers: Scenario = {
  id: 'shop-vm-snapshot',
  title: 'Une VM revenue en arrière : panique, puis réparation',
  ...etcdCluster([kubectlOnA, { ...opsOnB, endpoints: ['m1'] }]),
  story: [
    deployV1(),
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { ...setImage('v2'), plus: MEMBERSHIP_CHANGE_DELAY },
    cue('La boutique est en v2. Le snapshot de la VM de m3 date de la v1.', ACKNOWLEDGED),
    stopM3,
    revertM3,
    cue('On remet le snapshot : m3 a oublié une écriture qu’il avait confirmée.', AFTER_REPLICATION, 'm3'),
    act({ type: 'restart', member: 'm3' }),
    {
      ...cue(
        'Le leader lui parle d’une entrée qu’il n’a plus : m3 panique.',
        afterEvent('panicked', { member: 'm3' }),
        'm3',
      ),
      // A question to the audience. The right answer is the one whose event happens first.
      bet: {
        question: 'm3 redémarre : que fait-il ?',
        answers: [
          { text: 'Il rattrape', event: 'applied', where: { member: 'm3', index: 3 } },
          { text: 'Il panique', event: 'panicked' },
        ],
      },
    },
    act({ type: 'ask', client: 'ops', call: { kind: 'member-remove', name: 'm3' } }),
    cue('Pour réparer, on le retire d’abord du cluster.', ACKNOWLEDGED, 'm3'),
    wipeM3,
    cue('Ensuite seulement, on vide son disque.', AFTER_REPLICATION, 'm3'),
    addMember('m3', 'm1'),
    cue('On le déclare de nouveau, comme un membre neuf.', COMMAND_ENDED, 'm3'),
    startAsExistingMember('m3'),
    cue('Il démarre, et reçoit tout du leader.', afterCatchUp('m3'), 'm3'),
  ],
}

const forceNewCluster: Scenario = {
  id: 'shop-force-new-cluster',
  title: 'Repartir du snapshot de la dernière VM',
  ...etcdCluster([kubectlOnB, opsOnB], { settings }),
  story: [
    deployV1(),
    setImage('v2'),
    loseA,
    stopM3,
    cue(
      'A est détruit, le disque de m3 est illisible. Reste un snapshot de sa VM.',
      AFTER_REPLICATION,
      'm3',
      // Not an element's name: it makes the diagram draw m3's disk as broken.
      'broken-disk',
    ),
    revertM3,
    cue('Faute de disque sain, on remet le snapshot : il date de la v1.', AFTER_REPLICATION, 'm3'),
    runCommand('etcd --name m3 --force-new-cluster'),
    cue('Forcé, m3 est le quorum à lui seul. Ce qui a suivi le snapshot est perdu.', ELECTED, 'm3'),
    setImage('v2'),
    cue('kubectl répond de nouveau : on redéploie la v2.', ACKNOWLEDGED, 'kubectl'),
  ],
}

const withTwoSpares = etcdCluster(clients, { settings, members: [...twoSites.members, spareOnB('m4'), spareOnB('m5')] })

const restoreSteps: readonly Step[] = [
  deployV1(),
  loseA,
  setImage('v2'),
  cue('A est perdu pour de bon. m3 survit, seul, et plus rien ne s’écrit.', TIMED_OUT),
  saveSnapshot('m3'),
  cue('On sauvegarde m3 : cela marche même sans quorum.', COMMAND_ENDED, 'm3'),
  act({ type: 'stop-client', client: 'kubectl' }),
  stopM3,
  cue('On arrête l’ancien control plane : API servers et etcd.', AFTER_REPLICATION, 'm3', 'kubectl'),
  restoreSnapshotOn('m4'),
  cue('On restaure la sauvegarde sur une machine neuve, m4.', AFTER_REPLICATION, 'm4'),
  runCommand('etcd --name m4'),
  cue('m4 démarre, seul dans un nouveau cluster : il est le quorum.', ELECTED, 'm4'),
  act({ type: 'start-client', client: 'kubectl' }),
  setImage('v2'),
  cue('On relance API servers et contrôleurs : kubectl répond.', ACKNOWLEDGED, 'kubectl'),
]

const restore: Scenario = {
  id: 'shop-restore',
  title: 'Repartir d’une sauvegarde etcd',
  ...withTwoSpares,
  story: restoreSteps,
}

/** Replays the actions of a story without its cues. An action inherits the wait of the cue before it. */
const withoutCues = (steps: readonly Step[]) =>
  steps.flatMap((step, i): Step[] => {
    if ('cue' in step) return []
    const previous = steps[i - 1]
    if (!previous?.event || 'act' in previous) return [step]
    return [{ ...step, event: previous.event, ...(previous.where && { where: previous.where }) }]
  })

const growBackToThree: Scenario = {
  id: 'shop-regrow',
  title: 'Après la reprise : de un à trois membres',
  ...withTwoSpares,
  story: [
    ...withoutCues(restoreSteps),
    cue('Un seul membre : la prochaine panne arrêterait tout.', ACKNOWLEDGED, 'm4'),
    wipeM3,
    cue('On vide le disque de m3 : il appartient à l’ancien cluster.', AFTER_REPLICATION, 'm3'),
    addMember('m3', 'm4'),
    cue('m3 est déclaré, pas démarré : sans sa voix, plus rien ne s’écrit !', COMMAND_ENDED, 'm3'),
    startAsExistingMember('m3'),
    cue('m3 démarre et reçoit les données : le quorum est revenu.', { plus: 550_000 }, 'm3'),
    { ...addMember('m5', 'm4'), plus: MEMBERSHIP_CHANGE_DELAY },
    cue('On déclare m5 : cette fois, deux voix sur trois suffisent.', COMMAND_ENDED, 'm5'),
    startAsExistingMember('m5'),
    cue('m5 démarre : trois membres, tous sur B en attendant un autre site.', { plus: 550_000 }, 'm5'),
  ],
}

const learnerOnB: Scenario = {
  id: 'shop-learner',
  title: 'Un learner sur B : une copie, pas une voix',
  ...etcdCluster([{ ...kubectlOnB, endpoints: ['m1', 'm5'] }, opsOnB], {
    settings,
    members: [...twoSites.members.map(m => ({ ...m, site: 'A' })), spareOnB('m4'), spareOnB('m5')],
  }),
  story: [
    deployV1(),
    act(
      { type: 'ask', client: 'ops', call: { kind: 'member-add', name: 'm4', learner: true } },
      MEMBERSHIP_CHANGE_DELAY,
    ),
    act({ type: 'start', member: 'm4', state: 'existing' }),
    cue('Trois votants sur A. Sur B, m4 est learner : il copie tout, sans voter.', afterCatchUp('m4'), 'm4'),
    loseA,
    setImage('v2'),
    cue('A est perdu. Promouvoir m4 demanderait le quorum : rien ne bascule.', TIMED_OUT, 'm4'),
    saveSnapshot('m4'),
    cue('Tant qu’il tourne, on peut en tirer une sauvegarde toute fraîche.', COMMAND_ENDED, 'm4'),
    act({ type: 'crash', member: 'm4' }),
    restoreSnapshotOn('m5'),
    cue('On l’arrête, et on restaure sa sauvegarde sur m5.', AFTER_REPLICATION, 'm5'),
    runCommand('etcd --name m5'),
    cue('m5 repart seul : les données sont sauves, mais il a fallu un humain.', ELECTED, 'm5'),
  ],
}

export const recoveryScenarios = [snapshotAmongMembers, forceNewCluster, restore, growBackToThree, learnerOnB]
