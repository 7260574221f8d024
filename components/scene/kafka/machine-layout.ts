/** The size of a Kafka broker, and the places of its name and records. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import type { Box } from '../kit/layout.ts'

export interface BrokerLook {
  /** A broker's logs are beside its name in a `row`, and otherwise under it. */
  readonly brokerStyle: 'row' | 'stacked'
  /** Each log has a line of text under it, and brokers have their names instead of the number of their copy. */
  readonly hasLogLabels: boolean
  /** A strip is free on the right of the logs, for what travels to a broker past another one of its site. */
  readonly hasGutter: boolean
}

/** From the left of a broker's box. */
export const ICON_X = 32
export const GUTTER_WIDTH = 52
const LOG_HEIGHT = 50
/** Two lines. */
const LABEL_HEIGHT = 60
/** A label needs more room than a broker's name. */
const MAX_LABEL_X = 146
/** `heading` is the y of the icon, which leaves room for a crown. The others are margins around the logs. */
const PLACES = {
  row: { heading: 46, left: 166, right: 17, top: 21, bottom: 9 },
  stacked: { heading: 56, left: 12, right: 12, top: 94, bottom: 6 },
}

export const hasLongName = ({ name }: { name: string }) => name.length > 2
const logStep = ({ hasLogLabels }: BrokerLook) => LOG_HEIGHT + (hasLogLabels ? LABEL_HEIGHT : 0)

export function brokerLookOf(view: KafkaView, { isTight, detail }: Record<'isTight' | 'detail', boolean>): BrokerLook {
  const { brokers, partitions, clients } = view
  const hasLogLabels = detail || partitions.length > 1
  const brokerStyle = isTight || brokers.some(hasLongName) ? 'stacked' : 'row'
  const upper = brokers.filter(broker => brokers.find(({ site }) => site === broker.site) !== broker)
  const called = [...partitions.map(({ leader }) => leader), ...clients.flatMap(({ sent }) => sent.map(m => m.sentTo))]
  const hasTextBetweenLogs = brokerStyle === 'stacked' || hasLogLabels
  return { brokerStyle, hasLogLabels, hasGutter: upper.some(({ name }) => hasTextBetweenLogs || called.includes(name)) }
}

export function brokerHeight({ brokers }: KafkaView, look: BrokerLook): number {
  const { top, bottom } = PLACES[look.brokerStyle]
  return top + Math.max(1, ...brokers.map(({ replicas }) => replicas.length)) * logStep(look) + bottom
}

/** Relative to a broker's box: the height of its icon and name, its first log, and the step to the next. */
export function placeLogs(box: Box, look: BrokerLook) {
  const { heading, left, right, top } = PLACES[look.brokerStyle]
  const x = look.hasLogLabels ? Math.min(left, MAX_LABEL_X) : left
  const width = box.width - x - (look.hasGutter ? GUTTER_WIDTH : right)
  return { headingY: heading, x, y: top + LOG_HEIGHT / 2, step: logStep(look), width }
}
