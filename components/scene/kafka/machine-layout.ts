/** The sizes of Kafka's machines, and the places of a broker's name and records. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import type { Box } from '../kit/layout.ts'

/** A broker's logs are beside its name in a `row`, and otherwise under it. */
type BrokerStyle = 'row' | 'stacked'

export interface BrokerLook {
  readonly brokerStyle: BrokerStyle
  /** Each log has a line of text under it. */
  readonly hasLogLabels: boolean
  /** Texts lie between the logs of a site, so its copies travel beside the logs. */
  readonly hasCopyMargin: boolean
}

const LOG_HEIGHT = 50
/** Two lines. */
const LABEL_HEIGHT = 52
const MAX_RECORD_WIDTH = 52
/** The room around the logs. On their right, it is for the copies that a broker of the same site sends. */
const MARGINS = {
  row: { left: 142, right: 40, top: 26, bottom: 8 },
  stacked: { left: 10, right: 46, top: 48, bottom: 0 },
}

export const hasLongName = ({ name }: { name: string }) => name.length > 2
const logStep = ({ hasLogLabels }: BrokerLook) => LOG_HEIGHT + (hasLogLabels ? LABEL_HEIGHT : 0)

export function brokerLookOf(
  { brokers }: KafkaView,
  { isTight, hasLogLabels }: Record<'isTight' | 'hasLogLabels', boolean>,
): BrokerLook {
  const brokerStyle = isTight || brokers.some(hasLongName) ? 'stacked' : 'row'
  const sharesSite = new Set(brokers.map(({ site }) => site)).size < brokers.length
  return { brokerStyle, hasLogLabels, hasCopyMargin: sharesSite && (brokerStyle === 'stacked' || hasLogLabels) }
}

export function brokerHeight({ brokers, clients }: KafkaView, look: BrokerLook): number {
  const { top, bottom } = MARGINS[look.brokerStyle]
  // Without a client, the logs stay empty.
  if (clients.length === 0 && look.brokerStyle === 'stacked' && !look.hasLogLabels) return top + bottom
  const logCount = Math.max(1, ...brokers.map(({ replicas }) => replicas.length))
  return top + logCount * logStep(look) + bottom + (look.hasLogLabels ? 12 : 0)
}

export const recordWidth = (logWidth: number, count: number) =>
  Math.min(MAX_RECORD_WIDTH, logWidth / Math.max(1, count))

export const controllerCentre = ({ x, y, height }: Box) => ({ x: x + height / 2, y: y + height / 2 })

/** Relative to a broker's box: the height of its icon and name, its first log, and the step to the next. */
export function placeLogs(box: Box, look: BrokerLook) {
  const { left, right, top } = MARGINS[look.brokerStyle]
  const y = top + LOG_HEIGHT / 2 + (look.hasLogLabels ? 8 : 0)
  const width = box.width - left - (look.hasCopyMargin ? right : 8)
  return { headingY: { row: y, stacked: 28 }[look.brokerStyle], x: left, y, step: logStep(look), width }
}
