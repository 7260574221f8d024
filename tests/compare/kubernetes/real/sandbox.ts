/** A scratch folder, a block of loopback ports and the processes that use them. */
import { spawn, type ChildProcess } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { findPrograms, versionOf } from '../../programs.ts'

export const LOOPBACK = '127.0.0.1'

/** Below the ephemeral range, so that the system does not hand out the port of a stopped process. */
const PORTS = { first: 27_000, last: 32_000, perSandbox: 16 }
const REMOVE_OPTIONS = { recursive: true, force: true, maxRetries: 5 }

const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubectl'] as const
const ADVICE =
  'Install etcd, kubernetes-server and kubernetes-client (conda-forge has them), then add their folder to PATH or set KUBE_BIN to it.'

export const programPath = (name: string) => findPrograms([name], process.env.KUBE_BIN, ADVICE)[name]

export function readVersions(): { kubernetes: string; etcd: string } {
  const paths = findPrograms(PROGRAMS, process.env.KUBE_BIN, ADVICE)
  return { kubernetes: versionOf(paths['kube-apiserver'], '--version'), etcd: versionOf(paths.etcd, '--version') }
}

export class Sandbox {
  readonly folder = mkdtempSync(join(tmpdir(), 'kubernetes-check-'))
  /** The first usable port of the block. */
  readonly port: number
  private readonly portLock: Server
  private readonly processes = new Map<string, ChildProcess>()
  private isClosed = false

  private constructor(portLock: Server, port: number) {
    this.portLock = portLock
    this.port = port
    // Every sandbox kills its processes before any removes its folder, which a second signal could interrupt.
    process.prependOnceListener('exit', this.killAll).once('exit', this.removeOnExit)
  }

  /** Keeps listening on the block's lowest port, which reserves the block against other runs of this check. */
  static async open(): Promise<Sandbox> {
    for (let port = PORTS.first; port < PORTS.last; port += PORTS.perSandbox) {
      const lock = await listen(port)
      if (!lock) continue
      const probes = await Promise.all(Array.from({ length: PORTS.perSandbox - 1 }, (_, i) => listen(port + 1 + i)))
      for (const probe of probes) probe?.close()
      if (!probes.includes(null)) return new Sandbox(lock, port + 1)
      lock.close()
    }
    throw new Error(`No free block of loopback ports between ${PORTS.first} and ${PORTS.last}.`)
  }

  path(name: string): string {
    return join(this.folder, name)
  }

  /** `onExit` is called when the process ends by itself, not after `kill`. */
  start(id: string, program: string, args: readonly string[], onExit: (code: number | null) => void): void {
    if (this.isClosed || this.isRunning(id)) return
    const log = openSync(this.path(`${id}.log`), 'w')
    // The user's KUBECONFIG, ~/.kube, ETCD_* and proxy settings must not reach the process.
    const env = { PATH: process.env.PATH, HOME: this.folder, GOMAXPROCS: '1' }
    const child = spawn(programPath(program), args, { cwd: this.folder, env, stdio: ['ignore', log, log] })
    closeSync(log)
    this.processes.set(id, child)
    child.once('exit', code => {
      if (this.processes.get(id) !== child) return
      this.processes.delete(id)
      onExit(code)
    })
  }

  isRunning(id: string): boolean {
    return this.processes.has(id)
  }

  output(id: string): string {
    return readFileSync(this.path(`${id}.log`), 'utf8')
  }

  async whilePaused(id: string, task: () => Promise<void>): Promise<void> {
    this.processes.get(id)?.kill('SIGSTOP')
    await task().finally(() => this.processes.get(id)?.kill('SIGCONT'))
  }

  kill(id: string): void {
    this.processes.get(id)?.kill('SIGKILL')
    this.processes.delete(id)
  }

  /** Removes the folder asynchronously, because blocking would delay the other runs of this process. */
  async close(): Promise<void> {
    this.killAll()
    await rm(this.folder, REMOVE_OPTIONS)
    this.portLock.close()
    process.off('exit', this.killAll).off('exit', this.removeOnExit)
  }

  private readonly removeOnExit = (): void => {
    rmSync(this.folder, REMOVE_OPTIONS)
  }

  private readonly killAll = (): void => {
    this.isClosed = true
    for (const id of this.processes.keys()) this.kill(id)
  }
}

/** Null if the port is taken. */
export function listen(port: number): Promise<Server | null> {
  const server = createServer()
  return new Promise(done => server.once('error', () => done(null)).listen(port, LOOPBACK, () => done(server)))
}
