/**
 * Simulator events about Nodes, pods and volumes. The `silent` field is the time since the node last renewed its Lease,
 * in ms.
 */
import { fault, repair, defineEvents } from '../../../kernel/event-table.ts'
import { plural } from '../../../kernel/plural.ts'
import { PENDING_REASON_TEXTS, durationText, type Names } from '../french.ts'
import { RemovalCause } from '../enums.ts'
import { NODE, POD, POD_ON_NODE } from './fields.ts'

export const WORKLOAD_EVENTS = defineEvents<Names>()({
  'node-not-ready': {
    fields: [...NODE, ['silent', 'int']],
    group: 'pods',
    screenTime: 250,
    importance: 2,
    narrate: (event, names) =>
      `${names.node(event.node)} passe NotReady : aucun bail depuis ${durationText(event.silent)}. Ses pods sortent des endpoints.`,
    landmark: (event, names) => fault(`${names.node(event.node)} NotReady`),
  },
  'node-ready': {
    fields: NODE,
    group: 'pods',
    importance: 2,
    narrate: (event, names) => `${names.node(event.node)} est Ready.`,
    landmark: (event, names) => repair(`${names.node(event.node)} Ready`),
  },
  'node-tainted': {
    fields: [...NODE, ['silent', 'int']],
    group: 'pods',
    screenTime: 250,
    importance: 2,
    narrate: (event, names) =>
      `${names.node(event.node)} reçoit le taint unreachable:NoExecute : par défaut, un pod le tolère ${names.defaultTolerationSeconds} s.`,
  },
  'evictions-stopped': {
    fields: [
      ['zone', 'zone'],
      ['lost', 'int'],
      ['of', 'int'],
    ],
    group: 'pods',
    screenTime: 500,
    importance: 3,
    narrate: (event, names) =>
      `${names.zone(event.zone)} : ${event.lost} nœuds perdus sur ${event.of}. Kubernetes arrête les évictions.`,
  },
  'evictions-resumed': {
    fields: [['zone', 'zone']],
    group: 'pods',
    importance: 2,
    narrate: (event, names) => `${names.zone(event.zone)} : les évictions peuvent reprendre.`,
  },
  'pod-evicted': {
    fields: [...POD_ON_NODE, ['silent', 'int']],
    group: 'pods',
    screenTime: 500,
    importance: 3,
    narrate: (event, names) =>
      `${names.pod(event.pod)} est évincé de ${names.node(event.node)}, muet depuis ${durationText(event.silent)}.${names.isStatefulSet(event.workload) ? ' StatefulSet : rien ne prouve qu’il est mort, il n’est pas recréé.' : ''}`,
    landmark: (event, names) => fault(`${names.node(event.node)} évacué`),
  },
  'pod-created': {
    fields: POD,
    group: 'pods',
    importance: 1,
    narrate: (event, names) => `${names.pod(event.pod)} est créé.`,
  },
  'pod-bound': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 1,
    narrate: (event, names) => `Le scheduler place ${names.pod(event.pod)} sur ${names.node(event.node)}.`,
  },
  // The fields after `why` count the rejected nodes by reason; all are 0 when the pod is waiting for its volume.
  'pod-pending': {
    fields: [
      ...POD,
      ['why', 'pending'],
      ['unreachable', 'int'],
      ['outOfService', 'int'],
      ['affinity', 'int'],
      ['volume', 'int'],
      ['label', 'int'],
      ['spread', 'int'],
      ['other', 'int'],
    ],
    group: 'pods',
    screenTime: 250,
    importance: 2,
    narrate: (event, names) => `${names.pod(event.pod)} attend : ${PENDING_REASON_TEXTS[event.why]}.`,
  },
  'pod-ready': {
    fields: POD_ON_NODE,
    group: 'pods',
    screenTime: 250,
    importance: 2,
    narrate: (event, names) => `${names.pod(event.pod)} est Ready sur ${names.node(event.node)}.`,
  },
  'pod-gone': {
    fields: [...POD, ['how', 'gone']],
    group: 'pods',
    importance: 2,
    narrate: (event, names) =>
      event.how === RemovalCause.Forced
        ? `${names.pod(event.pod)} est supprimé de force : l’API l’oublie, sans savoir s’il tourne.`
        : event.how === RemovalCause.OutOfService
          ? `${names.pod(event.pod)} est supprimé : son nœud est déclaré hors service.`
          : event.how === RemovalCause.NodeDeleted
            ? `${names.pod(event.pod)} est supprimé : son Node n’existe plus.`
            : `${names.pod(event.pod)} n’existe plus.`,
  },
  'container-stopped': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 1,
    narrate: (event, names) => `Le kubelet de ${names.node(event.node)} arrête ${names.pod(event.pod)}.`,
  },
  'out-of-service': {
    fields: NODE,
    group: 'pods',
    importance: 3,
    narrate: (event, names) =>
      `${names.node(event.node)} reçoit le taint out-of-service : une personne affirme qu’il est éteint.`,
  },
  'in-service': {
    fields: NODE,
    group: 'pods',
    importance: 2,
    narrate: (event, names) => `${names.node(event.node)} perd le taint out-of-service.`,
  },
  'volume-detached': {
    fields: [['workload', 'workload'], ['ordinal', 'int'], ...NODE, ['forced', 'int']],
    group: 'pods',
    importance: 2,
    narrate: (event, names) =>
      `Le volume ${event.ordinal} de ${names.workload(event.workload)} est détaché de ${names.node(event.node)}${event.forced === 1 ? ', de force : six minutes ont passé' : ''}.`,
  },
  'scaled': {
    fields: [
      ['workload', 'workload'],
      ['replicas', 'int'],
    ],
    group: 'pods',
    importance: 2,
    narrate: (event, names) =>
      `${names.workload(event.workload)} doit compter ${plural(event.replicas, 'pod', 'pods')}.`,
  },
  'container-crashed': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 2,
    narrate: (event, names) =>
      `${names.pod(event.pod)} plante sur ${names.node(event.node)} : son kubelet le relance sur place.`,
  },
  'container-started': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 1,
    narrate: (event, names) => `Le kubelet de ${names.node(event.node)} démarre ${names.pod(event.pod)}.`,
  },
  'evictions-slowed': {
    fields: [
      ['zone', 'zone'],
      ['lost', 'int'],
      ['of', 'int'],
    ],
    group: 'pods',
    screenTime: 500,
    importance: 3,
    narrate: (event, names) =>
      `${names.zone(event.zone)} : ${event.lost} nœuds perdus sur ${event.of}. Dans une zone de plus de 50 nœuds, Kubernetes évince dix fois moins vite : un nœud toutes les 100 s.`,
  },
  'node-deleted': {
    fields: NODE,
    group: 'pods',
    screenTime: 250,
    importance: 3,
    narrate: (event, names) => `Le Node ${names.node(event.node)} est supprimé : ses pods le seront dans la minute.`,
  },
  'taint-not-tolerated': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 2,
    narrate: (event, names) =>
      `${names.pod(event.pod)} est évincé de ${names.node(event.node)} par un taint NoExecute.`,
  },
})
