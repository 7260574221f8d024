/**
 * README.md compares the simulator with measurements of a real etcd. Checks that its table rows, parsed as
 * `documentedRows`, quote those measurements correctly.
 */
import { describe, expect, it } from 'vitest'
import { documentedRows, formatFrenchNumber } from '../../../../tests/support/documented-measurements.ts'
import { scenariosOfWorld } from '../../../../tests/support/scenarios.ts'
import {
  recordedAnswers,
  recordedTimes,
  type RecordedBehaviour,
} from '../../../../tests/support/sim/etcd/recorded-behaviours.ts'
import { withoutPreVote, withPreVote, type FailoverSample } from './recorded-failovers.ts'

const scenarios = scenariosOfWorld('etcd')

const timesOf = (recorded: readonly FailoverSample[], metric: 'firstCampaignMs' | 'electedMs'): RecordedBehaviour => ({
  experiment: 'exp1',
  trials: recorded.length,
  ms: recorded.map(r => r[metric]),
})
const multiCampaignCount = [...withoutPreVote, ...withPreVote].filter(r => r.campaigns > 1).length

const behavioursById: Readonly<Record<string, RecordedBehaviour>> = {
  'first-campaign': timesOf(withoutPreVote, 'firstCampaignMs'),
  'first-campaign-pre-vote': timesOf(withPreVote, 'firstCampaignMs'),
  'elected': timesOf(withoutPreVote, 'electedMs'),
  'elected-pre-vote': timesOf(withPreVote, 'electedMs'),
  'second-campaign': { experiment: 'exp1', trials: withoutPreVote.length + withPreVote.length },
  ...recordedTimes,
  ...recordedAnswers,
}

describe('README.md', () => {
  it('has a row for each recorded behaviour, and no other', () => {
    expect(documentedRows.map(row => row.id).sort()).toEqual(Object.keys(behavioursById).sort())
    expect(multiCampaignCount).toBe(7)
  })

  it('refers only to built-in scenarios that exist', () => {
    const scenarioIds = documentedRows.flatMap(row => row.scenario ?? [])
    expect(scenarioIds.length).toBeGreaterThan(20)
    for (const id of scenarioIds) expect(scenarios.map(s => s.id)).toContain(id)
  })

  it.each(Object.keys(behavioursById))('reports the recorded values of %s', id => {
    const { trials, ms, occurrences, messages } = behavioursById[id]
    const cell = documentedRows.find(row => row.id === id)?.recorded ?? ''
    expect(cell).toContain(`n = ${trials}\u00A0:`)
    // To the millisecond, as it was recorded.
    for (const boundMs of ms ? [Math.min(...ms), Math.max(...ms)] : [])
      expect(cell).toContain(formatFrenchNumber(boundMs))
    if (occurrences !== undefined) expect(cell).toContain(`${occurrences}/${trials}`)
    for (const text of messages ?? []) expect(cell).toContain(`\`${text}\``)
  })
})
