/** Tests the generator of random etcdctl sessions used to compare the simulator with real etcd. */
import { expect, it } from 'vitest'
import { generateSession } from './random-session.ts'
import { play } from './play.ts'
import { SEED, SimulatedCluster } from './simulated.ts'

const sessions = Array.from({ length: 100 }, (_, seed) => generateSession(seed, '3.4.23'))
const linesOf = ({ exchanges }: (typeof sessions)[number]) => exchanges.map(e => e.command)

it('generates deterministic sessions that cover every fault and most commands', () => {
  expect(generateSession(7, '3.4.23')).toEqual(sessions[7])
  const all = sessions.flatMap(linesOf).join('\n')
  for (const type of ['crash', 'terminate', 'pause', 'resume', 'wipe-disk']) expect(all).toContain(`"type":"${type}"`)
  for (const command of [
    'member add',
    'member remove',
    'member update',
    'member promote',
    'move-leader',
    'snapshot restore',
    'lease keep-alive',
    'txn',
    'defrag',
    '--force-new-cluster',
    'while ',
    '--learner',
  ])
    expect(all).toContain(command)
})

it('generates only commands that the simulated console accepts', async () => {
  for (const session of sessions.slice(0, 20)) {
    const exchanges = await play(new SimulatedCluster(session.setup, SEED), linesOf(session), session.setup.members)
    expect(exchanges.map(e => e.command)).toEqual(linesOf(session))
    expect(exchanges.flatMap(e => e.output).filter(line => /unknown (?:command|flag)|^Usage/.test(line))).toEqual([])
  }
})
