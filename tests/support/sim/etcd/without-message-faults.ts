import type { FuzzCase } from '../../../../sim/worlds/etcd/verification/fuzz-case.ts'

export const withoutMessageFaults = (fuzzCase: FuzzCase): FuzzCase => ({
  ...fuzzCase,
  actions: fuzzCase.actions.filter(({ action }) => !action.type.endsWith('-message')),
})
