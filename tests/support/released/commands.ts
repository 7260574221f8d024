/** Commands and options of the first release (commit 36fe56c). `printed.json` has the shape of their JSON output. */
export interface Command {
  /** The npm script's name, then its arguments. */
  readonly line: string
  readonly input?: string
  readonly exit?: number
}

/** Commands that are fast enough to run in full. */
export const COMMANDS: readonly Command[] = [
  { line: 'sim list' },
  { line: 'sim run election --seed 4 --until 2000' },
  { line: 'sim run nowhere', exit: 2 },
  {
    line: 'sim console replication --at 4000 --client c1',
    input: 'etcdctl get x\nsleep 1.5s\n{"type":"crash","member":"m1"}\n',
  },
  { line: 'sim failover --runs 2 --pre-vote false --json' },
  { line: 'sim fuzz --world fleet --seeds 1..2 --seconds 2 --json' },
]

/** Slow commands. Tests append an unknown option, so that they exit after parsing the others. */
export const OPTIONS: readonly Command[] = [{ line: 'start --port 8080 --no-build' }, { line: 'bench --json' }]

/** Names of the results of `bench --json`. */
export const FIGURES = [
  'queue',
  'raft-5x20',
  'raft-5x20-checked',
  'members-51',
  'log-100k',
  'run-memory',
  'run-hour',
  'run-calm',
  'seek',
  'open',
  'idle-second',
  'frame-next',
  'frame-before',
  'scene',
  'stage-7x50',
  'stage-kafka',
  'stage-elasticsearch',
  'stage-platform',
  'stage-fleet',
  'stage-7x50-1x',
]
