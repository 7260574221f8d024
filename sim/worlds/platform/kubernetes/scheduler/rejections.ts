/** Why a filter rejects a node, and how the scheduler reports that no node fits. */
import type { Taint } from '../api-types.ts'
import type { NodeInfo } from './snapshot.ts'

/** Messages of Kubernetes 1.34. */
const MESSAGES = {
  'node-name': "node(s) didn't satisfy plugin(s) [NodeAffinity]",
  'unschedulable': 'node(s) were unschedulable',
  'node-affinity': "node(s) didn't match Pod's node affinity/selector",
  'ports': "node(s) didn't have free ports for the requested pod ports",
  'pods': 'Too many pods',
  'cpu': 'Insufficient cpu',
  'memory': 'Insufficient memory',
  // Kubernetes names the resource.
  'scalar': 'Insufficient resource',
  'volume': "node(s) didn't match PersistentVolume's node affinity",
  'spread-label': "node(s) didn't match pod topology spread constraints (missing required label)",
  'spread': "node(s) didn't match pod topology spread constraints",
  'pod-affinity': "node(s) didn't match pod affinity rules",
  'pod-anti-affinity': "node(s) didn't match pod anti-affinity rules",
  'existing-anti-affinity': "node(s) didn't satisfy existing pods anti-affinity rules",
} as const

export type Rejection = keyof typeof MESSAGES | Taint

export type RejectionCounts = ReadonlyMap<Rejection, number>

/** Returns null if the node passes. */
export type Filter = (node: NodeInfo) => Rejection | null

/** The FailedScheduling message, without its part on preemption, which is not modelled. */
export function formatFitError(rejections: RejectionCounts, nodeCount: number, minorVersion: number): string {
  if (nodeCount === 0) return 'no nodes available to schedule pods'
  const counts = new Map<string, number>()
  for (const [rejection, count] of rejections) {
    const message = messageOf(rejection, minorVersion)
    counts.set(message, (counts.get(message) ?? 0) + count)
  }
  // Kubernetes sorts these as text, count included.
  const parts = [...counts].map(([message, count]) => `${count} ${message}`).sort()
  return `0/${nodeCount} nodes are available: ${parts.join(', ')}.`
}

function messageOf(rejection: Rejection, minorVersion: number): string {
  const usesOldWording = minorVersion < 34
  if (typeof rejection !== 'string')
    return `node(s) had untolerated taint${usesOldWording ? ` {${rejection.key}: ${rejection.value ?? ''}}` : '(s)'}`
  return rejection === 'volume' && usesOldWording ? 'node(s) had volume node affinity conflict' : MESSAGES[rejection]
}
