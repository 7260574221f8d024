/** In-memory BroadcastChannels. Messages are cloned and queued in order until the test delivers them. */
export interface BroadcastBus {
  /** Opens a channel, which receives the messages of others with the same name. */
  readonly channel: (name: string) => BroadcastChannel
  /** Every message posted so far, in order. */
  readonly posted: readonly unknown[]
  /** Delivers up to `limit` queued messages, including the replies that they trigger. */
  readonly deliver: (limit?: number) => void
}

interface Endpoint {
  readonly name: string
  readonly listeners: Set<(event: MessageEvent) => void>
  isClosed: boolean
}

export function createBroadcastBus(): BroadcastBus {
  const endpoints: Endpoint[] = []
  const posted: unknown[] = []
  const queue: (() => void)[] = []

  function channel(name: string): BroadcastChannel {
    const endpoint: Endpoint = { name, listeners: new Set(), isClosed: false }
    endpoints.push(endpoint)
    return {
      name,
      postMessage(data: unknown) {
        if (endpoint.isClosed) throw new Error(`the channel ${name} is closed`)
        const copy = structuredClone(data)
        posted.push(copy)
        for (const other of endpoints.filter(e => e !== endpoint && e.name === name && !e.isClosed)) {
          queue.push(() => {
            if (!other.isClosed)
              for (const listener of other.listeners) listener({ data: structuredClone(copy) } as MessageEvent)
          })
        }
      },
      addEventListener: (_type: string, listener: (event: MessageEvent) => void) =>
        void endpoint.listeners.add(listener),
      close: () => {
        endpoint.isClosed = true
      },
    } as unknown as BroadcastChannel
  }

  return {
    channel,
    posted,
    deliver(limit = Infinity) {
      for (let n = 0; n < limit && queue.length > 0; n++) queue.shift()!()
    },
  }
}
