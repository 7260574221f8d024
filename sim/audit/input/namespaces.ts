/** Tells which namespaces a dump covers. */
import type { Dump } from './dump.ts'

/** Kubernetes creates these, and they may hold nothing else than `kube-root-ca.crt`. */
const OFTEN_UNUSED = ['default', 'kube-public', 'kube-node-lease']

export function listOccupiedNamespaces({ uids, Pod: pods }: Dump): Set<string> {
  const ofObjects = [...uids.keys()].flatMap(key => (key.startsWith('cluster/') ? [] : key.split('/')[1] || []))
  return new Set([...ofObjects, ...[...pods.values()].map(pod => pod.metadata.namespace)])
}

/** Those that the dump lists without any of their objects. A real one has at least the ConfigMap `kube-root-ca.crt`. */
export function listEmptyNamespaces(dump: Dump): string[] {
  const occupied = listOccupiedNamespaces(dump)
  const hasRootCertificates = [...occupied].some(name => dump.uids.has(`ConfigMap/${name}/kube-root-ca.crt`))
  return [...dump.Namespace]
    .filter(([name, { metadata }]) => !occupied.has(name) && !metadata.deletionTimestamp)
    .flatMap(([name]) => (hasRootCertificates || !OFTEN_UNUSED.includes(name) ? name : []))
}
