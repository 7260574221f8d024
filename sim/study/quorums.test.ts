/**
 * Applies the same zone failures to eight quorum systems, then tests the rules specific to each. Losses are
 * simultaneous unless a `wait` separates them, which lets a system reconfigure its voters.
 *
 * Most systems have one voter in each of zones A, B and C. MicroK8s (Dqlite) adds a stand-by per zone. Ceph and
 * Elasticsearch have two voters in A, two in B and a witness in C. DRBD has data in A and B, and a diskless node in C.
 * `withTwoSites` moves the nodes of C to A, which then holds the majority.
 */
import { describe, expect, it } from 'vitest'
import {
  QUORUM_SYSTEMS,
  withTwoSites,
  stateAfter,
  votesOf,
  ZONES,
  type QuorumSystem,
  type NodeKind,
  type QuorumStep,
  type Zone,
} from './quorums.ts'

const systemById = (id: string) => QUORUM_SYSTEMS.find(system => system.id === id)!
const lose = (zone: Zone): QuorumStep => ({ type: 'lose', zone })
const restore = (zone: Zone): QuorumStep => ({ type: 'restore', zone })
const wait: QuorumStep = { type: 'wait' }
const keepsQuorum = (system: QuorumSystem, ...steps: QuorumStep[]) => stateAfter(system, steps).hasQuorum
const bySystem = (evaluate: (system: QuorumSystem) => boolean) =>
  Object.fromEntries(QUORUM_SYSTEMS.map(system => [system.id, evaluate(system)]))
const forAllSystems = (value: boolean) => bySystem(() => value)

describe('all eight systems', () => {
  it('on two sites, survive losing the minority site but not the majority site', () => {
    expect(bySystem(system => keepsQuorum(withTwoSites(system), lose('A')))).toEqual(forAllSystems(false))
    expect(bySystem(system => keepsQuorum(withTwoSites(system), lose('B')))).toEqual(forAllSystems(true))
  })

  it.each(ZONES)('on three zones, survive losing %s and regain all votes when it returns', zone => {
    expect(bySystem(system => keepsQuorum(system, lose(zone)))).toEqual(forAllSystems(true))
    expect(
      bySystem(system => {
        const { lost, hasQuorum, voters } = stateAfter(system, [lose(zone), restore(zone)])
        return hasQuorum && lost.length === 0 && votesOf(system, { lost, voters }).present === voters.length
      }),
    ).toEqual(forAllSystems(true))
  })

  it.each([
    ['A', 'B'],
    ['A', 'C'],
    ['B', 'C'],
  ] as const)('stop when %s and %s fail together, and recover when they return', (one, other) => {
    expect(bySystem(system => keepsQuorum(system, lose(one), lose(other)))).toEqual(forAllSystems(false))
    expect(bySystem(system => keepsQuorum(system, lose(one), lose(other), wait, restore(other), restore(one)))).toEqual(
      forAllSystems(true),
    )
  })

  it('survive neither site loss with two voters on each site', () => {
    const even: QuorumSystem = {
      id: 'even',
      nodes: (['A', 'A', 'B', 'B'] as const).map(zone => ({ zone, kind: 'voter' })),
    }
    expect([keepsQuorum(even, lose('A')), keepsQuorum(even, lose('B'))]).toEqual([false, false])
  })

  it('have a live, voting leader that holds data whenever they have quorum', () => {
    for (const system of [...QUORUM_SYSTEMS, ...QUORUM_SYSTEMS.map(withTwoSites)]) {
      for (const zone of ZONES) {
        const { hasQuorum, leader, voters, lost } = stateAfter(system, [lose(zone), wait])
        // `leader` and `voters` are indexes into `system.nodes`; -1 is no leader.
        if (!hasQuorum) expect(leader).toBe(-1)
        else
          expect(
            [
              voters.includes(leader),
              lost.includes(system.nodes[leader].zone),
              ['witness', 'diskless'].includes(system.nodes[leader].kind),
            ],
            system.id,
          ).toEqual([true, false, false])
      }
    }
  })
})

describe('with time between losses', () => {
  it('only systems that reconfigure their voters survive losing A and then C', () => {
    expect(bySystem(system => keepsQuorum(system, lose('A'), wait, lose('C')))).toEqual({
      ...forAllSystems(false),
      microk8s: true,
      drbd: true,
      elasticsearch: true,
    })
    // After A is lost, B holds the majority of the remaining votes.
    expect(bySystem(system => keepsQuorum(system, lose('A'), wait, lose('B')))).toEqual(forAllSystems(false))
  })
})

