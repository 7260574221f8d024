/** Raft nodes whose messages and Ready batches are handled only on request. Methods return the lines to print. */
import * as raft from '../../../sim/raft/index.ts'
import { formatEntry, formatMessage, formatReady, indent, constantName } from './notation.ts'

const MAX_ROUNDS = 1_000

export class Cluster {
  readonly ids: number[] = []
  private readonly nodes: raft.RaftNode[] = []
  private inFlight: raft.Message[] = []

  add(options: Omit<raft.RaftOptions, 'id'>, snapshot: raft.Snapshot | null): void {
    const id = this.ids.length + 1
    const disk = { hardState: { term: 0, vote: raft.NONE, commit: 0 }, snapshot, entries: [] }
    this.nodes.push(raft.createNode({ ...options, id }, disk, [0]))
    this.ids.push(id)
  }

  /**
   * Returns a node after refilling `draws`, its queue of random numbers, with zeros. Test scripts that depend on an
   * election timeout set it themselves.
   */
  node(id: number): raft.RaftNode {
    const node = this.nodes[id - 1]
    if (!node) throw new Error(`no node ${id}`)
    while (node.draws.length < raft.DRAWS_AHEAD) node.draws.push(0)
    return node
  }

  send(message: raft.Message): string[] {
    this.inFlight.push(message)
    return formatMessage(message)
  }

  deliver(id: number, type?: string): string[] {
    return this.takeMessages(id, type).flatMap(message => {
      const error = raft.step(this.node(id), message)
      return [...formatMessage(message), ...(error ? [error] : [])]
    })
  }

  drop(id: number, type?: string): string[] {
    return this.takeMessages(id, type)
      .map(formatMessage)
      .flatMap(([first, ...rest]) => [`dropped: ${first}`, ...rest])
  }

  processReady(id: number): string[] {
    const node = this.node(id)
    const batch = raft.ready(node)
    for (const { type, data, index } of batch.committed) {
      if (type !== raft.EntryType.Normal) raft.applyConfChange(node, data as raft.ConfChange | null)
      // The scripts expect a lagging follower to be sent the latest applied state.
      raft.createSnapshot(node, index, null)
    }
    this.inFlight.push(...batch.messages)
    raft.advance(node, batch)
    return formatReady(batch)
  }

  processEachReady(ids: readonly number[]): string[] {
    return ids.flatMap(id => [`> ${id} handling Ready`, ...indent(this.processReady(id))])
  }

  stabilize(ids: readonly number[]): string[] {
    const output: string[] = []
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const lines = this.processEachReady(ids.filter(id => raft.hasReady(this.node(id))))
      for (const id of ids) {
        const received = this.deliver(id)
        if (received.length > 0) lines.push(`> ${id} receiving messages`, ...indent(received))
      }
      if (lines.length === 0) return output
      output.push(...lines)
    }
    throw new Error(`the nodes are still busy after ${MAX_ROUNDS} rounds`)
  }

  formatPersistedLog(id: number): string[] {
    const { log } = this.node(id)
    const first = raft.firstIndex(log)
    const lines = raft.entriesBetween(log, first, log.lastSentToStorage).map(formatEntry)
    return lines.length > 0 ? lines : [`log is empty: first index=${first}, last index=${log.lastSentToStorage}`]
  }

  private takeMessages(id: number, type?: string): raft.Message[] {
    const taken = this.inFlight.filter(
      message => message.to === id && (!type || type === `Msg${constantName(raft.MsgType, message.type)}`),
    )
    this.inFlight = this.inFlight.filter(message => !taken.includes(message))
    return taken
  }
}
