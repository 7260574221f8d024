/** Sums what pods take from their node. */
import { isTerminating, type NodeUsage, type Pod } from './api-objects.ts'
import type { PodSpec } from './pod-spec.ts'

export function usageOf(pods: readonly Pod[], specs: readonly PodSpec[]): NodeUsage {
  const usage = { milliCpu: 0, memoryBytes: 0, pods: 0, activePods: 0, scalarResources: new Map(), hostPorts: [] }
  for (const pod of pods) addUsage(usage, pod, specs[pod.workload])
  return usage
}

export function addUsage(usage: NodeUsage, pod: Pod, spec: PodSpec): void {
  usage.milliCpu += spec.milliCpu
  usage.memoryBytes += spec.memoryBytes
  usage.pods++
  if (!isTerminating(pod)) usage.activePods++
  for (const [name, amount] of spec.scalarResources)
    usage.scalarResources.set(name, (usage.scalarResources.get(name) ?? 0) + amount)
  for (const port of spec.hostPorts) usage.hostPorts.push(port)
}
