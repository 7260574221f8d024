/** The folders of a node that hold no application's data. Each is known by its full path: a name proves nothing. */
import { anyOf } from '../guesses/guess.ts'

/** Matches these folders and what is in them. Each is the source of a regular expression. */
const within = (...folders: string[]) => new RegExp(`^${anyOf(...folders)}(?:/|$)`)

const RUNNING_SYSTEM = ['/proc', '/sys', '/run', '/var/run']
/** The default, then those of k0s and MicroK8s. */
const KUBELET = ['/var/lib/kubelet', '/var/lib/k0s/kubelet', '/var/snap/microk8s/common/var/lib/kubelet']
/**
 * The sockets, logs and crash reports of Ceph's daemons, under the default `dataDirHostPath` (rook/rook:
 * `DaemonVolumesBase` in pkg/operator/ceph/controller/spec.go, and pkg/operator/ceph/config/datapath.go).
 */
const ROOK = ['/var/lib/rook/exporter', '/var/lib/rook/[^/]+/(?:log|crash)']

const SYSTEM_FOLDER = within(
  ...RUNNING_SYSTEM,
  ...KUBELET,
  ...ROOK,
  '/dev',
  '/etc',
  '/lib',
  '/var/log',
  '/usr/share/(?:zoneinfo|ca-certificates)',
)

const AGENT_FOLDER = within(
  ...RUNNING_SYSTEM,
  '/(?:etc|var/lib)/(?:kubelet|cni|docker|containerd|containers)',
  '/opt/cni',
  '/var/log/(?:pods|containers|journal)',
  '/lib/modules',
)

/** It holds the node's sockets, devices, logs or settings. */
export const isSystemPath = (path: string) => path === '/' || SYSTEM_FOLDER.test(path)

/** What a node agent works on: all the node's files or logs, or its processes, sockets, containers or network. */
export const isAgentPath = (path: string) => /^\/(?:var\/?|var\/log\/?)?$/.test(path) || AGENT_FOLDER.test(path)
