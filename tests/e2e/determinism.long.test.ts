/**
 * A simulation is identical in Node and in Chromium, whatever the steps by which its time advances. Its fingerprint
 * hashes its event trace and the states (frames) shown at its cues.
 */
import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { launchBrowser } from '../../scripts/deck/browser.ts'
import { openEntry } from '../tools/page.ts'
import { digestOf } from '../../sim/run/digest.ts'
import { frameAt, openRun, playStory, recordTo } from '../../sim/run/run.ts'
import { countForSuite, sampleForSuite } from '../support/amount.ts'
import { fingerprints, userActions, openRuns } from './pages/hashes.ts'
import type * as Entry from './pages/hashes.ts'
import { runHash } from '../support/sim/run-hash.ts'

/** The exports of `ENTRY`, a global inside the browser. */
declare const page: typeof Entry

const ENTRY = fileURLToPath(new URL('pages/hashes.ts', import.meta.url))
const inNode = await fingerprints()

it('Chromium computes the same traces, cues and frames as Node', async () => {
  const browser = await launchBrowser()
  try {
    const standalone = await openEntry(browser, ENTRY)
    expect(await standalone.page.evaluate(() => page.fingerprints())).toEqual(inNode)
    expect(standalone.browserErrors).toEqual([])
  } finally {
    await browser.close()
  }
})

it('the compared runs are distinct, and include a long one and one with user actions', async () => {
  const all = Object.values(inNode)
  // Two scenarios may share a trace and differ only in their cues or in what they display.
  expect(new Set(all.map(fingerprint => JSON.stringify(fingerprint))).size).toBe(all.length)
  expect(inNode['bad-network'].eventCount).toBeGreaterThan(20_000)
  const run = (await openRuns())['two-sites-cut, acted in']
  playStory(run)
  // The first user action precedes the scripted ones and so replaces them. None is refused.
  expect(run.actions).toEqual(userActions.map(({ at, action }) => ({ at, action })))
})

it.each(sampleForSuite(Object.keys(inNode), 12))(
  '%s: the trace does not depend on time steps or on seeking',
  async name => {
    const reference = (await openRuns())[name]
    const { world, scenario, log: referenceUserActions } = reference
    const end = playStory(reference)
    const instants = fc.array(fc.integer({ min: 0, max: end }), { minLength: 1, maxLength: 30 })
    fc.assert(
      fc.property(instants, fc.boolean(), (times, isSeeking) => {
        const run = openRun(world, scenario, referenceUserActions)
        // Seeking goes in both directions; recording only goes forward.
        for (const at of isSeeking ? times : times.toSorted((a, b) => a - b)) {
          if (isSeeking) expect(digestOf(frameAt(run, at))).toBe(digestOf(frameAt(reference, at)))
          else recordTo(run, at)
        }
        recordTo(run, end)
        expect(runHash(run)).toBe(inNode[name].traceHash)
      }),
      // Two runs in CI, more in the long suite.
      { numRuns: countForSuite(2, name === 'bad-network' ? 5 : 20), seed: 20_261_120 },
    )
  },
)
