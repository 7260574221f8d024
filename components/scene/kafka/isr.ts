/** What a site's card shows of the in-sync replicas (ISR). A dead broker stays in the ISR until its session expires. */
import type { Tone } from '../../../core/drawing/tones.ts'
import type { BrokerView, KafkaView, PartitionView } from '../../../sim/ui/kafka.ts'
import { plural, spanText } from '../../../sim/ui/numbers.ts'
import type { Box } from '../kit/layout.ts'
import { isDown } from './labels.ts'
import type { KafkaLayout } from './layout.ts'

export interface IsrStatus {
  /** Around the card if all its brokers are in the ISR, otherwise around each one that is. */
  readonly frames: readonly Box[]
  readonly text: string
  readonly tone: Tone
}

const MIN_SENTENCE_WIDTH = 280

/** @param waited for how long Kafka has been waiting for this site, µs; 0 if it is not lost, or no longer awaited */
export function isrStatusOf(view: KafkaView, layout: KafkaLayout, site: string, waited: number): IsrStatus {
  const silence = waited > 0 && { text: `muet depuis ${spanText(waited)}` }
  const brokers = view.brokers.filter(broker => broker.site === site)
  // With several partitions, each log has its own label.
  if (view.partitions.length !== 1 || brokers.length === 0) return { frames: [], text: '', tone: 'ink', ...silence }
  const [partition] = view.partitions
  const card = layout.cards[site]
  const isRoomy = card.width >= MIN_SENTENCE_WIDTH
  const inSync = brokers.filter(({ name }) => partition.isr.includes(name))
  if (inSync.length === 0) return { frames: [], ...outOfSyncStatus(brokers, isRoomy), ...silence }
  const isWhole = inSync.length === brokers.length
  const frames = isWhole ? [card] : inSync.map(({ name }) => layout.boxes[name])
  const names = inSync.map(({ name }) => name)
  // Only the leader waits for the ISR, so only its card gives the count.
  const whole =
    isRoomy && names.includes(partition.leader)
      ? `ISR\u00A0: ${plural(partition.isr.length, 'copie attendue', 'copies attendues')}`
      : 'à jour (ISR)'
  const healthy = isWhole ? whole : `ISR\u00A0: ${names.join(', ')}`
  return { frames, ...(faultOf(partition, inSync, isRoomy) ?? { text: healthy, tone: 'good' }), ...silence }
}

function faultOf({ isr, minInsync }: PartitionView, inSync: readonly BrokerView[], isRoomy: boolean) {
  const downCount = inSync.filter(isDown).length
  if (downCount > 0)
    return { text: `ISR\u00A0: ${downCount} en panne`, tone: downCount === inSync.length ? 'bad' : 'warning' } as const
  const lag = lagOf(inSync)
  if (lag > 0)
    return { text: `${isRoomy ? 'dans l’ISR,' : 'ISR\u00A0:'} ${spanText(lag)} de retard`, tone: 'warning' } as const
  if (isr.length < minInsync) return { text: `ISR\u00A0: ${isr.length}, il en faut ${minInsync}`, tone: 'bad' } as const
  return undefined
}

function outOfSyncStatus(brokers: readonly BrokerView[], isRoomy: boolean) {
  const running = brokers.filter(broker => !isDown(broker) && broker.replicas.length > 0)
  if (running.length === 0) return { text: '', tone: 'ink' } as const
  const lag = isRoomy ? lagOf(running) : 0
  return { text: lag > 0 ? `hors ISR\u00A0: ${spanText(lag)} de retard` : 'hors de l’ISR', tone: 'bad' } as const
}

const lagOf = (brokers: readonly BrokerView[]) => Math.max(0, ...brokers.flatMap(b => b.replicas.map(({ lag }) => lag)))
