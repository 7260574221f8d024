/**
 * The simulated network: sites, endpoints and one-way links. A link takes its latency, jitter and loss from its pair of
 * sites. Messages on a link arrive in order, as on the TCP streams of etcd's rafthttp.
 *
 * A cut applies between two endpoints or two sites, in one direction or both, and loses the messages in flight.
 */
import type { Micros } from './time.ts'
import { randomInt, happens, streamOf, type RandomSource, type Stream } from './random.ts'

export interface LinkSettings {
  /** One-way delay, µs. */
  readonly latency: Micros
  /** Uniform extra delay in [0, jitter], µs. */
  readonly jitter: Micros
  /** Probability that a message is lost, 0 to 1. */
  readonly loss: number
  /** Probabilities of duplicate and out-of-order delivery. TCP does neither; fuzzers use them. */
  readonly duplicates: number
  readonly reorders: number
}

export interface Endpoint {
  readonly name: string
  /** Index of its site. */
  readonly site: number
}

/** Tables “per pair” are flattened square matrices: the index is `from * count + to`. */
export interface Network {
  readonly sites: readonly string[]
  /** Replaced when an endpoint moves or is inserted. */
  endpoints: readonly Endpoint[]
  /** Settings per pair of sites. Elsewhere, a link is a pair of endpoints. */
  readonly links: LinkSettings[]
  /** Overrides per pair of endpoints; usually all null. */
  readonly linkOverrides: (LinkSettings | null)[]
  /** Cuts per pair of endpoints and per pair of sites: 0 open, 1 cut. */
  readonly endpointCuts: number[]
  readonly siteCuts: number[]
  /** Derived from the fields above, per pair of endpoints: the settings in force, and 1 if the link is cut. */
  readonly effectiveSettings: LinkSettings[]
  readonly blocked: number[]
  /** Last instant at which the link (by pair of endpoints) was cut, or -1. */
  readonly cutAt: Micros[]
  /** Last instant at which it was healed, or 0. */
  readonly openSince: Micros[]
  /** Latest arrival scheduled on each link, to keep delivery first-in, first-out. */
  readonly lastArrival: Micros[]
  /** One random stream per link, so that traffic on one does not change the draws of another. */
  readonly streams: Stream[]
}

/** Returned by `transmit` in place of an arrival time: the message is lost at random, or its link is cut. */
export const LOST = -1
export const CUT = -2

export function createNetwork(
  random: RandomSource,
  sites: readonly string[],
  endpoints: readonly Endpoint[],
  settingsBetween: (fromSite: number, toSite: number) => LinkSettings,
): Network {
  const links: LinkSettings[] = []
  for (let fromSite = 0; fromSite < sites.length; fromSite++)
    for (let toSite = 0; toSite < sites.length; toSite++) links.push(settingsBetween(fromSite, toSite))
  const pairCount = endpoints.length * endpoints.length
  const streams: Stream[] = []
  for (const from of endpoints) {
    for (const to of endpoints) streams.push(linkStreamOf(random, from, to))
  }
  const network: Network = {
    sites,
    endpoints,
    links,
    streams,
    effectiveSettings: [],
    blocked: [],
    linkOverrides: new Array<LinkSettings | null>(pairCount).fill(null),
    endpointCuts: new Array<number>(pairCount).fill(0),
    siteCuts: new Array<number>(sites.length * sites.length).fill(0),
    cutAt: new Array<number>(pairCount).fill(-1),
    openSince: new Array<number>(pairCount).fill(0),
    lastArrival: new Array<number>(pairCount).fill(0),
  }
  refreshLinks(network)
  return network
}

const linkStreamOf = (random: RandomSource, from: Endpoint, to: Endpoint) =>
  streamOf(random, `link ${from.name}→${to.name}`)

function refreshLinks({
  sites,
  endpoints,
  links,
  linkOverrides,
  endpointCuts,
  siteCuts,
  effectiveSettings,
  blocked,
}: Network): void {
  for (let from = 0, pair = 0; from < endpoints.length; from++) {
    for (let to = 0; to < endpoints.length; to++, pair++) {
      const sitePair = endpoints[from].site * sites.length + endpoints[to].site
      effectiveSettings[pair] = linkOverrides[pair] ?? links[sitePair]
      blocked[pair] = endpointCuts[pair] | siteCuts[sitePair]
    }
  }
}

export function moveEndpoint(network: Network, endpoint: number, site: number): void {
  network.endpoints = network.endpoints.map((e, i) => (i === endpoint ? { ...e, site } : e))
  refreshLinks(network)
}

/**
 * Inserts an endpoint at `index`, which shifts the later ones.
 *
 * @param neighbour the endpoint, before the shift, whose site and delays it takes
 */
