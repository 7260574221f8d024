/**
 * Organizes the scenario gallery: featured scenarios, then groups by the question they answer. List new scenarios here;
 * an unlisted one appears under the name of the system that it simulates.
 */

/** Shown first, in this order. */
export const FEATURED: readonly string[] = [
  'shop-leader-lost',
  'shop-partition',
  'three-zones',
  'cold-open',
  'kafka-two-two',
  'edge-probe',
]

/** Older versions of the `shop-*` scenarios. The gallery leaves them out, but their links still open. */
export const SUPERSEDED: readonly string[] = [
  'write-path',
  'replication',
  'two-reads',
  'member-replaced',
  'add-first',
  'two-one-refused',
  'bootstrap',
  'follower-lost',
  'leader-lost',
  'uncommitted-lost',
  'majority-lost',
  'two-sites-cut',
  'one-majority',
  'split-brain-no-quorum',
  'vm-snapshot',
  'recovery',
]

export interface Question {
  readonly title: string
  readonly scenarioIds: readonly string[]
}

export const QUESTIONS: readonly Question[] = [
  {
    title: 'Que reste-t-il si A brûle ?',
    scenarioIds: [
      'site-loss',
      'third-zone',
      'shop-two-one',
      'shop-learner',
      'two-two-one',
      'active-passive-backup',
      'active-passive-mirror',
      'active-active',
      'three-zero',
    ],
  },
  {
    title: 'Où placer les control planes et leur etcd ?',
    scenarioIds: [
      'three-zero-raft',
      'leader-machine-lost',
      'two-one-failover',
      'vm-must-rule',
      'each-zone-lost',
      'two-two-witness',
      'third-zone-raft',
    ],
  },
  {
    title: 'Et avec un seul control plane ?',
    scenarioIds: ['mono-cp-lost', 'mono-cp-local', 'mono-cp-replicated', 'mono-cp-stretched'],
  },
  {
    title: 'Comment un cluster décide-t-il ?',
    scenarioIds: ['election', 'shop-write', 'shop-reads', 'shop-latency', 'wrong-token', 'shop-bootstrap'],
  },
  {
    title: 'Que se passe-t-il quand un membre tombe ?',
    scenarioIds: ['shop-follower-lost', 'shop-quorum-lost', 'slow-disk', 'lease-extended'],
  },
  {
    title: 'Et quand le lien est coupé ?',
    scenarioIds: [
      'shop-link-cut',
      'shop-site-isolated',
      'two-two-cut',
      'asymmetric-cut',
      'flapping-link',
      'split-brain',
      'shop-one-quorum',
      'shop-split-brain',
    ],
  },
  {
    title: 'Mon écriture est-elle perdue ?',
    scenarioIds: ['uncommitted-kept', 'uncommitted-mute', 'shop-write-lost', 'forced-loss'],
  },
  {
    title: 'Comment ajouter, retirer, remplacer un membre ?',
    scenarioIds: ['member-added', 'member-second', 'member-learner', 'member-removed', 'shop-member-replaced'],
  },
  {
    title: 'Comment repartir quand le quorum est perdu ?',
    scenarioIds: [
      'recovery-kubeadm',
      'shop-force-new-cluster',
      'shop-restore',
      'shop-regrow',
      'recovery-openshift',
      'forced-early',
      'revision-back',
      'revision-bumped',
    ],
  },
  {
    title: 'Une copie de VM suffit-elle ?',
    scenarioIds: [
      'shop-vm-snapshot',
      'snapshots-mixed',
      'replica-among-members',
      'active-passive-backup-copy',
      'active-passive-mirror-copy',
      'active-active-balanced',
    ],
  },
  {
    title: 'Où renaissent les pods ?',
    scenarioIds: [
      'site-loss-raft',
      'topology-trap',
      'topology-honor',
      'topology-third-zone',
      'spread-trap',
      'spread-honor',
      'spread-anyway',
    ],
  },
  {
    title: 'Et Kafka, sur deux ou trois sites ?',
    scenarioIds: [
      'kafka-min-three-saturated',
      'kafka-min-three',
      'kafka-two-one',
      'kafka-three-sites',
      'kafka-third-controller',
      'kafka-defaults',
      'kafka-controllers-lost',
      'kafka-mirror',
    ],
  },
  {
    title: 'Et Elasticsearch ?',
    scenarioIds: [
      'es-no-tiebreaker',
      'es-tiebreaker',
      'es-collision',
      'es-crowded',
      'es-two-one',
      'es-two-two-b',
      'es-two-two-a',
      'es-all-at-once',
      'es-one-by-one',
      'es-minimum-master-nodes',
    ],
  },
  {
    title: 'Plusieurs clusters, ou deux nœuds au bord du réseau ?',
    scenarioIds: ['two-clusters', 'stretched-lost', 'edge-fencing', 'edge-arbiter'],
  },
]
