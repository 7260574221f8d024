/**
 * Tests the simulated network. `transmit(network, now, from, to)` returns a message's arrival time in µs. Cuts also
 * take `(network, now, from, to)`, with indexes of endpoints or sites. The default test latency is 100 µs.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  CUT,
  createNetwork,
  isCut,
  LOST,
  isLostInTransit,
  mayDuplicate,
  moveEndpoint,
  setEndpointCut,
  setLinkOverride,
  setSiteCut,
  settingsOf,
  transmit,
  type LinkSettings,
  type Network,
} from './network.ts'
import { createRandom } from './random.ts'

fc.configureGlobal({ seed: 20_261_120 })

// Endpoints 0 (a) and 1 (b) are on site 0 (A), endpoint 2 (c) on site 1 (B), and endpoint 3 (d) on site 2 (C).
const ENDPOINTS = [
  ['a', 0],
  ['b', 0],
  ['c', 1],
  ['d', 2],
].map(([name, site]) => ({ name: name as string, site: site as number }))

function createTestNetwork(settings: Partial<LinkSettings> = {}, seed = 1): Network {
  return createNetwork(createRandom(seed), ['A', 'B', 'C'], ENDPOINTS, () => ({
    latency: 100,
    jitter: 0,
    loss: 0,
    duplicates: 0,
    reorders: 0,
    ...settings,
  }))
}
/** Pairs of endpoints that are cut, as "ac". */
const cutPairs = (network: Network) =>
  ENDPOINTS.flatMap((sender, a) =>
    ENDPOINTS.flatMap((receiver, b) => (a !== b && isCut(network, a, b) ? [sender.name + receiver.name] : [])),
  )

describe('a link', () => {
  it('has the delay of its two sites, in that direction', () => {
    const network = createNetwork(createRandom(1), ['A', 'B', 'C'], ENDPOINTS, (a, b) => ({
      latency: 100 * a + b,
      jitter: 0,
      loss: 0,
      duplicates: 0,
      reorders: 0,
    }))
    expect([
      transmit(network, 1000, 0, 2),
      transmit(network, 1000, 2, 0),
      transmit(network, 1000, 0, 1),
      transmit(network, 1000, 3, 2),
    ]).toEqual([1001, 1100, 1000, 1201])
  })

  it('delivers in order and within latency + jitter', () => {
    const gaps = fc.array(fc.nat(80), { minLength: 2, maxLength: 100 })
    fc.assert(
      fc.property(gaps, fc.nat(500), fc.nat(1000), (list, jitter, seed) => {
        const network = createTestNetwork({ jitter }, seed)
        let now = 0
        let lastArrival = 0
        for (const gap of list) {
          now += gap
          const at = transmit(network, now, 0, 2)
          expect(at).toBeGreaterThanOrEqual(Math.max(lastArrival, now + 100))
          expect(at).toBeLessThanOrEqual(now + 100 + jitter)
          lastArrival = at
        }
      }),
    )
  })

  it('reorders when configured, except messages sent with inOrder', () => {
    const arrivals = (inOrder: boolean) => {
      const network = createTestNetwork({ reorders: 0.5 })
      return Array.from({ length: 200 }, (_, now) => transmit(network, now, 0, 2, inOrder))
    }
    const isSorted = (list: readonly number[]) => list.every((at, i) => i === 0 || at >= list[i - 1])
    expect(isSorted(arrivals(false))).toBe(false)
    expect(isSorted(arrivals(true))).toBe(true)
  })

  it('uses the full jitter range', () => {
    const network = createTestNetwork({ jitter: 9 })
    const delays = new Set(Array.from({ length: 300 }, (_, i) => transmit(network, i * 1000, 0, 2) - i * 1000))
    expect([...delays].sort((a, b) => a - b)).toEqual([100, 101, 102, 103, 104, 105, 106, 107, 108, 109])
  })

  it('does not delay other links', () => {
    const network = createTestNetwork({ jitter: 5000 })
    const idleNetwork = createTestNetwork({ jitter: 5000 })
    for (let i = 0; i < 50; i++) transmit(network, i, 0, 2)
    expect(transmit(network, 50, 2, 0)).toBe(transmit(idleNetwork, 50, 2, 0))
  })

  it('loses messages at the configured rate', () => {
    const network = createTestNetwork({ loss: 0.2 })
    const lost = Array.from({ length: 5000 }, (_, i) => transmit(network, i * 200, 0, 2)).filter(
      at => at === LOST,
    ).length
    expect(lost / 5000).toBeGreaterThan(0.18)
    expect(lost / 5000).toBeLessThan(0.22)
    expect(transmit(createTestNetwork({ loss: 1 }), 0, 0, 2)).toBe(LOST)
  })
})

