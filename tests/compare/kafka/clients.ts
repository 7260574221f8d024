/** Drives `Clients.java` on one host. */
import { spawn } from 'node:child_process'
import { createWriteStream } from 'node:fs'
import { createInterface } from 'node:readline'
import type { Host } from '../hosts/host.ts'
import type { Distribution } from './distribution.ts'

export interface ClientEvent {
  /** Unix time, ms. */
  readonly at: number
  readonly type: string
  /** A record's id. */
  readonly value: number
  /** A record's result, or its consumer. */
  readonly detail: string
}

/** Resolves when the command has run. Undefined values are left out. */
export type ClientCommand = (verb: string, topic: string, values: Record<string, unknown>) => Promise<void>

export function startClients(host: Host, kafka: Distribution, events: ClientEvent[]): ClientCommand {
  const [program, ...args] = host.commandLine([...kafka.java, 'Clients'])
  const child = spawn(program, args, { detached: true })
  // The host's folder is removed, and the JVM killed, when the network closes.
  child.stderr.pipe(createWriteStream(host.path('/clients.log')).on('error', () => {}))
  child.stdin.on('error', () => {})
  const pending: { resolve: () => void; reject: (error: Error) => void }[] = []
  child.on('close', () => pending.splice(0).forEach(({ reject }) => reject(new Error('The clients have exited.'))))
  createInterface(child.stdout).on('line', line => {
    const [type, value, detail] = line.split(' ')
    if (type === 'failed') pending[0].reject(new Error(line))
    else if (type === 'done') pending.shift()!.resolve()
    else events.push({ at: Date.now(), type, value: Number(value), detail })
  })
  return (verb, topic, values) =>
    new Promise((resolve, reject) => {
      pending.push({ resolve, reject })
      const pairs = Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}`))
      child.stdin.write(`${[verb, topic, ...pairs].join(' ')}\n`)
    })
}
