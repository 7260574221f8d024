/** Describes the Kafka scene for screen readers. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import type { SceneText } from '../renderer.ts'
import { describeLinkWithEnds } from '../topology/labels.ts'
import {
  describeClient,
  describeController,
  describeMessage,
  lagText,
  ISR_STATUS_LABELS,
  brokerStateText,
} from './labels.ts'

export function describeScene(view: KafkaView): SceneText {
  const quorumSentences = view.quorums.map(
    q =>
      `${q.active === '' ? 'Aucun contrôleur actif' : `Contrôleur actif : ${q.active}`}, ${q.up} sur ${q.voters} en marche, ${q.needed} nécessaires.`,
  )
  return {
    lead: quorumSentences.join(' '),
    tables: [
      {
        caption: 'Les partitions',
        headings: ['Partition', 'Leader', 'ISR', 'ELR', 'Minimum', 'Acquittés perdus'],
        rows: view.partitions.map(p => [
          p.name,
          p.leader || 'aucun',
          p.awaitedIsr.join(', ') || 'vide',
          p.elr.join(', ') || 'vide',
          String(p.minInsync),
          String(p.lost),
        ]),
      },
      {
        caption: 'Les répliques',
        headings: ['Broker', 'Site', 'État', 'Partition', 'Place', 'High watermark', 'Fin du journal'],
        rows: view.brokers.flatMap(b =>
          b.replicas.map(r => [
            b.name,
            b.site,
            brokerStateText(b) || 'follower',
            r.partition,
            [ISR_STATUS_LABELS[r.standing], lagText(r)].filter(Boolean).join(', '),
            String(r.highWatermark),
            String(r.end),
          ]),
        ),
      },
    ],
    lists: [
      { title: 'Les contrôleurs', items: view.controllers.map(c => `${describeController(c)}.`) },
      { title: 'Les liens', items: view.links.map(describeLinkWithEnds) },
      { title: 'Les clients', items: view.clients.map(c => `${describeClient(c)}.`) },
      { title: 'En chemin', items: view.messages.map(m => `${describeMessage(m)}.`) },
    ],
  }
}
