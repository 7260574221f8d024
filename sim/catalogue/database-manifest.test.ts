import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { readMergedFile } from './load.ts'

function readWith(manifest: string | null, own = 'failoverDelay: 1min') {
  const folder = mkdtempSync(join(tmpdir(), 'manifest-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  if (manifest !== null) writeFileSync(join(folder, 'base.yaml'), manifest)
  writeFileSync(join(folder, 'a.yaml'), `description:\n  database: { extends: base.yaml, ${own} }`)
  return readMergedFile(join(folder, 'a.yaml'))
}

it('takes the delays that the scenario does not set, even those of zero', () => {
  expect(readWith('kind: Cluster\nspec: { instances: 2, failoverDelay: 180, smartShutdownTimeout: 0 }')).toEqual({
    ok: true,
    value: { description: { database: { failoverDelay: '1min', smartShutdownTimeout: '0s' } } },
  })
})

const LEASE = 'primaryLease: { renewDeadlineSeconds: 60, leaseDurationSeconds: 65 }'

it.each([
  [LEASE, '', { primaryLease: { renewDeadline: '60s', leaseDuration: '65s' } }],
  [LEASE, 'primaryLease: { renewDeadline: 20s }', { primaryLease: { renewDeadline: '20s', leaseDuration: '65s' } }],
  [LEASE, 'livenessProbeTimeout: 40s', { livenessProbeTimeout: '40s' }],
  ['livenessProbeTimeout: 150', '', { livenessProbeTimeout: '150s' }],
  ['instances: 3', 'primaryLease: {}', { primaryLease: {} }],
])('reads when the primary stops from “%s” and the scenario’s “%s”', (spec, own, database) => {
  expect(readWith(`kind: Cluster\nspec: { ${spec} }`, own)).toEqual({ ok: true, value: { description: { database } } })
})

it.each([null, 'kind: Service'])('names the line that cites the unusable manifest %s', manifest => {
  expect(readWith(manifest)).toMatchObject({ ok: false, line: 2, cause: expect.stringContaining('base.yaml') })
})
