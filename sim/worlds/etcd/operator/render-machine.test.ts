/** Tests the output and exit codes of the simulated `snapshot status` and `snapshot restore`. */
import { describe, expect, it } from 'vitest'
import { renderBackupStatus, renderRestore } from './render-machine.ts'

const ETCD_3_6 = '3.6.5'

describe('snapshot commands', () => {
  const backup = { at: 0, member: 'm1', revision: 51, hash: 0x643dd93f, keys: 56, size: 20_480 }
  const statusOperation = { kind: 'backup-status', file: 'b.db', outputOptions: { format: 'simple' } } as const

  it('status prints the backup’s metadata, with the storage version since 3.6', () => {
    expect(renderBackupStatus(statusOperation, backup, 'etcdutl', '3.6.0').out).toEqual([
      '643dd93f, 51, 56, 20 kB, 3.6.0',
    ])
    expect(renderBackupStatus(statusOperation, backup, 'etcdctl', '3.5.10')).toEqual({
      out: ['643dd93f, 51, 56, 20 kB'],
      err: ['Deprecated: Use `etcdutl snapshot status` instead.', ''],
      exit: 0,
    })
    expect(renderBackupStatus(statusOperation, null, 'etcdutl', '3.6.0')).toEqual({
      out: [],
      err: ['Error: stat b.db: no such file or directory'],
      exit: 1,
    })
    expect(
      JSON.parse(
        renderBackupStatus({ ...statusOperation, outputOptions: { format: 'json' } }, backup, 'etcdctl', '3.4.23')
          .out[0],
      ),
    ).toEqual({ hash: 0x643dd93f, revision: 51, totalKey: 56, totalSize: 20_480 })
  })

  it('restore prints why it failed', () => {
    const operation = {
      kind: 'restore',
      file: 'b.db',
      member: 'm1',
      dataDir: 'm1.etcd',
      flags: { initialCluster: ['m1'] },
    } as const
    expect(renderRestore(operation, 'data-dir-not-empty', 'etcdutl', ETCD_3_6)?.err).toEqual([
      'Error: data-dir "m1.etcd" not empty or could not be read',
    ])
    expect(renderRestore(operation, 'unknown-backup', 'etcdutl', ETCD_3_6)?.err).toEqual([
      'Error: open b.db: no such file or directory',
    ])
    expect(renderRestore(operation, null, 'etcdutl', ETCD_3_6)).toEqual({ out: [], err: [], exit: 0 })
    expect(renderRestore(operation, 'unknown-member', 'etcdutl', ETCD_3_6)).toBeNull()
  })
})