describe('a cut', () => {
  it('between endpoints affects only that pair and direction', () => {
    const network = createTestNetwork()
    setEndpointCut(network, 5, 0, 2, true)
    expect(cutPairs(network)).toEqual(['ac'])
    expect(transmit(network, 6, 0, 2)).toBe(CUT)
    expect(transmit(network, 6, 2, 0)).toBe(106)
  })

  it('between sites affects all their endpoint pairs in that direction', () => {
    const network = createTestNetwork()
    setSiteCut(network, 5, 0, 1, true)
    expect(cutPairs(network)).toEqual(['ac', 'bc'])
    setSiteCut(network, 5, 2, 0, true)
    expect(cutPairs(network)).toEqual(['ac', 'bc', 'da', 'db'])
  })

  it('loses what was on the wire in that direction, and nothing else', () => {
    const network = createTestNetwork()
    setEndpointCut(network, 50, 0, 2, true)
    // The last argument is the time at which the message was sent.
    expect(isLostInTransit(network, 0, 2, 49)).toBe(true)
    expect(isLostInTransit(network, 0, 2, 50)).toBe(true)
    expect(isLostInTransit(network, 2, 0, 49)).toBe(false)
    expect(isLostInTransit(network, 1, 2, 49)).toBe(false)
  })

  it('of a site loses what was on the wire between its endpoints', () => {
    const network = createTestNetwork()
    setSiteCut(network, 50, 0, 1, true)
    const endpointPairs = [
      [0, 2],
      [1, 2],
      [2, 0],
      [0, 3],
      [0, 1],
    ]
    expect(endpointPairs.map(([a, b]) => isLostInTransit(network, a, b, 40))).toEqual([true, true, false, false, false])
  })

  it('once healed, lets new messages through but not those in flight before', () => {
    const network = createTestNetwork()
    setEndpointCut(network, 50, 0, 2, true)
    setEndpointCut(network, 80, 0, 2, false)
    expect(cutPairs(network)).toEqual([])
    expect(transmit(network, 90, 0, 2)).toBe(190)
    expect(isLostInTransit(network, 0, 2, 90)).toBe(false)
    expect(isLostInTransit(network, 0, 2, 49)).toBe(true)
  })

  it('between sites and one between endpoints heal independently', () => {
    const network = createTestNetwork()
    setSiteCut(network, 1, 0, 1, true)
    setEndpointCut(network, 2, 0, 2, true)
    setEndpointCut(network, 3, 0, 2, false)
    expect(isCut(network, 0, 2)).toBe(true)
    setEndpointCut(network, 4, 0, 2, true)
    setSiteCut(network, 5, 0, 1, false)
    expect(cutPairs(network)).toEqual(['ac'])
  })
})

describe('link settings', () => {
  const slow: LinkSettings = { latency: 900, jitter: 0, loss: 0, duplicates: 0.5, reorders: 0 }
  const createNetworkWithLinkAToB = (settings: LinkSettings) =>
    createNetwork(createRandom(1), ['A', 'B', 'C'], ENDPOINTS, (from, to) =>
      from === 0 && to === 1 ? settings : { ...slow, latency: 100, duplicates: 0 },
    )

  it('between sites apply to all their endpoints, in one direction', () => {
    const network = createNetworkWithLinkAToB(slow)
    expect([
      transmit(network, 0, 0, 2),
      transmit(network, 0, 1, 2),
      transmit(network, 0, 2, 0),
      transmit(network, 0, 0, 3),
    ]).toEqual([900, 900, 100, 100])
    expect([mayDuplicate(network, 0, 2), mayDuplicate(network, 2, 0)]).toEqual([true, false])
  })

  it('between endpoints survive a move', () => {
    const network = createTestNetwork()
    setLinkOverride(network, 0, 2, slow)
    expect([
      settingsOf(network, 0, 2).latency,
      settingsOf(network, 1, 2).latency,
      settingsOf(network, 2, 0).latency,
    ]).toEqual([900, 100, 100])
    moveEndpoint(network, 2, 2)
    expect([settingsOf(network, 0, 2).latency, settingsOf(network, 1, 2).latency]).toEqual([900, 100])
  })
})

describe('an endpoint that moves', () => {
  it('takes the links and cuts of its new site', () => {
    const interSiteLink = { latency: 2_000, jitter: 0, loss: 0, duplicates: 0, reorders: 0 }
    const network = createNetwork(
      createRandom(1),
      ['A', 'B'],
      [
        { name: 'x', site: 0 },
        { name: 'y', site: 0 },
      ],
      (a, b) => (a === b ? { ...interSiteLink, latency: 100 } : interSiteLink),
    )
    expect(transmit(network, 0, 0, 1)).toBe(100)
    moveEndpoint(network, 1, 1)
    expect(transmit(network, 1_000, 0, 1)).toBe(3_000)
    setSiteCut(network, 4_000, 0, 1, true)
    expect(isCut(network, 0, 1)).toBe(true)
    moveEndpoint(network, 1, 0)
    expect(isCut(network, 0, 1)).toBe(false)
  })
})
