/**
 * Cold-start time to open a simulation and compute the state to draw at its first cue.
 * `node tests/bench/open.ts` prints `{ ms }`.
 */
import { etcd } from '../../sim/worlds/etcd/world.ts'
import { cueInstant, frameAt, openRun } from '../../sim/run/run.ts'
import { busyScenario } from './cluster.ts'

const start = performance.now()
const run = openRun(etcd, { ...busyScenario, story: [{ cue: 'Début.' }] })
frameAt(run, cueInstant(run, 0))
console.log(JSON.stringify({ ms: performance.now() - start }))
