import { SECOND } from '../../../../sim/kernel/time.ts'
import type { AddressKind } from '../../../../sim/worlds/platform/description.ts'
import { generateFuzzCase, type FuzzCase } from '../../../../sim/worlds/platform/verification/fuzz-case.ts'

/** A generated case with load balancers and VM placement rules. They come on top, so that each seed keeps its case. */
export function generateEntryPointCase(seed: number, kind: AddressKind): FuzzCase {
  const { description, ...rest } = generateFuzzCase(seed, 600 * SECOND)
  const sites = seed % 3 === 0 ? ['A'] : ['B', 'A']
  const entryPoint = { sites, api: kind, service: kind, ttl: 60 * SECOND, releaseVip: seed % 2 === 0 }
  const vms = description.vms.map((vm, i) => ({ ...vm, placement: (['should', 'must', undefined] as const)[i % 3] }))
  return { ...rest, description: { ...description, vms, entryPoint } }
}
