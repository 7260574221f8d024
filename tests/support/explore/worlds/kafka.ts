/** What must hold of Kafka whatever a visitor does, judged from the producers' answers and the brokers' logs. */
import type { Point } from '../../../../components/scene/kit/layout.ts'
import { areLinked } from '../../../../components/scene/topology/labels.ts'
import { SECOND } from '../../../../sim/kernel/time.ts'
import { Outcome, type KafkaState } from '../../../../sim/worlds/kafka/state.ts'
import type { KafkaView } from '../../../../sim/worlds/kafka/view.ts'
import type { Shape } from '../geometry.ts'
import { distanceToBox } from '../picture-rules.ts'
import { darkSitesOf, textsOf, type Picture } from '../picture.ts'
import { bannerOf, serviceReturns } from '../properties.ts'
import type { Exploration, Moment, Property } from '../types.ts'
import { SCENE_PROPERTIES } from './shared.ts'

/** Counts of messages. */
interface Evidence {
  readonly confirmed: number
  readonly waiting: number
  readonly refused: number
  readonly unanswered: number
  /** Confirmed, and on no disk or missing from the log of the latest leader. */
  readonly lost: number
  /** When the last confirmation came, or -1. */
  readonly confirmedAt: number
}
type KafkaProperty = Property<KafkaView, Evidence>

/** Longer than the interval between two messages of the talk's producers. */
const SILENCE = 40 * SECOND

function evidenceOf({ messages, brokers }: KafkaState): Evidence {
  const countOf = (outcome: Outcome) => messages.filter(message => message.outcome === outcome).length
  const confirmed = messages.filter(({ outcome }) => outcome === Outcome.Acknowledged)
  const logsOf = (partition: number) => {
    const replicas = brokers.flatMap(broker => broker.replicas).filter(replica => replica.partition === partition)
    // A broker that has just restarted knows no epoch but that of its records.
    const epoch = Math.max(...replicas.flatMap(replica => [replica.leaderEpoch, replica.records.at(-1)?.epoch ?? 0]))
    const leader = replicas.find(replica => replica.leaderState && replica.leaderEpoch === epoch)
    return leader ? [leader] : replicas
  }
  return {
    confirmed: confirmed.length,
    waiting: countOf(Outcome.Waiting),
    refused: countOf(Outcome.Refused),
    unanswered: countOf(Outcome.Unknown),
    lost: confirmed.filter(
      ({ id, partition }) => !logsOf(partition).some(({ records }) => records.some(record => record.messageId === id)),
    ).length,
    confirmedAt: Math.max(-1, ...confirmed.map(({ endedAt }) => endedAt)),
  }
}

const isServed = ({ at, evidence }: Moment<KafkaView, Evidence>) => at - evidence.confirmedAt < SILENCE

/** A lost site keeps its disks, so with acks=all only an unclean election can lose a message. */
const confirmedMessagesStay: KafkaProperty = ({ evidence, view }, [start]) =>
  evidence.lost > start?.evidence.lost &&
  view.clients.every(({ kind, acks }) => kind !== 'producer' || acks === 'all') &&
  view.partitions.every(({ unclean }) => !unclean) &&
  `${evidence.lost - start.evidence.lost} more confirmed messages are lost`

const countersAgree: KafkaProperty = now => {
  const { picture, evidence, verdict } = now
  if (!picture) return null
  const outcome = textsOf(picture, '.outcome text').join(' ')
  const sumOf = (pattern: RegExp) => [...outcome.matchAll(pattern)].reduce((sum, [, n]) => sum + Number(n), 0)
  const drawnCount = sumOf(/(\d+) (?:\S+ )?confirmée/g)
  // « 3 commandes confirmées sur A seul » counts only those that the other sites lack.
  const expectedCount = /confirmées? sur \S+ seul/.test(outcome)
    ? now.view.partitions[0].onLeaderSiteOnly
    : evidence.confirmed
  // A producer whose records wait or fail counts those instead.
  const countsAll = textsOf(picture, '.outcome').every(text => text.includes('confirmée'))
  if ((countsAll && drawnCount !== expectedCount) || drawnCount > evidence.confirmed)
    return `“${outcome}” for ${evidence.confirmed} confirmed messages`
  const otherCounts = {
    'en attente': evidence.waiting,
    'refusée': evidence.refused,
    'sans réponse': evidence.unanswered,
  }
  for (const [fate, count] of Object.entries(otherCounts)) {
    const drawn = sumOf(new RegExp(`(\\d+) (?:\\S+ )?${fate}`, 'g'))
    // With several producers, one may show another fate.
    const isExact = textsOf(picture, '.outcome').every(text => text.includes(fate))
    if (isExact ? drawn !== count : drawn > count) return `“${outcome}” for ${count} messages “${fate}”`
  }
  // While the ISR is empty, the sentence is about the outage, and the logs have the crosses.
  const isLossShown = outcome.includes('ISR vide')
    ? Boolean(picture.scene.querySelector('.lost-record')) === evidence.lost > 0
    : sumOf(/(\d+) (?:\S+ )?perdue/g) === evidence.lost
  if (!isLossShown) return `“${outcome}” for ${evidence.lost} lost messages`
  const spokenCount = picture.description.tables[0].rows.reduce((sum, row) => sum + Number(row.at(-1)), 0)
  if (spokenCount !== evidence.lost) return `a screen reader hears of ${spokenCount} lost messages for ${evidence.lost}`
  return evidence.lost > 0 && verdict.tone === 'good' && `${bannerOf(now)} after ${evidence.lost} lost messages`
}

