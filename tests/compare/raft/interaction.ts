/** Runs the commands of the interaction scripts (`testdata/` in etcd-io/raft) on sim/raft. */
import * as raft from '../../../sim/raft/index.ts'
import { createMessage } from '../../../sim/raft/node.ts'
import { isVoter } from '../../../sim/raft/tracker.ts'
import { Cluster } from './cluster.ts'
import { formatProgress, constantName, parseChanges } from './notation.ts'
import { isEnabled, positionalsOf, valuesOf, type Command } from './script.ts'
import { status } from '../../support/sim/raft/status.ts'

const TIMING = { electionTick: 3, heartbeatTick: 1 }

const numberOf = (command: Command, key: string, fallback = 0) => Number(valuesOf(command, key)[0] ?? fallback)

export function createInteractionDriver(): (command: Command) => string[] {
  const cluster = new Cluster()
  let logLevel = 'debug'
  return command => {
    if (command.name === 'log-level') {
      logLevel = positionalsOf(command)[0]
      return []
    }
    // The level "none" hides every output except a command's error.
    if (command.name.startsWith('propose')) return propose(cluster, command) ? [] : [raft.StepError.ProposalDropped]
    const output = execute(cluster, command) ?? []
    return (valuesOf(command, 'log-level')[0] ?? logLevel).toLowerCase() === 'none' ? [] : output
  }
}

/** Returns undefined for a command without output. Positional arguments are usually a node id, then an operand. */
function execute(cluster: Cluster, command: Command): string[] | undefined {
  const numbers = positionalsOf(command).map(Number)
  const [id, operand] = numbers
  switch (command.name) {
    case 'add-nodes':
      addNodes(cluster, numbers[0], command)
      return
    case 'campaign':
      raft.campaign(cluster.node(id))
      return
    case 'forget-leader':
      raft.forgetLeader(cluster.node(id))
      return
    case 'report-unreachable':
      raft.reportUnreachable(cluster.node(id), operand)
      return
    case 'transfer-leadership':
      raft.transferLeader(cluster.node(numberOf(command, 'from')), numberOf(command, 'to'))
      return
    case 'set-randomized-election-timeout':
      cluster.node(id).randomizedElectionTimeout = numberOf(command, 'timeout')
      return
    case 'tick-election':
      for (let i = 0; i < TIMING.electionTick; i++) raft.tick(cluster.node(id))
      return
    case 'tick-heartbeat':
      raft.tick(cluster.node(id))
      return
    case 'compact':
      raft.compact(cluster.node(id), operand)
      return cluster.formatPersistedLog(id)
    case 'raft-log':
      return cluster.formatPersistedLog(id)
    case 'raft-state':
      return cluster.ids.map(nodeId => formatState(cluster.node(nodeId)))
    case 'status':
      return cluster.node(id).role === raft.Role.Leader ? cluster.node(id).progress.map(formatProgress) : []
    case 'process-ready':
      return numbers.length > 1 ? cluster.processEachReady(numbers) : cluster.processReady(id)
    case 'stabilize':
      return cluster.stabilize(numbers.length > 0 ? numbers : cluster.ids)
    case 'deliver-msgs':
      return deliverMessages(cluster, command)
    case 'send-snapshot':
      return cluster.send({
        ...createMessage(cluster.node(id), raft.MsgType.Snap, operand),
        snapshot: cluster.node(id).log.snapshot,
      })
    default:
      throw new Error(`unknown command "${command.name}"`)
  }
}

function addNodes(cluster: Cluster, count: number, command: Command): void {
  const [voters, learners] = ['voters', 'learners'].map(key => valuesOf(command, key).map(Number))
  const index = numberOf(command, 'index')
  const snapshot =
    index > 0 ? { index, term: 1, confState: { ...raft.EMPTY_CONF, voters, learners }, data: null } : null
  const options = {
    ...TIMING,
    preVote: isEnabled(command, 'prevote'),
    checkQuorum: isEnabled(command, 'checkquorum'),
    stepDownOnRemoval: isEnabled(command, 'step-down-on-removal'),
    disableConfChangeValidation: isEnabled(command, 'disable-conf-change-validation'),
    maxSizePerMsg: Infinity,
    maxInflightMsgs: numberOf(command, 'inflight', Infinity),
    maxCommittedSizePerReady: numberOf(command, 'max-committed-size-per-ready', Infinity),
    readOnly: (valuesOf(command, 'read-only')[0] ?? 'safe') as raft.RaftLimits['readOnly'],
  }
  for (let i = 0; i < count; i++) cluster.add(options, snapshot)
}

function propose(cluster: Cluster, command: Command): boolean {
  const [id, payload] = positionalsOf(command)
  const node = cluster.node(Number(id))
  if (command.name === 'propose') return raft.propose(node, [payload])
  const changes = parseChanges(command.input)
  const [mode = 'auto'] = valuesOf(command, 'transition')
  const transition = (mode === 'auto' ? mode : `joint-${mode}`) as raft.ConfChangeV2['transition']
  return raft.proposeConfChange(node, isEnabled(command, 'v1') ? changes[0] : { transition, changes })
}

/** `deliver-msgs 1 drop=2` delivers the messages addressed to node 1 and drops those addressed to node 2. */
function deliverMessages(cluster: Cluster, command: Command): string[] {
  const [type] = valuesOf(command, 'type')
  const lines = command.args.flatMap(({ key, values }) => {
    if (key === 'drop') return values.flatMap(id => cluster.drop(Number(id), type))
    return values.length === 0 ? cluster.deliver(Number(key), type) : []
  })
  return lines.length > 0 ? lines : ['no messages']
}

function formatState(node: raft.RaftNode): string {
  const { id, role, term, lead } = status(node)
  return `${id}: State${constantName(raft.Role, role)} (${isVoter(node, id) ? 'Voter' : 'Non-Voter'}) Term:${term} Lead:${lead}`
}
