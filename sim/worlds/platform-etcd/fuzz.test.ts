/** Runs random Kubernetes clusters with etcd through random faults, and checks what the generated cases cover. */
import { describe, expect, it } from 'vitest'
import { describeFuzzCases } from '../../../tests/support/fuzz.ts'
import { findSharedMutation } from '../../../tests/support/sim/check/keyframes.ts'
import { createEngine } from '../../kernel/world.ts'
import { fuzz } from './fuzz.ts'
import { generateFuzzCase } from './fuzz-case.ts'
import { platformEtcd } from './verification.ts'

describeFuzzCases({ world: platformEtcd, seeds: 500, seconds: 50, generate: generateFuzzCase, fuzz })

describe('the fuzz case generator', () => {
  const fuzzCases = Array.from({ length: 300 }, (_, i) => generateFuzzCase(i + 1))

  it('covers one to five control planes, every disk type and every failure', () => {
    const controlPlanesByCase = fuzzCases.map(fuzzCase =>
      fuzzCase.description.vms.filter(vm => vm.role === 'control-plane'),
    )
    expect(new Set(controlPlanesByCase.map(p => p.length))).toEqual(new Set([1, 2, 3, 5]))
    expect(new Set(controlPlanesByCase.flat().map(vm => vm.disk))).toEqual(
      new Set(['local', 'site', 'replicated', 'stretched']),
    )
    expect(new Set(fuzzCases.flatMap(fuzzCase => fuzzCase.actions.map(a => a.action.type)))).toEqual(
      new Set([
        'lose-site',
        'restore-site',
        'lose-host',
        'restore-host',
        'cut',
        'heal',
        'fail-over',
        'restore-backup',
        'snapshot',
        'revert-snapshot',
        'migrate',
        'kubectl',
      ]),
    )
  })
})

describe('properties that state snapshots share instead of copying', () => {
  it('are never mutated in 40 fuzz cases', () => {
    for (let seed = 1; seed <= 40; seed++) {
      const { description, actions, until } = generateFuzzCase(seed)
      expect(
        findSharedMutation(createEngine(platformEtcd, description, { seed }), actions, until),
        `seed ${seed}`,
      ).toBeNull()
    }
  })
})
