/**
 * Simulator events about Nodes, pods and volumes. The `silent` field is the time since the node last renewed its Lease,
 * in ms.
 */
import { spanTextOfMs } from '../../../kernel/durations.ts'
import { fault, repair, defineEvents } from '../../../kernel/event-table.ts'
import { plural } from '../../../kernel/plural.ts'
import { PENDING_REASON_TEXTS, type Names } from '../french.ts'
import { RemovalCause } from '../enums.ts'
import { NODE, POD, POD_ON_NODE, ZONE_LOSS } from './fields.ts'

export const WORKLOAD_EVENTS = defineEvents<Names>()({
  'node-not-ready': {
    fields: [...NODE, ['silent', 'int']],
    group: 'pods',
    screenTime: 250,
    importance: 2,
    narrate: event =>
      `${event.node} passe NotReady : aucun bail depuis ${spanTextOfMs(event.silent)}. Ses pods sortent des endpoints.`,
    landmark: event => fault(`${event.node} NotReady`),
  },
  'node-ready': {
    fields: NODE,
    group: 'pods',
    importance: 2,
    narrate: event => `${event.node} est Ready.`,
    landmark: event => repair(`${event.node} Ready`),
  },
  'node-tainted': {
    fields: [...NODE, ['silent', 'int']],
    group: 'pods',
    importance: 2,
    narrate: (event, names) =>
      `${event.node} reçoit le taint unreachable:NoExecute : par défaut, un pod le tolère ${names.defaultTolerationSeconds} s.`,
  },
  'evictions-stopped': {
    fields: ZONE_LOSS,
    group: 'pods',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `${event.zone} : ${plural(event.lost, 'nœud perdu', 'nœuds perdus')} sur ${event.of}. Kubernetes arrête les évictions.`,
  },
  'evictions-resumed': {
    fields: [['zone', 'zone']],
    group: 'pods',
    importance: 2,
    narrate: event => `${event.zone} : les évictions peuvent reprendre.`,
  },
  'pod-evicted': {
    fields: [...POD_ON_NODE, ['silent', 'int']],
    group: 'pods',
    screenTime: 500,
    importance: 3,
    narrate: (event, names) =>
      `${event.pod} est évincé de ${event.node}, muet depuis ${spanTextOfMs(event.silent)}.${names.isStatefulSet(event.ids.workload) ? ' StatefulSet : rien ne prouve qu’il est mort, il n’est pas recréé.' : ''}`,
    landmark: event => fault(`${event.node} évacué`),
  },
  'pod-created': {
    fields: POD,
    group: 'pods',
    importance: 1,
    narrate: event => `${event.pod} est créé.`,
  },
  'pod-bound': {
    fields: POD_ON_NODE,
    group: 'pods',
    screenTime: 400,
    importance: 1,
    narrate: event => `Le scheduler place ${event.pod} sur ${event.node}.`,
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
    narrate: event => `${event.pod} attend : ${PENDING_REASON_TEXTS[event.why]}.`,
  },
  'pod-ready': {
    fields: POD_ON_NODE,
    group: 'pods',
    screenTime: 250,
    importance: 2,
    narrate: event => `${event.pod} est Ready sur ${event.node}.`,
  },
  'pod-gone': {
    fields: [...POD, ['how', 'gone']],
    group: 'pods',
    importance: 2,
    narrate: event =>
      event.how === RemovalCause.Forced
        ? `${event.pod} est supprimé de force : l’API l’oublie, sans savoir s’il tourne.`
        : event.how === RemovalCause.OutOfService
          ? `${event.pod} est supprimé : son nœud est déclaré hors service.`
          : event.how === RemovalCause.NodeDeleted
            ? `${event.pod} est supprimé : son Node n’existe plus.`
            : `${event.pod} n’existe plus.`,
  },
  'container-stopped': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 1,
    narrate: event => `Le kubelet de ${event.node} arrête ${event.pod}.`,
  },
  'out-of-service': {
    fields: NODE,
    group: 'pods',
    screenTime: 2_000,
    importance: 3,
    narrate: event => `${event.node} reçoit le taint out-of-service : une personne affirme qu’il est éteint.`,
  },
  'in-service': {
    fields: NODE,
    group: 'pods',
    importance: 2,
    narrate: event => `${event.node} perd le taint out-of-service.`,
  },
  'volume-detached': {
    fields: [['workload', 'workload'], ['ordinal', 'int'], ...NODE, ['forced', 'int']],
    group: 'pods',
    importance: 2,
    narrate: event =>
      `Le volume ${event.ordinal} de ${event.workload} est détaché de ${event.node}${event.forced === 1 ? ', de force : six minutes ont passé' : ''}.`,
  },
  'scaled': {
    fields: [
      ['workload', 'workload'],
      ['replicas', 'int'],
    ],
    group: 'pods',
    importance: 2,
    narrate: event => `${event.workload} doit compter ${plural(event.replicas, 'pod', 'pods')}.`,
  },
  'container-crashed': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 2,
    narrate: event => `${event.pod} plante sur ${event.node} : son kubelet le relance sur place.`,
  },
  'container-started': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 1,
    narrate: event => `Le kubelet de ${event.node} démarre ${event.pod}.`,
  },
  'evictions-slowed': {
    fields: ZONE_LOSS,
    group: 'pods',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `${event.zone} : ${event.lost} nœuds perdus sur ${event.of}. Dans une zone de plus de 50 nœuds, Kubernetes évince dix fois moins vite : un nœud toutes les 100 s.`,
  },
  'node-deleted': {
    fields: NODE,
    group: 'pods',
    screenTime: 250,
    importance: 3,
    narrate: event => `Le Node ${event.node} est supprimé : ses pods le seront dans la minute.`,
  },
  'taint-not-tolerated': {
    fields: POD_ON_NODE,
    group: 'pods',
    importance: 2,
    narrate: event => `${event.pod} est évincé de ${event.node} par un taint NoExecute.`,
  },
})