describe('Dqlite: three voters plus stand-bys', () => {
  const dqliteWith = (kinds: readonly NodeKind[]): QuorumSystem => ({
    id: 'six',
    nodes: kinds.map((kind, i) => ({ zone: ZONES[i % 3], kind })),
    reconfiguration: 'promotes',
  })
  const six = dqliteWith(['voter', 'voter', 'voter', 'standby', 'standby', 'standby'])
  const votes = (...steps: QuorumStep[]) => votesOf(six, stateAfter(six, steps))

  it('stops when two voters fail together, even with six nodes', () => {
    expect(votes()).toMatchObject({ configured: 3, needed: 2 })
    expect(votes(lose('A'), lose('B'))).toMatchObject({ present: 1, hasQuorum: false })
    expect(votes(lose('A'), lose('B'), wait)).toMatchObject({ present: 1, hasQuorum: false })
  })

  it('survives successive losses if it has time to promote a stand-by', () => {
    expect(votes(lose('A'))).toMatchObject({ present: 2, configured: 3 })
    expect(votes(lose('A'), wait)).toMatchObject({ present: 3, configured: 3 })
    expect(votes(lose('A'), wait, lose('C'))).toMatchObject({ present: 2, hasQuorum: true })
  })

  it('prefers a stand-by in a zone without a voter', () => {
    const spread: QuorumSystem = {
      id: 'spread',
      nodes: (
        [
          ['A', 'voter'],
          ['A', 'voter'],
          ['B', 'voter'],
          ['A', 'standby'],
          ['C', 'standby'],
        ] as const
      ).map(([zone, kind]) => ({ zone, kind })),
      reconfiguration: 'promotes',
    }
    expect(stateAfter(spread, [lose('B'), wait]).voters).toEqual([0, 1, 4])
  })

  it('promotes one stand-by at a time, if there is one', () => {
    const promoted = stateAfter(six, [lose('A'), wait]).voters.filter(index => six.nodes[index].kind === 'standby')
    expect(promoted).toHaveLength(1)
    expect(stateAfter(dqliteWith(['voter', 'voter', 'voter']), [lose('A'), wait]).voters).toEqual([0, 1, 2])
  })

  it('gives a returning zone its vote back after a wait', () => {
    const lossAndReturn = [lose('A'), wait, restore('A')]
    expect(keepsQuorum(six, ...lossAndReturn, lose('B'))).toBe(false)
    expect(ZONES.map(zone => keepsQuorum(six, ...lossAndReturn, wait, lose(zone)))).toEqual([true, true, true])
  })
})

describe('DRBD’s diskless tiebreaker', () => {
  const drbd = systemById('drbd')
  it('is not needed by the last data node, until its peer returns or it fails', () => {
    const leaveOneDataNode = [lose('A'), wait, lose('C')]
    expect(votesOf(drbd, stateAfter(drbd, leaveOneDataNode))).toMatchObject({ configured: 1, hasQuorum: true })
    expect(keepsQuorum(drbd, lose('C'), wait, lose('A'))).toBe(false)
    expect(keepsQuorum(drbd, ...leaveOneDataNode, restore('A'), lose('A'))).toBe(false)
    expect(keepsQuorum(drbd, ...leaveOneDataNode, lose('B'), restore('A'), restore('C'))).toBe(false)
  })

  it('can preserve a quorum but cannot restore a lost one', () => {
    expect(keepsQuorum(drbd, lose('A'))).toBe(true)
    expect(keepsQuorum(drbd, lose('A'), lose('C'))).toBe(false)
    expect(keepsQuorum(drbd, lose('A'), lose('C'), restore('C'))).toBe(false)
    expect(votesOf(drbd, stateAfter(drbd, [lose('A'), lose('C'), restore('C')])).hasQuorum).toBe(true)
    expect(keepsQuorum(drbd, lose('A'), lose('C'), restore('C'), restore('A'))).toBe(true)
    expect(keepsQuorum(systemById('kubernetes'), lose('A'), lose('C'), restore('C'))).toBe(true)
  })
})

describe('Elasticsearch’s voting configuration', () => {
  const elastic = systemById('elasticsearch')
  const votes = (...steps: QuorumStep[]) => votesOf(elastic, stateAfter(elastic, steps))
  it('shrinks from five to three but no further', () => {
    expect(votes()).toMatchObject({ configured: 5, needed: 3 })
    expect(votes(lose('A'))).toMatchObject({ configured: 5, present: 3 })
    expect(votes(lose('A'), wait)).toMatchObject({ configured: 3, present: 3 })
    expect(votes(lose('A'), wait, lose('C'), wait)).toMatchObject({ configured: 3, present: 2, hasQuorum: true })
    expect(votes(lose('A'), wait, restore('A'), wait)).toMatchObject({ configured: 5, present: 5 })
  })
  it('stays odd when four nodes are left', () =>
    expect(votes(lose('C'), wait)).toMatchObject({ configured: 3, present: 3 }))
  it('does not shrink once the majority is lost', () =>
    expect(votes(lose('A'), lose('C'), wait)).toMatchObject({ configured: 5, present: 2, hasQuorum: false }))
})
