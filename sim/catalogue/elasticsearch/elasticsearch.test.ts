/**
 * Plays the Elasticsearch scenarios and checks their outcomes. A cue is one of a scenario's captioned pauses, numbered
 * from 0. Times are in µs.
 */
import { describe, expect, it } from 'vitest'
import type { ElasticState } from '../../worlds/elasticsearch/state.ts'
import type { ElasticView } from '../../worlds/elasticsearch/view.ts'
import { elasticsearch } from '../../worlds/elasticsearch/world.ts'
import { rowAt } from '../../kernel/trace.ts'
import { frameAt, openRun, playStory } from '../../run/run.ts'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'

const scenarios = scenariosOfWorld('elasticsearch')

function play(id: string) {
  const scenario = scenarios.find(s => s.id === id)!
  const run = openRun(elasticsearch, scenario)
  const end = playStory(run)
  const state = run.recorder.state as ElasticState
  const { trace } = run.recorder.kernel
  const events = Array.from({ length: trace.count }, (_, no) => rowAt(trace, no)).map(({ at, code, fields }) => {
    // The trace holds only numbers: `eventTypes` names the event and its fields, and `valueLabels` names their values.
    const kind = elasticsearch.eventTypes[code]
    const valueOf = (i: number, fieldType: string) =>
      elasticsearch.valueLabels(state, fieldType)?.[fields[i]] ?? fields[i]
    return {
      at,
      name: kind.name,
      ...Object.fromEntries(
        kind.fields.map(([name, fieldType], i) => [name === 'name' ? 'who' : name, valueOf(i, fieldType)]),
      ),
    } as Record<string, unknown> & { at: number; name: string }
  })
  const viewAtCue = (cue: number) => frameAt(run, run.cues[cue].at).view as ElasticView
  return { run, end, events, viewAtCue, eventsNamed: (name: string) => events.filter(e => e.name === name) }
}

const nodeNamed = (view: ElasticView, name: string) => view.nodes.find(n => n.name === name)!
const outcomesOf = (view: ElasticView) =>
  view.clients.flatMap(c =>
    c.requests.map(r => ({ client: c.name, outcome: r.outcome, hasNoMasterError: r.error.includes('no master') })),
  )

// es-a and es-b are master-eligible, on A and B. The voting-only node tb starts on C before cue 1. A is lost before cue
// 2, and the client on B then reads and writes.
describe('two zones and a tiebreaker', () => {
  const { run, viewAtCue, eventsNamed } = play('es-tiebreaker')

  it('has one voter with two master-eligible nodes, and three with the tiebreaker', () => {
    expect(viewAtCue(0).cluster?.voters).toEqual(['es-a'])
    expect(viewAtCue(1).cluster?.voters).toEqual(['es-a', 'es-b', 'tb'])
  })

  it('detects the lost master after three 10 s checks and elects the node on B', () => {
    const lostAt = eventsNamed('stopped')[0].at
    const detectedAt = eventsNamed('mode-changed').find(e => e.node === 'es-b' && e.why === 'leader-failed')!.at
    expect(detectedAt - lostAt).toBeGreaterThanOrEqual(30_000_000)
    expect(detectedAt - lostAt).toBeLessThanOrEqual(33_000_000)
    expect(
      viewAtCue(2)
        .nodes.filter(n => n.mode === 'master')
        .map(n => n.name),
    ).toEqual(['es-b'])
  })

  it('never elects the voting-only node', () => {
    expect(eventsNamed('mode-changed').filter(e => e.node === 'tb' && e.to === 'leader')).toEqual([])
  })

  it('keeps serving reads, and stays yellow because of forced awareness', () => {
    const finalView = viewAtCue(3)
    expect(finalView.cluster?.health).toBe('yellow')
    expect(finalView.cluster?.shards.map(s => [s.prirep, s.state, s.node])).toContainEqual(['r', 'UNASSIGNED', ''])
    expect(finalView.cluster?.shards.filter(s => s.state === 'STARTED')).toHaveLength(1)
    expect(outcomesOf(finalView).map(({ outcome }) => outcome)).toEqual(['ok', 'ok'])
    const unassignedAt = eventsNamed('shard-unassigned')[0].at
    const refusedAt = eventsNamed('shard-kept-unassigned').find(e => e.why === 'forced-awareness')!.at
    expect(refusedAt - unassignedAt).toBe(60_000_000)
    expect(run.cues).toHaveLength(4)
  })
})

// Two shards, each with a copy in both zones. A is lost before cue 1 and returns before cue 3. Data nodes are named
// after their zone: a1, a2, b1, b2.
it('without forced awareness, all copies are allocated on B after one minute', () => {
  const { viewAtCue, eventsNamed } = play('es-crowded')
  const finalView = viewAtCue(2)
  expect(finalView.cluster?.health).toBe('green')
  expect(finalView.cluster?.shards).toHaveLength(4)
  expect(finalView.cluster?.shards.every(s => s.node.startsWith('b'))).toBe(true)
  const lostAt = eventsNamed('shard-unassigned')[0].at
  expect(eventsNamed('shard-assigned').find(e => e.at > lostAt)!.at - lostAt).toBe(60_000_000)
})

