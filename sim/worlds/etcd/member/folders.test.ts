/** `--data-dir` at the console. The expected results are those of a real etcd, given the same commands. */
import { expect, it } from 'vitest'
import { runCommand } from '../../../../tests/support/sim/etcd/console.ts'
import { act, cluster, memberOf, stableCluster } from '../../../../tests/support/sim/etcd/helpers.ts'

const PEER = '--initial-cluster m1=http://m1:2380 --initial-advertise-peer-urls http://m1:2380'
const restoreInto = (folder: string) =>
  `etcdutl snapshot restore f.db --name m1 --data-dir ${folder} ${PEER} --initial-cluster-token reprise-1 --bump-revision 1000000000 --mark-compacted`

/** A cluster whose key is `old` in the backup, and `new` since. */
function startWithBackup(members = 1) {
  const engine = stableCluster(cluster({ members, settings: { version: '3.6.14' } }))
  const run = (line: string) => runCommand(engine, line, 3)
  for (const line of ['put k old', 'snapshot save f.db', 'put k new']) run(`etcdctl --endpoints=m1 ${line}`)
  const read = () => run('etcdctl --endpoints=m1 get k --print-value-only').out.join()
  function restartWith(flags: string) {
    act(engine, { type: 'crash', member: 'm1' })
    return run(`etcd --name m1 ${flags}`)
  }
  return { engine, run, read, restartWith }
}

it('restores into a new folder, which the member uses only once it is started there', () => {
  const { run, read, restartWith } = startWithBackup()
  expect(run(restoreInto('neuf')).exit).toBe(0)
  expect(read()).toBe('new')
  restartWith('--data-dir ./neuf/')
  expect(read()).toBe('old')
  run('etcdctl put k later')
  restartWith('--data-dir /var/lib/etcd')
  expect(read()).toBe('new')
  restartWith('--data-dir neuf')
  expect(read()).toBe('later')
})

it.each(['/var/lib/etcd', 'neuf'])('refuses to restore into %s, which is not empty', folder => {
  const { run } = startWithBackup()
  run(restoreInto('neuf'))
  expect(run(restoreInto(folder)).err).toEqual([`Error: data-dir "${folder}" not empty or could not be read`])
})

it('starts without data in a folder that does not exist', () => {
  const { read, restartWith } = startWithBackup()
  expect(restartWith('--data-dir autre').exit).toBe(0)
  expect(read()).toBe('')
})

it('keeps its folder when a start in an empty one fails', () => {
  const { engine, read, restartWith } = startWithBackup(3)
  expect(restartWith('--data-dir autre').err.join()).toContain('has already been bootstrapped')
  act(engine, { type: 'restart', member: 'm1' })
  expect(read()).toBe('new')
})

it('plays the guide’s recovery: forces a copy, restores its backup, and leaves the original whole', () => {
  const { engine, run, read, restartWith } = startWithBackup(3)
  const memberCount = () => memberOf(engine, 'm1').membership.members.length
  for (const member of ['m2', 'm3']) act(engine, { type: 'crash', member })
  restartWith('--data-dir copie --force-new-cluster')
  run('etcdctl --endpoints=m1 snapshot save f.db')
  expect(run(restoreInto('neuf')).exit).toBe(0)
  restartWith('--data-dir neuf')
  expect([read(), memberCount()]).toEqual(['new', 1])
  expect(memberOf(engine, 'm1').store.revision).toBeGreaterThan(1_000_000_000)
  restartWith('--data-dir /var/lib/etcd')
  expect(memberCount()).toBe(3)
})
