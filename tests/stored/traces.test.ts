/** Trace files of each format open whole, whatever has become of the scenario that they name. */
import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { ScenarioLookup } from '../../sim/formats/share.ts'
import { openShared, readTrace, verifyTrace, writeTrace, type TraceFile } from '../../sim/formats/trace-file.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { CATALOGUES } from './catalogues.ts'
import { readStored, storedPath } from './read.ts'

/** Engine 7 corrected the Kubernetes model, and engine 12 the events of Elasticsearch. */
const WITH_OTHER_EVENTS = ['cold-open.format-2.engine-6.json', 'es-uneven.format-2.engine-11.json']

async function open(file: string, catalogue: ScenarioLookup) {
  const trace = await readTrace(file, catalogue)
  if (!trace.ok) throw new Error(trace.error)
  const simulation = openShared(trace.run, await loadWorld(trace.run.scenario.world))
  return { run: trace.run, simulation, warning: verifyTrace(trace, simulation) }
}

describe.each(readdirSync(storedPath('traces')))('%s', name => {
  const file = readStored(`traces/${name}`)
  const { scenario: source, seed, settings, log } = JSON.parse(file) as TraceFile
  const scenario = typeof source === 'string' ? { id: source } : source

  it.each(CATALOGUES)('keeps its actions and replays its events with the catalogue %s', async (_, catalogue) => {
    const { run, simulation, warning } = await open(file, catalogue)
    expect(run).toMatchObject({ scenario, seed, settings, log: log.map(({ action }) => ({ action })) })
    if (WITH_OTHER_EVENTS.includes(name)) expect(warning).toContain('autre version du simulateur')
    else expect(warning).toBeNull()
    expect((await open(writeTrace(run, simulation), catalogue)).warning, 'once saved again').toBeNull()
  })
})
