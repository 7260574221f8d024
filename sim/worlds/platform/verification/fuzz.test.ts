/** Runs random Kubernetes clusters on VMs through random faults, and checks what the generated cases cover. */
import { isDeepStrictEqual } from 'node:util'
import { describe, expect, it } from 'vitest'
import { describeFuzzCases } from '../../../../tests/support/fuzz.ts'
import { createCheckedRunner } from '../../../commands/fuzz.ts'
import { fuzz } from './fuzz.ts'
import { generateEntryPointCase } from '../../../../tests/support/sim/platform/entry-point-case.ts'
import { generateFuzzCase } from './fuzz-case.ts'
import { platform } from './verification.ts'

describeFuzzCases({ world: platform, seeds: 500, seconds: 1_200, generate: generateFuzzCase, fuzz })

it.each(['vip', 'dns'] as const)(
  'keeps its invariants and recovers with placement rules, behind load balancers that use %s',
  kind => {
    for (let seed = 1; seed <= 6; seed++) {
      const fuzzCase = generateEntryPointCase(seed, kind)
      expect(fuzz(seed, fuzzCase, createCheckedRunner(platform)), `seed ${seed}`).toBeNull()
    }
  },
)

describe('respects the eviction rate when a node’s VM restarts on another site', () => {
  it('in a generated case', () => {
    const seed = 7_002_623
    expect(fuzz(seed, generateFuzzCase(seed, 60_000_000), createCheckedRunner(platform))).toBeNull()
  })

  it('after a site loss at the very start', () => {
    const seed = 7_001_028
    const fuzzCase = generateFuzzCase(seed, 60_000_000)
    // These actions are pinned to the times at which they exposed the bug.
    const pinnedActions: typeof fuzzCase.actions = [
      { at: 3_705, action: { type: 'snapshot', vm: 'cp2' } },
      { at: 23_135, action: { type: 'lose-site', site: 'B' } },
      { at: 13_023_135, action: { type: 'restore-backup', vm: 'cp3' } },
      { at: 16_023_135, action: { type: 'revert-snapshot', vm: 'cp1' } },
    ]
    const otherActions = fuzzCase.actions.filter(
      ({ action }) => !pinnedActions.some(pinned => isDeepStrictEqual(pinned.action, action)),
    )
    const actions = [...pinnedActions, ...otherActions].sort((a, b) => a.at - b.at)
    expect(fuzz(seed, { ...fuzzCase, actions }, createCheckedRunner(platform))).toBeNull()
  })
})

describe('the fuzz case generator', () => {
  const fuzzCases = Array.from({ length: 300 }, (_, i) => generateFuzzCase(i + 1))

  it('covers disks, witnesses, versions, labels, and control planes from one to five', () => {
    const distinctValues = <T>(select: (fuzzCase: (typeof fuzzCases)[number]) => T) => new Set(fuzzCases.map(select))
    expect(
      distinctValues(fuzzCase => fuzzCase.description.vms.filter(vm => vm.role === 'control-plane').length),
    ).toEqual(new Set([1, 2, 3, 5]))
    expect(distinctValues(fuzzCase => fuzzCase.description.vms[0].disk)).toEqual(
      new Set(['local', 'site', 'replicated', 'stretched']),
    )
    expect(distinctValues(fuzzCase => fuzzCase.description.vms.filter(vm => vm.role === 'node').length > 50)).toEqual(
      new Set([true, false]),
    )
    expect(distinctValues(fuzzCase => fuzzCase.description.storage?.witness)).toEqual(new Set(['C', undefined]))
    expect(distinctValues(fuzzCase => fuzzCase.description.settings?.minor)).toEqual(new Set([31, 32]))
    expect(distinctValues(fuzzCase => fuzzCase.description.settings?.ha)).toEqual(new Set([true, false]))
    expect(distinctValues(fuzzCase => fuzzCase.description.settings?.zones)).toEqual(new Set([true, false]))
    expect(distinctValues(fuzzCase => fuzzCase.description.workloads?.[0].spread)).toEqual(
      new Set([undefined, 'hard', 'honor', 'soft']),
    )
  })

  it.each([1, 60, 200, 201])('schedules every action within a case of %i s', seconds => {
    for (let seed = 1; seed <= 50; seed++) {
      const { actions, until } = generateFuzzCase(seed, seconds * 1_000_000)
      const actionsOutOfRange = actions.filter(({ at }) => at <= 0 || at >= until)
      expect(actionsOutOfRange, `seed ${seed}`).toEqual([])
    }
  })

  it('uses every kind of action', () => {
    expect(new Set(fuzzCases.flatMap(fuzzCase => fuzzCase.actions.map(a => a.action.type)))).toEqual(
      new Set([
        'lose-site',
        'restore-site',
        'lose-host',
        'restore-host',
        'isolate-host',
        'rejoin-host',
        'cut',
        'heal',
        'fail-over',
        'restore-backup',
        'snapshot',
        'revert-snapshot',
        'crash-pod',
        'force-delete',
        'out-of-service',
        'in-service',
        'delete-node',
        'migrate',
        'set-rate',
        'kubectl',
      ]),
    )
  })
})
