/**
 * Organizes the scenario gallery: featured scenarios, then groups by the question they answer. List new scenarios here;
 * an unlisted one appears under the name of the system that it simulates.
 */

/** Shown first, in this order. */
export const FEATURED: readonly string[] = [
  'leader-lost',
  'two-sites-cut',
  'three-zones',
  'cold-open',
  'kafka-two-two',
  'edge-probe',
]

export interface Question {
  readonly title: string
  readonly scenarioIds: readonly string[]
}

export const QUESTIONS: readonly Question[] = [
  {
    title: 'Que survit-il si A brûle ?',
    scenarioIds: [
      'site-loss',
      'third-zone',
      'two-one-refused',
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
    scenarioIds: [
      'election',
      'replication',
      'write-path',
      'two-reads',
      'shop-write',
      'shop-reads',
      'shop-latency',
      'bootstrap',
      'wrong-token',
      'shop-bootstrap',
    ],
  },
  {
    title: 'Que se passe-t-il quand un membre tombe ?',
    scenarioIds: [
      'follower-lost',
      'majority-lost',
      'shop-follower-lost',
      'shop-leader-lost',
      'shop-quorum-lost',
      'slow-disk',
      'lease-extended',
    ],
  },
  {
    title: 'Et quand le lien est coupé ?',
    scenarioIds: [
      'one-majority',
      'two-two-cut',
      'asymmetric-cut',
      'flapping-link',
      'split-brain',
      'split-brain-no-quorum',
      'shop-partition',
      'shop-one-quorum',
      'shop-split-brain',
    ],
  },
  {
    title: 'Mon écriture est-elle perdue ?',
    scenarioIds: ['uncommitted-lost', 'uncommitted-kept', 'uncommitted-mute', 'shop-write-lost', 'forced-loss'],
  },
  {
    title: 'Comment ajouter, retirer, remplacer un membre ?',
    scenarioIds: [
      'member-added',
      'member-second',
      'member-learner',
      'member-removed',
      'member-replaced',
      'shop-member-replaced',
      'add-first',
    ],
  },
  {
    title: 'Comment repartir après avoir tout perdu ?',
    scenarioIds: [
      'recovery',
      'shop-restore',
      'shop-force-new-cluster',
      'shop-regrow',
      'recovery-kubeadm',
      'recovery-openshift',
      'forced-early',
      'revision-back',
      'revision-bumped',
    ],
  },
  {
    title: 'Une copie de VM suffit-elle ?',
    scenarioIds: [
      'vm-snapshot',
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
