/** Tests `sim audit`, which exits with 0 if a cluster survives any site loss, 1 if not, and 2 on invalid input. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { gzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { createNode, createWorkload } from './example.ts'

const dump = JSON.stringify([
  ...['A', 'B', 'C'].flatMap(zone => [createNode(`cp-${zone}`, zone, true), createNode(`n-${zone}`, zone)]),
  ...createWorkload('Deployment', 'web', ['n-A', 'n-B']),
  { kind: 'ConfigMap', metadata: { namespace: 'kube-system', name: 'coredns' } },
])
const audit = (input: string | Buffer, args: readonly string[]) =>
  spawnSync(process.execPath, ['sim/cli.ts', 'audit', ...args], { input, encoding: 'utf8' })

it('reads UTF-16 from standard input and exits with 0 when everything survives', () => {
  const { status, stdout } = audit(Buffer.from(`\uFEFF${dump}`, 'utf16le'), ['-', '--json'])
  const web = { namespace: 'production', kind: 'Deployment', name: 'web', desired: 2, readyAfterLoss: 1, readyAtEnd: 2 }
  expect(JSON.parse(stdout)).toMatchObject({ zones: [{ zone: 'A', api: 'up', workloads: [web] }, {}, {}] })
  expect(status).toBe(0)
})

it('reads the JSON files under a folder, and not its logs', () => {
  const folder = mkdtempSync(join(tmpdir(), 'audit-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'production'))
  writeFileSync(join(folder, 'production', 'all.json.gz'), gzipSync(dump))
  writeFileSync(join(folder, 'production', 'logs.txt'), 'error: not a dump')
  expect(audit('', [folder]).status).toBe(0)
})

it('stops decompressing at the size limit', () => {
  const { status, stderr } = audit(gzipSync(Buffer.alloc(301_000_000), { level: 1 }), ['-'])
  expect([status, stderr]).toEqual([2, expect.stringContaining('300')])
})

it.each([
  [0, ['--help'], ''],
  [1, ['-', '--site', 'A=cp-B'], dump],
  [1, ['-', '--etcd', 'A,A,B'], dump],
  [1, ['-', '--etcd', 'A', '--etcd', 'A', '--etcd', 'B'], dump],
  [0, ['-', '--etcd', 'A', '--etcd', 'B', '--etcd', 'C'], dump],
  [2, ['-', '--etcd', 'external'], dump],
  [2, ['-'], dump.slice(0, 99)],
  [2, ['absent.json'], ''],
  [2, ['-', '--unknown'], ''],
])('exits with %i for %j', (status, args, input) => {
  expect(audit(input, args).status).toBe(status)
})

it.each(['audit', 'run'])('names a file that %s cannot find, without Node’s English message', command => {
  const { stderr } = spawnSync(process.execPath, ['sim/cli.ts', command, 'absent.json'], { encoding: 'utf8' })
  expect(stderr).toContain('absent.json')
  expect(stderr).not.toContain('ENOENT')
})