it('relocates one copy of each shard to A when it returns, and stays green', () => {
  const { viewAtCue } = play('es-crowded')
  expect(viewAtCue(3).cluster?.health).toBe('green')
  expect(
    viewAtCue(3)
      .cluster?.shards.filter(s => s.relocatingTo?.startsWith('a'))
      .map(s => s.shard),
  ).toEqual([0, 1])
  expect(
    viewAtCue(4)
      .cluster?.shards.map(s => `${s.shard}${s.node[0]} ${s.state}`)
      .sort(),
  ).toEqual(['0a STARTED', '0b STARTED', '1a STARTED', '1b STARTED'])
})

// B is lost before cue 1 and returns, then A is lost before cue 3. cA and cB are the clients on A and B.
it('with two nodes on A and one on B, survives only the loss of B; without a master it reads but does not write', () => {
  const { viewAtCue } = play('es-two-one')
  expect(outcomesOf(viewAtCue(1))).toEqual([{ client: 'cA', outcome: 'ok', hasNoMasterError: false }])
  const finalView = viewAtCue(3)
  expect(finalView.masters).toEqual([])
  expect(finalView.clients[1].requests.map(r => [r.label, r.outcome, r.error])).toEqual([
    ['PUT logs/_doc/1', 'failed', 'cluster_block_exception: blocked by: [SERVICE_UNAVAILABLE/2/no master];'],
    ['GET logs/_count', 'ok', ''],
  ])
  // B rejoined in time to receive the write made on A.
  expect(finalView.clients[1].requests[1].docs).toBe(1)
})

// The link between A and B is cut after cue 0, then each site's client writes.
it('with two nodes per site, the site with two of the three voters survives, and the seed decides which one', () => {
  const [bSurvives, aSurvives] = [play('es-two-two-b'), play('es-two-two-a')]
  expect(scenarios.find(s => s.id === 'es-two-two-b')!.description).toEqual(
    scenarios.find(s => s.id === 'es-two-two-a')!.description,
  )
  const countVotersOn = ({ cluster }: ElasticView, site: string) =>
    cluster!.voters.filter(v => v.startsWith(`es-${site}`)).length
  expect([countVotersOn(bSurvives.viewAtCue(0), 'a'), countVotersOn(bSurvives.viewAtCue(0), 'b')]).toEqual([1, 2])
  expect([countVotersOn(aSurvives.viewAtCue(0), 'a'), countVotersOn(aSurvives.viewAtCue(0), 'b')]).toEqual([2, 1])
  expect(outcomesOf(bSurvives.viewAtCue(3))).toEqual([
    { client: 'cA', outcome: 'failed', hasNoMasterError: true },
    { client: 'cB', outcome: 'ok', hasNoMasterError: false },
  ])
  expect(outcomesOf(aSurvives.viewAtCue(2))).toEqual([
    { client: 'cA', outcome: 'ok', hasNoMasterError: false },
    { client: 'cB', outcome: 'failed', hasNoMasterError: true },
  ])
  // B survives even though the master was on A.
  expect(nodeNamed(bSurvives.viewAtCue(0), bSurvives.viewAtCue(0).cluster!.master).site).toBe('A')
})

it('losing three of five nodes stops the cluster only if they fail together', () => {
  const [atOnce, oneByOne] = [play('es-all-at-once'), play('es-one-by-one')]
  expect(atOnce.viewAtCue(1).masters).toEqual([])
  expect(outcomesOf(atOnce.viewAtCue(1))).toEqual([{ client: 'cB', outcome: 'failed', hasNoMasterError: true }])
  expect(
    oneByOne
      .eventsNamed('config-changed')
      .filter(e => e.at > oneByOne.run.cues[0].at)
      .map(e => e.voters),
  ).toEqual([3, 3])
  expect(oneByOne.viewAtCue(3).masters).toHaveLength(1)
  expect(outcomesOf(oneByOne.viewAtCue(3))).toEqual([{ client: 'cB', outcome: 'ok', hasNoMasterError: false }])
  const runningNodes = (view: ElasticView) => view.nodes.filter(n => n.status === 'up').map(n => n.name)
  expect(runningNodes(oneByOne.viewAtCue(3))).toEqual(runningNodes(atOnce.viewAtCue(1)))
})

// One node per site. The link is cut, both clients write before cue 2, and the link is restored before cue 3.
it('minimum_master_nodes=1 gives two masters that both acknowledge writes and never merge', () => {
  const { viewAtCue } = play('es-minimum-master-nodes')
  expect(viewAtCue(2).masters.map(m => m.master)).toEqual(['es-a1', 'es-b1'])
  expect(outcomesOf(viewAtCue(2))).toEqual([
    { client: 'cA', outcome: 'ok', hasNoMasterError: false },
    { client: 'cB', outcome: 'ok', hasNoMasterError: false },
  ])
  const finalView = viewAtCue(3)
  expect(finalView.masters.map(m => m.nodes)).toEqual([['es-a1'], ['es-b1']])
  expect(finalView.nodes.map(n => n.copies[0].docs)).toEqual([1, 1])
})
