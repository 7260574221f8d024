/** Restores with a wrong peer URL. etcd 3.4.16, on loopback with a wrong port, gave these results. */
import { describe, expect, it } from 'vitest'
import { runCommand } from '../../../../tests/support/sim/etcd/console.ts'
import { act, cluster, stableCluster } from '../../../../tests/support/sim/etcd/helpers.ts'

/** Loses m1, and returns a console that waits for each command. */
function afterLoss() {
  const members = ['m1', 'm2', 'm3', 'm4'].map((name, i) => ({ name, site: 'A', spare: i > 0 }))
  const engine = stableCluster({ ...cluster(), members }, 1, member => member.data !== null)
  runCommand(engine, 'etcdctl --endpoints=m1 snapshot save f.db')
  act(engine, { type: 'crash', member: 'm1' })
  return (line: string) => runCommand(engine, line, 8)
}

const restore = (name: string, list: string, url: string) =>
  `etcdctl snapshot restore f.db --name ${name} --initial-cluster ${list} --initial-advertise-peer-urls ${url}`
const ADD = 'etcdctl --endpoints=m2 member add m3 --peer-urls=http://m3:2380'
const JOIN = 'etcd --name m3 --initial-cluster-state existing'
const joinThrough = (url: string) => `${JOIN} --initial-cluster m2=${url},m3=http://m3:2380`
const PUT = 'etcdctl --endpoints=m2 put a 1'

describe.each(['http://localhost:2380', 'http://m1:2380', 'http://10.0.0.9:2379', 'http://m2:2379'])('at %s', url => {
  function restored() {
    const run = afterLoss()
    run(restore('m2', `m2=${url}`, url))
    run(`etcd --name m2 --initial-cluster m2=${url}`)
    return run
  }

  it('serves alone, and lists that address', () => {
    const run = restored()
    expect(run(PUT).out).toEqual(['OK'])
    expect(run('etcdctl --endpoints=m2 member list').out).toEqual([expect.stringContaining(`m2, ${url},`)])
  })

  it('loses its quorum to a new member that cannot join', () => {
    const run = restored()
    expect(run(ADD).out.join()).toContain(`m2=${url}`)
    expect(run(joinThrough('http://m2:2380')).err.join()).toContain('no match found')
    expect(run(joinThrough(url)).err.join()).toContain('cannot fetch cluster info')
    expect(run(JOIN).err.join()).toContain('cannot fetch cluster info')
    expect(run(PUT).exit).toBe(1)
  })

  it('is repaired by member update', () => {
    const run = restored()
    const repair = ['etcdctl --endpoints=m2 member update m2 --peer-urls=http://m2:2380', ADD, JOIN, PUT]
    expect(repair.map(line => run(line).exit)).toEqual([0, 0, 0, 0])
  })
})

it('keeps the default of --initial-advertise-peer-urls', () => {
  const run = afterLoss()
  run('etcdctl snapshot restore f.db --name m2 --initial-cluster m2=http://localhost:2380')
  run('etcd --name m2')
  expect(run('etcdctl --endpoints=m2 member list').out.join()).toContain('http://localhost:2380')
})

it.each([
  ['http://m3:2380', 0],
  ['http://m3:2381', 1],
])('with a wrong port for m2 and %s for m3, a write exits with %i', (url, exit) => {
  const run = afterLoss()
  const list = `m2=http://m2:2381,m3=${url}`
  for (const line of [restore('m2', list, 'http://m2:2381'), restore('m3', list, url)]) run(line)
  for (const name of ['m2', 'm3']) run(`etcd --name ${name}`)
  expect(run(PUT).exit).toBe(exit)
})

it.each([
  ['m3=http://localhost:2380,m2=http://localhost:2380', 'http://localhost:2380', 'has duplicate url'],
  ['m2=http://m2', 'http://m2', 'does not have the form "host:port"'],
])('refuses to restore %s', (list, url, message) => {
  expect(afterLoss()(restore('m2', list, url)).err.join()).toContain(message)
})

