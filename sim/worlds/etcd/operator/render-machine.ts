/**
 * What the simulated terminal prints for the commands that act on one machine: `snapshot status`, `snapshot restore`
 * and `etcd`. Log lines on standard error are omitted, so a successful restore prints nothing.
 */
import type { Backup } from '../clients/calls.ts'
import { FATAL_MESSAGES } from '../errors.ts'
import { ExitCode, type BackupStatusOperation, type RestoreOperation, type Tool } from './operation.ts'
import { quote } from './go.ts'
import { minorVersionOf } from './grammar.ts'
import type { CommandOutput } from './result.ts'
import { formatBytes, formatTable } from './table.ts'

const GO_PANIC_EXIT_CODE = 2

/** etcdctl 3.5 still has these commands, but points to etcdutl. */
function deprecationNotice(tool: Tool, version: string, subcommand: 'status' | 'restore'): string[] {
  return tool === 'etcdctl' && minorVersionOf(version) === 5
    ? [`Deprecated: Use \`etcdutl snapshot ${subcommand}\` instead.`, '']
    : []
}

/** `backup` is null when there is no such file. */
export function renderBackupStatus(
  { file, outputOptions }: BackupStatusOperation,
  backup: Backup | null,
  tool: Tool,
  version: string,
): CommandOutput {
  const err = deprecationNotice(tool, version, 'status')
  if (backup === null)
    return { out: [], err: [...err, `Error: stat ${file}: no such file or directory`], exit: ExitCode.Error }
  const { hash, revision, keys, size } = backup
  // The storage version is printed since 3.6 (etcdutl/etcdutl/printer.go).
  const minor = minorVersionOf(version)
  const storageVersions = minor >= 6 ? [`3.${minor}.0`] : []
  const columns = ['hash', 'revision', 'total keys', 'total size', ...(minor >= 6 ? ['version'] : [])]
  const row = [hash.toString(16), String(revision), String(keys), formatBytes(size), ...storageVersions]
  const print = (out: readonly string[]) => ({ out, err, exit: ExitCode.Success })
  switch (outputOptions.format) {
    case 'table':
      return print(formatTable(columns, [row]))
    case 'json':
      return print([JSON.stringify({ hash, revision, totalKey: keys, totalSize: size, version: storageVersions[0] })])
    case 'fields':
      return print([
        `"Hash" : ${hash}`,
        `"Revision" : ${revision}`,
        `"Keys" : ${keys}`,
        `"Size" : ${size}`,
        ...storageVersions.map(text => `"Version" : ${text}`),
      ])
    default:
      return print([row.join(', ')])
  }
}

/**
 * The fatal error of an `etcd` that fails to start (server/etcdserver/bootstrap.go, cluster_util.go). A successful
 * start prints nothing and continues in the background, as under systemd.
 */
export function renderStart(refusalCode: string | null, memberId: string): CommandOutput {
  if (refusalCode === 'no-voter-left') return { out: [], err: [FATAL_MESSAGES.noVoterLeft], exit: GO_PANIC_EXIT_CODE }
  const messagesByCode: Readonly<Record<string, string>> = {
    'bootstrapped-already': FATAL_MESSAGES.bootstrapped(memberId),
    'not-in-cluster': 'error validating peerURLs {…}: member count is unequal',
    'no-match': 'error validating peerURLs {…}: PeerURLs: no match found for existing member',
    'not-advertised':
      '--initial-cluster has an address of this member that is missing from --initial-advertise-peer-urls',
    'nobody-to-ask':
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs',
  }
  return refusalCode === null
    ? { out: [], err: [], exit: ExitCode.Success }
    : { out: [], err: [messagesByCode[refusalCode] ?? refusalCode], exit: ExitCode.Error }
}

/** `refusalCode` is null on success. Returns null if the tool has no message for that code. */
export function renderRestore(
  { file, dataDir }: RestoreOperation,
  refusalCode: string | null,
  tool: Tool,
  version: string,
): CommandOutput | null {
  const err = deprecationNotice(tool, version, 'restore')
  if (refusalCode === null) return { out: [], err, exit: ExitCode.Success }
  const fail = (message: string) => ({ out: [], err: [...err, `Error: ${message}`], exit: ExitCode.Error })
  if (refusalCode === 'unknown-backup') return fail(`open ${file}: no such file or directory`)
  // A running member's data directory is not empty, so it gets the same message.
  if (refusalCode !== 'data-dir-not-empty' && refusalCode !== 'still-running') return null
  return fail(`data-dir ${quote(dataDir)} ${minorVersionOf(version) < 5 ? 'exists' : 'not empty or could not be read'}`)
}
