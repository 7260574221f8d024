/** Runs a scripted etcdctl session on the simulator, so that its output can be compared with real etcd's. */
import { runConsoleLine } from '../../../sim/commands/console.ts'
import { readFields } from '../../../sim/kernel/event-table.ts'
import { SECOND } from '../../../sim/kernel/time.ts'
import { FATAL_MESSAGES } from '../../../sim/worlds/etcd/errors.ts'
import { Code, EVENTS } from '../../../sim/worlds/etcd/events/index.ts'
import { ENUM_NAMES } from '../../../sim/worlds/etcd/events/enums.ts'
import { hexId } from '../../../sim/worlds/etcd/operator/ids.ts'
import { renderStart } from '../../../sim/worlds/etcd/operator/render-machine.ts'
import type { EtcdState } from '../../../sim/worlds/etcd/state.ts'
import { etcd } from '../../../sim/worlds/etcd/world.ts'
import { rowAt } from '../../../sim/kernel/trace.ts'
import { createEngine, runUntil, type Engine } from '../../../sim/kernel/world.ts'
import { isEndless, WARM_UP_SECONDS, WATCH_SECONDS, type ClusterDriver } from './play.ts'
import type { ClusterSetup } from './transcript.ts'

export const SEED = 17
/** Startup time of a real etcdctl process. */
const STARTUP_SECONDS = 0.01

export class SimulatedCluster implements ClusterDriver {
  private readonly engine: Engine<EtcdState>
  private rowsRead = 0
  /** "m1: reason" for each `etcd` command line that was rejected, until `takeExits` returns it. */
  private readonly refusedStarts: string[] = []

  constructor({ version, members, machines, quota }: ClusterSetup, seed = SEED) {
    const names = Array.from({ length: machines }, (_, i) => `m${i + 1}`)
    // Real members connect in no fixed order, and that order picks the successor of a leader that gets SIGTERM.
    // To cover both orders, even seeds start m2 1 ms late.
    const lateMember = seed % 2 === 0 && members > 2 ? 'm2' : null
    const description = {
      sites: [{ name: 'A' }],
      links: [],
      members: names.map((name, i) => ({
        name,
        site: 'A',
        ...(i >= members && { spare: true }),
        ...(name === lateMember && { startAt: 1_000 }),
      })),
      clients: [{ name: 'c1', site: 'A', endpoints: names.slice(0, members) }],
      settings: { version, ...(quota > 0 && { quota }) },
    }
    this.engine = createEngine(etcd, description, { seed, keepTrace: true })
    // `wait` advances simulated time synchronously, so there is nothing to await.
    void this.wait(WARM_UP_SECONDS)
  }

  async type(line: string): Promise<readonly string[]> {
    await this.wait(STARTUP_SECONDS)
    const commandId = this.engine.state.commands.length
    const { out, err, exit } = runConsoleLine(
      this.engine,
      'c1',
      line,
      isEndless(line) ? WATCH_SECONDS * SECOND : undefined,
    )
    // JSON actions have no output. After SIGTERM, wait for the process to exit.
    if (line.startsWith('{')) {
      if (line.includes('"terminate"')) await this.wait(0.2)
      return []
    }
    // A failed start is reported as an exit, as it is for real etcd.
    if (line.startsWith('etcd ')) {
      // `operation` is null when the flags were rejected. Later failures are in the trace, where `takeExits` finds
      // them.
      if (exit !== 0 && !this.engine.state.commands[commandId]?.operation)
        this.refusedStarts.push(`${/--name[= ](\w+)/.exec(line)?.[1]}: ${err[0]}`)
      return []
    }
    return exit === 0 ? [...out, ...err] : [...out, ...err, `[exit ${exit}]`]
  }

  /** "m1: reason" for each member that has exited on its own since the last call, worded as real etcd logs it. */
  takeExits(): readonly string[] {
    const { trace } = this.engine.kernel
    const exits = this.refusedStarts.splice(0)
    const nameOf = (member: number) => this.engine.state.members[member - 1].name
    for (; this.rowsRead < trace.count; this.rowsRead++) {
      const { code, fields } = rowAt(trace, this.rowsRead)
      if (code === Code.Panicked) {
        const { member, commit, lastIndex } = readFields(EVENTS.panicked, fields)
        exits.push(`${nameOf(member)}: ${FATAL_MESSAGES.outOfRange(commit, lastIndex)}`)
      } else if (code === Code.StartRefused) {
        const { member, why } = readFields(EVENTS['start-refused'], fields)
        const { err } = renderStart(ENUM_NAMES['refused-start'][why], hexId(member, this.engine.state.tokens[member]))
        exits.push(`${nameOf(member)}: ${err[0]}`)
      } else if (code === Code.Gone) {
        exits.push(`${nameOf(readFields(EVENTS.gone, fields).member)}: ${FATAL_MESSAGES.removed}`)
      }
    }
    return exits
  }

  async wait(seconds: number): Promise<void> {
    runUntil(this.engine, this.engine.kernel.now + seconds * SECOND)
  }

  async stop(): Promise<void> {
    /* There are no processes to stop. */
  }
}
