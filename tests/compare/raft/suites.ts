/** The three folders of scripts in etcd-io/raft: how each is run on sim/raft, and which lines are compared. */
import * as raft from '../../../sim/raft/index.ts'
import { createInteractionDriver } from './interaction.ts'
import { formatConfiguration, formatProgress, constantName, parseChanges } from './notation.ts'
import { isEnabled, valuesOf, type Command } from './script.ts'

export interface Suite {
  readonly folder: string
  /** A driver keeps the state of one script. */
  readonly createDriver: () => (command: Command) => string[]
  /** Keeps the lines of a command's expected output that the driver must reproduce. */
  readonly selectCompared: (expected: readonly string[]) => readonly string[]
}

export interface CommandResult {
  readonly command: Command
  readonly expected: readonly string[]
  readonly actual: readonly string[]
  readonly matches: boolean
}

export const SUITES = {
  interaction: {
    folder: 'testdata',
    createDriver: createInteractionDriver,
    // sim/raft has no text logger, and "ok" stands for an empty output.
    selectCompared: lines => lines.filter(line => line !== 'ok' && !/^\s*(?:DEBUG|INFO|WARN|ERROR) /.test(line)),
  },
  confchange: { folder: 'confchange/testdata', createDriver: createConfChangeDriver, selectCompared: lines => lines },
  quorum: {
    folder: 'quorum/testdata',
    createDriver: () => runQuorumCommand,
    // The result follows a chart that only repeats the input.
    selectCompared: lines => lines.slice(-1).map(line => line.replace(/^<.*>/, '')),
  },
} satisfies Record<string, Suite>

export function runScript({ createDriver, selectCompared }: Suite, commands: readonly Command[]): CommandResult[] {
  const driver = createDriver()
  return commands.map(command => {
    const expected = selectCompared(command.expected)
    let actual: string[]
    try {
      actual = driver(command)
    } catch (error) {
      actual = [String(error)]
    }
    return { command, expected, actual, matches: expected.join('\n') === actual.join('\n') }
  })
}

function createConfChangeDriver(): (command: Command) => string[] {
  let current = raft.EMPTY_MEMBERSHIP
  // In these scripts the log grows by one entry per command.
  let lastIndex = 0
  return command => {
    const result = changeConfiguration(current, command, lastIndex++)
    if (result.error !== undefined) return [result.error]
    current = result
    return [formatConfiguration(result.conf), ...result.progress.map(formatProgress)]
  }
}

function changeConfiguration(current: raft.Membership, command: Command, lastIndex: number): raft.ChangeResult {
  const changes = parseChanges(command.input)
  const context = { lastIndex, inflightLimits: raft.DEFAULT_LIMITS }
  if (command.name === 'simple') return raft.applySimpleChange(current, changes, context)
  if (command.name === 'enter-joint') return raft.enterJoint(current, isEnabled(command, 'autoleave'), changes, context)
  if (command.name === 'leave-joint') return raft.leaveJoint(current)
  throw new Error(`unknown command "${command.name}"`)
}

/**
 * Runs a command such as `committed cfg=(1,2,3) idx=(70,_,30)` or `vote cfg=(1,2) votes=(y,n)`. `cfg` and `cfgj` list
 * the voters of the two halves of a joint configuration, and `zero` is an empty half.
 */
function runQuorumCommand(command: Command): string[] {
  const halves = ['cfg', 'cfgj'].map(key => valuesOf(command, key).filter(id => id !== 'zero'))
  // There is one value per voter, in order of first appearance; "_" is a voter that has not answered.
  const voters = [...new Set(halves.flat())]
  const valuesByHalf = (key: string) => halves.map(half => half.map(id => valuesOf(command, key)[voters.indexOf(id)]))
  if (command.name === 'committed') {
    const [incoming, outgoing] = valuesByHalf('idx').map(half => half.map(index => (index === '_' ? 0 : Number(index))))
    const index = raft.jointCommittedIndex(incoming, outgoing)
    return [index === Infinity ? '∞' : String(index)]
  }
  if (command.name !== 'vote') throw new Error(`unknown command "${command.name}"`)
  const [incoming, outgoing] = valuesByHalf('votes').map(votes =>
    raft.voteResult(votes.length, votes.filter(vote => vote === 'y').length, votes.filter(vote => vote === 'n').length),
  )
  return [`Vote${constantName(raft.VoteResult, raft.jointVoteResult(incoming, outgoing))}`]
}