export function insertEndpoint(
  network: Network,
  random: RandomSource,
  { name, index, neighbour }: { readonly name: string; readonly index: number; readonly neighbour: number },
): void {
  const formerCount = network.endpoints.length
  const formerIndexes = [...network.endpoints.keys()].toSpliced(index, 0, neighbour)
  const endpoints = network.endpoints.toSpliced(index, 0, { name, site: network.endpoints[neighbour].site })
  /** Without `createValue`, a new link has the value of the neighbour's. */
  function grow<T>(table: T[], createValue?: (from: Endpoint, to: Endpoint) => T): void {
    const values = formerIndexes.flatMap((formerFrom, from) =>
      formerIndexes.map((formerTo, to) =>
        createValue && (from === index || to === index)
          ? createValue(endpoints[from], endpoints[to])
          : table[formerFrom * formerCount + formerTo],
      ),
    )
    table.splice(0, table.length, ...values)
  }
  grow(network.linkOverrides)
  grow(network.openSince)
  grow(network.endpointCuts, () => 0)
  grow(network.cutAt, () => -1)
  grow(network.lastArrival, () => 0)
  grow(network.streams, (from, to) => linkStreamOf(random, from, to))
  network.endpoints = endpoints
  refreshLinks(network)
}

export function setLinkOverride(network: Network, from: number, to: number, settings: LinkSettings): void {
  network.linkOverrides[from * network.endpoints.length + to] = settings
  refreshLinks(network)
}

export function isCut(network: Network, from: number, to: number): boolean {
  return network.blocked[from * network.endpoints.length + to] === 1
}

/** Whether messages pass in both directions, as a TCP connection requires. */
export function isOpenBothWays(network: Network, a: number, b: number): boolean {
  return !isCut(network, a, b) && !isCut(network, b, a)
}

export const siteNameOf = ({ sites, endpoints }: Network, endpoint: number) => sites[endpoints[endpoint].site]

/**
 * Sends a message. Returns its arrival time, `LOST` or `CUT`.
 *
 * @param inOrder never reorder this message, because it depends on the previous ones
 */
export function transmit(network: Network, now: Micros, from: number, to: number, inOrder = false): Micros {
  const link = from * network.endpoints.length + to
  if (network.blocked[link] === 1) return CUT
  const settings = network.effectiveSettings[link]
  const stream = network.streams[link]
  if (happens(stream, settings.loss)) return LOST
  let arrivalTime = now + settings.latency
  if (settings.jitter > 0) arrivalTime += randomInt(stream, settings.jitter + 1)
  // A reordered message is held for up to four more latencies, and later ones may overtake it.
  if (!inOrder && happens(stream, settings.reorders)) return arrivalTime + randomInt(stream, 4 * settings.latency + 1)
  if (arrivalTime < network.lastArrival[link]) arrivalTime = network.lastArrival[link]
  network.lastArrival[link] = arrivalTime
  return arrivalTime
}

/** Whether the link can duplicate messages. Draws no random number. */
export function mayDuplicate(network: Network, from: number, to: number): boolean {
  return settingsOf(network, from, to).duplicates > 0
}

export function drawDuplicate(network: Network, from: number, to: number): boolean {
  const link = from * network.endpoints.length + to
  return happens(network.streams[link], network.effectiveSettings[link].duplicates)
}

export function settingsOf(network: Network, from: number, to: number): LinkSettings {
  return network.effectiveSettings[from * network.endpoints.length + to]
}

/** True when a message sent at `sentAt` was on the wire while its link was cut. */
export function isLostInTransit(network: Network, from: number, to: number, sentAt: Micros): boolean {
  return network.cutAt[from * network.endpoints.length + to] >= sentAt
}

export function setEndpointCut(network: Network, now: Micros, from: number, to: number, cut: boolean): void {
  const link = from * network.endpoints.length + to
  network.endpointCuts[link] = cut ? 1 : 0
  if (cut) network.cutAt[link] = now
  else network.openSince[link] = now
  refreshLinks(network)
}

export function setSiteCut(network: Network, now: Micros, from: number, to: number, cut: boolean): void {
  const { endpoints, sites } = network
  network.siteCuts[from * sites.length + to] = cut ? 1 : 0
  const changeTimes = cut ? network.cutAt : network.openSince
  for (let sender = 0; sender < endpoints.length; sender++) {
    if (endpoints[sender].site !== from) continue
    for (let receiver = 0; receiver < endpoints.length; receiver++) {
      if (endpoints[receiver].site === to) changeTimes[sender * endpoints.length + receiver] = now
    }
  }
  refreshLinks(network)
}