const bannerAgreesWithClients: KafkaProperty = now => {
  if (now.stage === 'changing') return null
  const saysWritable = /^(?:On écrit|Tout va bien)/.test(now.verdict.headline)
  return saysWritable !== isServed(now) && `${bannerOf(now)} while messages are ${isServed(now) ? '' : 'not '}confirmed`
}

const isGreen = ({ fill, stroke }: Shape) => [fill, stroke].some(colour => colour.startsWith('var(--good'))
const greenShapesOf = ({ geometry }: Picture, name: string) =>
  geometry.shapes.filter(shape => shape.classes.includes(name) && isGreen(shape))

/** Followers pull, so they need both directions of the link. */
const greenCopiesCanBeFetched: KafkaProperty = ({ picture, view: { links } }) => {
  if (!picture) return null
  const siteNear = (point: Point) =>
    picture.geometry.sites.toSorted((a, b) => distanceToBox(point, a.walls) - distanceToBox(point, b.walls))[0].name
  const cut = greenShapesOf(picture, 'copy-arrow')
    .filter(({ kind }) => kind === 'line')
    .map(({ points }) => [siteNear(points[0]), siteNear(points.at(-1)!)])
    .find(([from, to]) => from !== to && !areLinked(links, from, to))
  return cut && `a green replication goes from ${cut[0]} to ${cut[1]}, which cannot fetch`
}

const lostSitesSendNothing: KafkaProperty = ({ view, log, picture }) => {
  const lastActions = new Map(log.map(entry => [entry.action.site, entry]))
  for (const { name, site, sent } of view.clients) {
    const loss = lastActions.get(site)
    const isDark = picture && darkSitesOf(picture).includes(site)
    if (isDark && loss?.action.type === 'lose-site' && sent.some(({ sentAt }) => sentAt > loss.at))
      return `${name} sends from ${site}, which is lost`
  }
  return null
}

/** While acks=all waits for a broker that is down or cut off, nothing is confirmed. */
const blockedIsrIsNotGreen: KafkaProperty = ({ picture, view: { partitions, brokers, links, clients } }) => {
  const leader = brokers.find(({ name }) => name === partitions[0].leader)
  if (!picture || !leader || partitions.length > 1) return null
  const silent = brokers.find(
    ({ name, status, site }) =>
      partitions[0].isr.includes(name) && (status !== 'up' || !areLinked(links, site, leader.site)),
  )
  const parts = clients.every(({ kind, acks }) => kind !== 'producer' || acks === 'all')
    ? ['isr-frame', 'outcome']
    : ['isr-frame']
  const green = parts.find(part => greenShapesOf(picture, part).length > 0)
  return silent && green && `the ${green} is green while ${leader.name} waits for ${silent.name}`
}

/** A leader that the controllers have removed may still confirm. */
const outageIsReal: KafkaProperty = ({ picture, at, evidence, stage, log, view }) =>
  picture &&
  view.partitions.length === 1 &&
  stage !== 'changing' &&
  evidence.confirmedAt > Math.max(at - SILENCE, log.at(-1)?.at ?? 0) &&
  /(?:pas|plus) de leader/i.test(picture.scene.textContent) &&
  'the picture says that there is no leader while messages are confirmed'

export const kafka: Exploration<KafkaState, KafkaView, Evidence> = {
  // A producer gives up on a message after 120 s.
  lookTimes: [1, 12, 50, 100, 180].map(seconds => seconds * SECOND),
  randomSequences: 40,
  evidenceOf,
  otherRepairs: ({ links }) =>
    links.filter(link => link.bandwidth < link.normalBandwidth).map(({ from, to }) => ({ type: 'throttle', from, to })),
  properties: {
    ...SCENE_PROPERTIES,
    'confirmed-messages-stay': confirmedMessagesStay,
    'green-copies-can-be-fetched': greenCopiesCanBeFetched,
    'lost-sites-send-nothing': lostSitesSendNothing,
    'blocked-isr-is-not-green': blockedIsrIsNotGreen,
    'outage-is-real': outageIsReal,
    'counters-agree': countersAgree,
    'banner-agrees-with-clients': bannerAgreesWithClients,
    'service-returns': serviceReturns(isServed),
  },
}
