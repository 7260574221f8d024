/**
 * The etcd 3.6 runbook for permanent quorum loss: back up the survivor, stop the API servers, restore the backup as a
 * single-member cluster, add the other members one at a time, then restart the API servers and controllers.
 *
 * Sources: etcd, Disaster recovery and “Restart cluster from majority failure”; Operating etcd clusters for Kubernetes,
 * “Restoring an etcd cluster”.
 */
import type { EtcdDescription } from '../worlds/etcd/description.ts'
import type { Scenario } from '../run/scenario.ts'
import { twoSites } from './sites.ts'

const description: EtcdDescription = {
  ...twoSites,
  members: [...twoSites.members, { name: 'm4', site: 'B', spare: true }],
  clients: [
    { name: 'ops', site: 'B', endpoints: ['m3'], deadline: 30_000_000 },
    { name: 'api', site: 'B', endpoints: ['m4', 'm3'] },
    // The controller reaches etcd through the API server, as in Kubernetes.
    { name: 'contrôleur', site: 'B', endpoints: ['m4', 'm3'], through: 'api' },
  ],
  settings: { version: '3.6.14' },
}

const RESTORE_COMMAND =
  'etcdutl snapshot restore f.db --name m4 --data-dir /var/lib/etcd-m4 --initial-cluster m4=http://m4:2380 ' +
  '--initial-advertise-peer-urls http://m4:2380 --initial-cluster-token reprise-1 --bump-revision 1000000000 --mark-compacted'

const runCommand = (line: string) => ({ type: 'etcdctl', client: 'ops', line })

export const recovery: Scenario = {
  id: 'recovery',
  title: 'La reprise, pas à pas : d’une sauvegarde à trois membres',
  world: 'etcd',
  seed: 1,
  description,
  story: [
    {
      act: { type: 'write', client: 'api', key: 'x', value: '1' },
      event: 'committed',
      where: { member: 'm3', index: 1 },
      // `plus`: µs to wait after the step's event, or else after the previous step.
      plus: 500_000,
    },
    // The controller watches y, and will miss the writes made to it after the restore.
    { act: { type: 'ask', client: 'contrôleur', call: { kind: 'watch', key: 'y' } }, plus: 150_000 },
    { act: { type: 'lose-site', site: 'A' }, plus: 750_000 },
    {
      cue: 'Le site A est perdu pour de bon. m3 survit, seul, et plus rien ne s’écrit.',
      event: 'role-changed',
      where: { member: 'm3', to: 'pre-candidate' },
      plus: 1_500_000,
      focus: ['m3'],
    },
    { act: runCommand('etcdctl --endpoints=m3:2379 endpoint status'), plus: 500_000 },
    {
      cue: 'On interroge m3 : « no leader ». Plus personne ne dirige.',
      event: 'command-ended',
      plus: 50_000,
      focus: ['m3', 'ops'],
    },
    { act: runCommand('etcdctl --endpoints=m3:2379 snapshot save f.db'), plus: 800_000 },
    { act: { type: 'stop-client', client: 'api' }, event: 'command-ended', plus: 500_000 },
    {
      cue: 'A reste éteint. On sauvegarde m3, puis on arrête les API servers.',
      plus: 100_000,
      focus: ['m3', 'ops', 'api'],
    },
    { act: { type: 'crash', member: 'm3' }, plus: 300_000 },
    { act: runCommand(RESTORE_COMMAND), plus: 500_000 },
    { act: runCommand('etcd --name m4'), plus: 500_000 },
    {
      act: { type: 'write', client: 'ops', key: 'y', value: '2', member: 'm4' },
      event: 'role-changed',
      where: { member: 'm4', to: 'leader' },
      plus: 200_000,
    },
    {
      cue: 'Un membre neuf, m4, repart de la sauvegarde : on peut de nouveau écrire.',
      event: 'request-ended',
      where: { client: 'ops', outcome: 'ok' },
      plus: 20_000,
      focus: ['m4', 'ops'],
    },
    { act: { type: 'wipe-disk', member: 'm3' }, plus: 500_000 },
    { act: runCommand('etcdctl --endpoints=m4:2379 member add m3 --peer-urls=http://m3:2380'), plus: 500_000 },
    {
      act: { type: 'write', client: 'ops', key: 'y', value: '3', member: 'm4' },
      event: 'command-ended',
      plus: 300_000,
    },
    {
      cue: 'm3 est déclaré, pas démarré : sans sa voix, plus rien ne s’écrit !',
      event: 'role-changed',
      // CheckQuorum: the leader steps down when it no longer hears from a majority.
      where: { member: 'm4', why: 'quorum-silent' },
      plus: 50_000,
      focus: ['m3', 'm4', 'ops'],
    },
    { act: runCommand('etcd --name m3 --initial-cluster-state existing'), plus: 500_000 },
    {
      cue: 'm3 démarre sur un disque vidé : l’écriture qui attendait passe.',
      event: 'request-ended',
      where: { client: 'ops', outcome: 'ok' },
      plus: 20_000,
      focus: ['m3', 'm4', 'ops'],
    },
    { act: { type: 'wipe-disk', member: 'm1' }, plus: 5_600_000 },
    { act: runCommand('etcdctl --endpoints=m4:2379 member add m1 --peer-urls=http://m1:2380'), plus: 300_000 },
    { act: runCommand('etcd --name m1 --initial-cluster-state existing'), event: 'command-ended', plus: 300_000 },
    {
      cue: 'A est réparé. m1 rejoint sur un disque vidé : ils sont de nouveau trois.',
      event: 'applied',
      where: { member: 'm1' },
      plus: 2_500_000,
      focus: ['m1'],
    },
    { act: { type: 'start-client', client: 'api' }, plus: 300_000 },
    {
      cue: 'Les API servers repartent, mais un contrôleur se fie à sa vieille copie.',
      event: 'watch-cancelled',
      where: { client: 'contrôleur', why: 'compacted' },
      plus: 20_000,
      focus: ['api', 'contrôleur', 'm4'],
    },
    { act: { type: 'stop-client', client: 'contrôleur' }, plus: 300_000 },
    { act: { type: 'start-client', client: 'contrôleur' }, plus: 300_000 },
    { act: { type: 'write', client: 'api', key: 'y', value: '4' }, plus: 300_000 },
    {
      cue: 'On redémarre aussi les contrôleurs : ils voient de nouveau les écritures.',
      event: 'watched',
      where: { client: 'contrôleur' },
      plus: 50_000,
      focus: ['api', 'contrôleur'],
    },
  ],
}
