/** Tests the hexadecimal member and cluster ids that the simulated etcdctl prints and accepts. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareHexIds, hexToDecimal, clusterHexId, hexId, resolveMember } from './ids.ts'

describe('ids', () => {
  it('look like etcd’s, and are the same in every run', () => {
    expect(hexId(1, 'etcd-cluster')).toMatch(/^[1-9a-f][0-9a-f]{7,15}$/)
    expect([hexId(1, 'etcd-cluster'), clusterHexId('etcd-cluster')]).toEqual([
      hexId(1, 'etcd-cluster'),
      clusterHexId('etcd-cluster'),
    ])
  })

  it('differ between members, clusters, and from their cluster’s', () => {
    const clusterKeys = ['etcd-cluster', 'etcd-cluster-1', '["t",["m1"],0,1000000000]', 'restored-1']
    const ids = clusterKeys.flatMap(key => [
      clusterHexId(key),
      ...Array.from({ length: 500 }, (_, i) => hexId(i + 1, key)),
    ])
    expect(new Set(ids).size).toBe(ids.length)
  })

  it('are not ordered like raft ids', () => {
    const ids = Array.from({ length: 64 }, (_, i) => hexId(i + 1, 'etcd-cluster'))
    const ascendingPairCount = ids.filter((id, i) => i > 0 && compareHexIds(ids[i - 1], id) < 0).length
    expect(ascendingPairCount).toBeGreaterThan(16)
    expect(ascendingPairCount).toBeLessThan(48)
  })

  it('convert to decimal and sort as 64-bit numbers', () => {
    fc.assert(
      fc.property(fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }), value => {
        expect(hexToDecimal(value.toString(16))).toBe(value.toString())
      }),
      { seed: 45 },
    )
    // As recorded: the member that is e60bc673292d8b9 comes before 9b5e817f9c0950e6.
    expect(compareHexIds('e60bc673292d8b9', '9b5e817f9c0950e6')).toBe(-1)
    expect(compareHexIds('9b5e817f9c0950e6', '9b5e817f9c0950e6')).toBe(0)
  })

  it('resolve by name or id, and unknown ids pass through', () => {
    const members = [
      { id: 1, name: 'm1' },
      { id: 2, name: 'beef' },
    ]
    const resolve = (nameOrId: string) => resolveMember(nameOrId, members, 'k')
    expect(resolve('m1')).toEqual({ name: 'm1' })
    expect(resolve('beef')).toEqual({ name: 'beef' })
    expect(resolve(hexId(1, 'k').toUpperCase())).toEqual({ name: 'm1' })
    expect(resolve('deadbeef')).toEqual({ name: 'deadbeef' })
    expect(resolve('m9')).toEqual({
      usage: 'Error: bad member ID arg (strconv.ParseUint: parsing "m9": invalid syntax), expecting ID in Hex',
      exit: 128,
    })
  })
})
