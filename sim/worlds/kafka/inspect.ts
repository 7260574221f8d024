/**
 * Builds the French inspector tables for a broker or a controller. They combine kafka-topics.sh --describe,
 * kafka-metadata-quorum.sh and the leader's replica state (Partition.scala, Replica.scala).
 */
import { spanText } from '../../kernel/durations.ts'
import { lastIndex, majorityOf } from '../../raft/index.ts'
import {
  keyValueSection,
  type Inspection,
  type InspectionSection,
  type Kernel,
  type Subject,
} from '../../kernel/world.ts'
import type { Broker, Controller, KafkaState, LeaderState } from './state.ts'
import { view, type BrokerView, type ControllerView } from './view.ts'
import { activeControllerOf, newestImage } from './metadata.ts'

const STATUSES = { up: 'en marche', down: 'arrêté', paused: 'figé', destroyed: 'détruit' } as const
const CONTROLLER_ROLES = { active: 'contrôleur actif', candidate: 'candidat', follower: 'suit' } as const
const REPLICA_ROLES = { leader: 'leader', follower: 'suit', idle: 'attend' } as const
const ISR_STATUS_LABELS = { isr: 'ISR', elr: 'ELR', out: 'hors de l’ISR' } as const

export function inspect(state: KafkaState, kernel: Kernel, subject: Subject): Inspection | null {
  if (subject.kind === 'message') return null
  const { brokers, controllers } = view(state, kernel)
  const broker = brokers.findIndex(b => b.name === subject.name)
  if (broker >= 0) return inspectBroker(state, kernel, state.brokers[broker], brokers[broker])
  const controller = controllers.findIndex(c => c.name === subject.name)
  return controller >= 0
    ? inspectController(state, kernel, state.controllers[controller], controllers[controller])
    : null
}

function inspectBroker(state: KafkaState, kernel: Kernel, broker: Broker, machineView: BrokerView): Inspection {
  const lastHeartbeatAt = activeControllerOf(state, kernel, broker.cluster)?.active?.lastHeartbeats[broker.index]
  return {
    title: `${machineView.name} · broker ${STATUSES[machineView.status]}, site ${machineView.site}`,
    sections: [
      keyValueSection('Broker', [
        ['broker.rack', machineView.rack || 'non dit', 'où Kafka place les répliques'],
        ['fenced', machineView.fenced ? 'oui' : 'non', 'écarté par le contrôleur : ne peut pas être leader'],
        [
          'heartbeat',
          lastHeartbeatAt === undefined ? 'inconnu' : `il y a ${spanText(kernel.now - lastHeartbeatAt)}`,
          `le dernier que le contrôleur actif a reçu ; au-delà de ${spanText(state.settings.sessionTimeout)}, il l’écarte`,
        ],
      ]),
      {
        title: 'Répliques',
        columns: ['partition', 'rôle', 'époque', 'fin', 'HW', 'place'],
        rows: machineView.replicas.map(r => [
          r.partition,
          REPLICA_ROLES[r.role],
          String(r.epoch),
          String(r.end),
          String(r.highWatermark),
          ISR_STATUS_LABELS[r.standing],
        ]),
        empty: 'Aucune partition n’est placée ici.',
      },
      ...broker.replicas.flatMap(replica =>
        replica.leaderState === null
          ? []
          : [followersSection(state, kernel, replica.partition, replica.records.length, replica.leaderState)],
      ),
    ],
  }
}

/** The leader's view of its followers: log end offset and time since each was last caught up. */
function followersSection(
  state: KafkaState,
  kernel: Kernel,
  partition: number,
  end: number,
  { followers, delayedProduces }: LeaderState,
): InspectionSection {
  const isr = newestImage(state, state.partitions[partition].cluster).partitions[partition]?.isr ?? []
  return {
    title: `Followers de ${state.partitions[partition].name}, ${delayedProduces.length} envois en attente de l’ISR`,
    columns: ['broker', 'fin', 'à jour', 'ISR'],
    rows: followers.map(f => [
      state.network.endpoints[f.broker].name,
      f.logEndOffset < 0 ? 'inconnue' : String(f.logEndOffset),
      f.logEndOffset === end ? 'oui' : f.caughtUpAt < 0 ? 'jamais vu' : `il y a ${spanText(kernel.now - f.caughtUpAt)}`,
      isr.includes(f.broker) ? 'oui' : 'non',
    ]),
    empty: 'Aucun : la partition n’a qu’une copie.',
  }
}

function inspectController(
  state: KafkaState,
  kernel: Kernel,
  { metadata, active, cluster }: Controller,
  machineView: ControllerView,
): Inspection {
  const voters = state.controllers.filter(c => c.cluster === cluster).length
  const { node } = metadata
  const brokers = state.brokers.filter(b => b.cluster === cluster)
  return {
    title: `${machineView.name} · ${machineView.status === 'up' ? CONTROLLER_ROLES[machineView.role] : `contrôleur ${STATUSES[machineView.status]}`}, site ${machineView.site}`,
    sections: [
      keyValueSection('Quorum KRaft', [
        ['CurrentVoters', String(voters), `${majorityOf(voters)} voix font la majorité`],
        ['LeaderEpoch', String(machineView.term), 'le mandat qu’il connaît'],
        ...(node === null
          ? []
          : [
              ['HighWatermark', String(node.log.committed), 'dernière décision qu’il sait commitée'],
              ['LogEndOffset', String(lastIndex(node.log)), 'fin de son journal de métadonnées'],
            ]),
      ]),
      ...(active === null
        ? []
        : [
            {
              title: 'Sessions des brokers',
              columns: ['broker', 'dernier heartbeat'],
              rows: brokers.map(b => [b.name, `il y a ${spanText(kernel.now - active.lastHeartbeats[b.index])}`]),
              empty: '',
            },
          ]),
    ],
  }
}