describe('with https peer URLs', () => {
  const listAt = (port: number) => `m2=https://m2:${port},m3=https://m3:${port}`

  it.each([
    [2380, 0],
    [2381, 1],
  ])('after a restore on port %i, a write exits with %i', (port, exit) => {
    const run = afterLoss()
    for (const name of ['m2', 'm3']) run(restore(name, listAt(port), `https://${name}:${port}`))
    for (const name of ['m2', 'm3']) run(`etcd --name ${name}`)
    expect(run(PUT).exit).toBe(exit)
  })

  it.each([
    ['https://10.0.0.N:2380', 0],
    ['https://mN.example.com:2380', 0],
    ['https://localhost:238N', 1],
    ['https://10.0.0.N:12380', 0],
    ['https://10.0.0.N:2379', 1],
    ['https://etcd-N:2379', 1],
  ])('after a restore of every member at %s, a write exits with %i', (pattern, exit) => {
    const run = afterLoss()
    const urlOf = (name: string) => pattern.replace('N', name[1])
    const list = `m2=${urlOf('m2')},m3=${urlOf('m3')}`
    for (const name of ['m2', 'm3']) run(restore(name, list, urlOf(name)))
    for (const name of ['m2', 'm3']) run(`etcd --name ${name} --initial-cluster ${list}`)
    expect(run(PUT).exit).toBe(exit)
  })

  it.each(['https://10.0.0.N:2380', 'https://[fd00::N]:2380'])('joins members at %s by the printed list', pattern => {
    const run = afterLoss()
    const urlOf = (name: string) => pattern.replace('N', name[1])
    for (const name of ['m2', 'm3']) run(restore(name, `m2=${urlOf('m2')},m3=${urlOf('m3')}`, urlOf(name)))
    for (const name of ['m2', 'm3']) run(`etcd --name ${name}`)
    run('etcdctl --endpoints=m2 member remove m3')
    const [, list] = /CLUSTER="(.*)"/.exec(run(ADD.replaceAll('m3', 'm4')).out.join('\n'))!
    expect(list).toContain(`m2=${urlOf('m2')}`)
    run(`${JOIN.replace('m3', 'm4')} --initial-cluster ${list}`)
    expect(run(PUT).out).toEqual(['OK'])
  })

  it('creates no cluster from lists whose schemes differ', () => {
    const run = afterLoss()
    run(`etcd --name m2 --initial-cluster ${listAt(2380)}`)
    run(`etcd --name m3 --initial-cluster ${listAt(2380).replace('https', 'http')}`)
    expect(run(PUT).exit).toBe(1)
  })

  it('creates a cluster', () => {
    const run = afterLoss()
    for (const name of ['m2', 'm3']) run(`etcd --name ${name} --initial-cluster ${listAt(2380)}`)
    expect(run(PUT).out).toEqual(['OK'])
  })

  it('updates a member, and adds another', () => {
    const run = afterLoss()
    run(restore('m2', 'm2=https://localhost:2380', 'https://localhost:2380'))
    run('etcd --name m2')
    run('etcdctl --endpoints=m2 member update m2 --peer-urls=https://m2:2380')
    expect(run(ADD.replace('http', 'https')).out.join()).toContain('m3=https://m3:2380')
    run(`${JOIN} --initial-cluster ${listAt(2380)}`)
    expect(run(PUT).out).toEqual(['OK'])
  })
})

describe.each(['http://10.0.0.N:2380', 'https://mN.example.com:2380', 'https://[fd00::N]:2380', 'http://etcd-N:7001'])(
  'with real hosts such as %s',
  pattern => {
    const urlOf = (name: string) => pattern.replace('N', name[1])

    it('grows from one restored member to three, through learners', () => {
      const run = afterLoss()
      run(restore('m2', `m2=${urlOf('m2')}`, urlOf('m2')))
      run('etcd --name m2')
      for (const name of ['m3', 'm4']) {
        const { out } = run(`etcdctl --endpoints=m2 member add ${name} --learner --peer-urls=${urlOf(name)}`)
        run(`${JOIN.replace('m3', name)} --initial-cluster ${/CLUSTER="(.*)"/.exec(out.join('\n'))![1]}`)
        expect(run(`etcdctl --endpoints=m2 member promote ${name}`).exit).toBe(0)
      }
      expect(run(PUT.replace('m2', 'm4')).out).toEqual(['OK'])
    })

    it('creates a cluster', () => {
      const run = afterLoss()
      for (const name of ['m2', 'm3']) run(`etcd --name ${name} --initial-cluster m2=${urlOf('m2')},m3=${urlOf('m3')}`)
      expect(run(PUT).out).toEqual(['OK'])
    })
  },
)

it('mends a restore on the client port by member update', () => {
  const run = afterLoss()
  run(restore('m2', 'm2=http://10.0.0.2:2379', 'http://10.0.0.2:2379'))
  const update = 'etcdctl --endpoints=m2 member update m2 --peer-urls=http://10.0.0.2:2380'
  for (const line of ['etcd --name m2', update, ADD, joinThrough('http://10.0.0.2:2380')]) run(line)
  expect(run(PUT).out).toEqual(['OK'])
})

/** These follow etcd's source, which compares the text of each URL (ValidateConfigurationChange). */
describe.each(['https://192.0.2.N:2380', 'http://192.0.2.N:2380', 'https://[fd00::N]:2380', 'http://etcd-N:7001'])(
  'with members at %s',
  pattern => {
    const urlOf = (name: string) => pattern.replace('N', name[1])
    const [taken, second, free] = ['m3', 'm7', 'm8'].map(urlOf)
    const refusal = [expect.stringContaining('Peer URLs already exists')]

    /** m3 has two URLs. */
    function restored() {
      const run = afterLoss()
      const list = `m2=${urlOf('m2')},m3=${taken},m3=${second}`
      run(restore('m2', list, urlOf('m2')))
      run(restore('m3', list, `${taken},${second}`))
      for (const name of ['m2', 'm3']) run(`etcd --name ${name}`)
      return (command: string) => run(`etcdctl --endpoints=m2 member ${command}`)
    }

    it.each(['add m4', 'add m9', 'add m9 --learner', 'update m2'])('member %s refuses a URL of m3', command => {
      const member = restored()
      for (const urls of [taken, second, `${second},${taken}`, `${free},${taken}`, `http://m4:2380,${taken}`])
        expect(member(`${command} --peer-urls=${urls}`).err.slice(-1), urls).toEqual(refusal)
    })

    it.each([
      ['scheme', taken.replace(/^https?/, scheme => (scheme === 'http' ? 'https' : 'http'))],
      ['port', taken.replace(/\d+$/, '2381')],
      ['host', free],
    ])('accepts another %s once, and lists it as typed', (_, url) => {
      const member = restored()
      expect(member(`add m9 --learner --peer-urls=${url}`).exit).toBe(0)
      expect(member('list').out.join()).toContain(url)
      expect(member(`add m4 --learner --peer-urls=${url}`).err.slice(-1)).toEqual(refusal)
    })
  },
)
