/**
 * Default replica placement (KRaft's StripedReplicaPlacer): round-robin over racks, then over the brokers of each rack,
 * with each partition starting one rack further. The brokers that have no rack form one rack together.
 */
import { randomInt, type Stream } from '../../kernel/random.ts'

interface Placeable {
  readonly index: number
  readonly rack: string
}

/** Returns each partition's replicas, preferred leader first. Needs at least `replicationFactor` brokers. */
export function placeReplicas(
  brokers: readonly Placeable[],
  replicationFactor: number,
  partitionCount: number,
  stream: Stream,
): readonly (readonly number[])[] {
  const rackNames = [...new Set(brokers.map(b => b.rack))]
  const racks = rackNames.map(rack => brokers.filter(b => b.rack === rack).map(b => b.index))
  const firstRack = randomInt(stream, racks.length)
  const offsets = racks.map(rack => randomInt(stream, rack.length))
  return Array.from({ length: partitionCount }, (_, partition) => {
    const chosen: number[] = []
    const usedPerRack = racks.map(() => 0)
    for (let i = firstRack + partition; chosen.length < replicationFactor; i++) {
      const r = i % racks.length
      const rack = racks[r]
      if (usedPerRack[r] < rack.length) chosen.push(rack[(offsets[r] + partition + usedPerRack[r]++) % rack.length])
    }
    return chosen
  })
}
