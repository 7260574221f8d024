import { expect, it } from 'vitest'
import { withShortNames } from './short-names.ts'

const viewOf = (names: string[], role = 'node') => ({ sites: [], vms: names.map(name => ({ name, role })) })

it.each([
  ['prod-worker-01.example.org prod-worker-02.example.org', '…01 …02'],
  ['paris.prod.example.org lyon.prod.example.org', 'paris lyon'],
  ['prod-worker-node-1 prod-worker-node-1-gpu', '…1 …1-gpu'],
  ['prod-worker-node-1 prod-worker-node-1-1', '…1 …1-1'],
  ['worker-1 worker-2 the-only-long-name', 'worker-1 worker-2 the-only-long-name'],
])('keeps what tells %s apart', (names, expected) => {
  expect(withShortNames(names, viewOf(names.split(' ')))).toBe(expected)
})

it('marks a control plane, in keys and values', () => {
  const view = viewOf(['production-master-1', 'production-master-2'], 'control-plane')
  expect(withShortNames({ 'production-master-1': ['production-master-2'] }, view)).toEqual({ 'cp 1': ['cp 2'] })
})
