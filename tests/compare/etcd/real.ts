/** Runs a session on real etcd processes, on loopback and in a temporary folder. */
import { spawn, type ChildProcess } from 'node:child_process'
import { existsSync, mkdtempSync, openSync, readFileSync, rmSync, closeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { splitWords } from '../../../sim/worlds/etcd/operator/words.ts'
import { listen } from '../kubernetes/real/sandbox.ts'
import { isEndless, WARM_UP_SECONDS, WATCH_SECONDS, type ClusterDriver } from './play.ts'
import type { ClusterSetup } from './transcript.ts'

/** Starts below the ephemeral port range; no port is used twice. */
let nextPort = 21_000

/** A command is interrupted after this many seconds, as in the simulator's console. */
const COMMAND_TIMEOUT_SECONDS = 60

/** A name, an IPv4 or an IPv6 address, and a port. */
const ADDRESS = /(?<![\w.-])(?:[a-z][\w.-]*|\d+(?:\.\d+){3}|\[[\da-f:]+\]):\d{2,5}\b/g
const ADVERTISED_URLS = /--initial-advertise-peer-urls[= ](\S+)/

interface Machine {
  readonly name: string
  /** Default start flags, as in a systemd unit; the command line can override them. */
  initialCluster: string
  initialState: 'new' | 'existing'
  /** What it advertised in its last restore or start, and then listens on. */
  advertisedUrls?: string
  process: ChildProcess | null
  stoppedOnPurpose: boolean
}

export class RealCluster implements ClusterDriver {
  private readonly folder = mkdtempSync(join(tmpdir(), 'etcd-check-'))
  private readonly machines: Machine[] = []
  /** Loopback port for each host:port used in the session. */
  private readonly ports = new Map<string, number>()
  private readonly exits: string[] = []
  private startCount = 0
  private readonly cleanUp = () => {
    this.killAll()
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 })
  }

  private readonly binary: string
  private readonly setup: ClusterSetup

  private constructor(binary: string, setup: ClusterSetup) {
    this.binary = binary
    this.setup = setup
    process.once('exit', this.cleanUp)
  }

  static async open(binary: string, setup: ClusterSetup): Promise<RealCluster> {
    const real = new RealCluster(binary, setup)
    const names = Array.from({ length: setup.machines }, (_, i) => `m${i + 1}`)
    for (const name of names) for (const port of [2379, 2380]) await real.assignPort(`${name}:${port}`)
    const initialMembers = names.slice(0, setup.members)
    for (const name of names) {
      const initialCluster = real.initialClusterOf(
        initialMembers.includes(name) ? initialMembers : [...initialMembers, name],
      )
      real.machines.push({ name, initialCluster, initialState: 'new', process: null, stoppedOnPurpose: false })
    }
    for (const machine of real.machines.slice(0, setup.members)) real.start(machine, [])
    await real.wait(WARM_UP_SECONDS)
    return real
  }

  private initialClusterOf(names: readonly string[]): string {
    return names.map(name => `${name}=http://${this.loopbackOf(`${name}:2380`)}`).join(',')
  }

  private loopbackOf(address: string): string {
    return `127.0.0.1:${this.ports.get(address) ?? 1}`
  }

  private async assignPort(address: string): Promise<number> {
    const assigned = this.ports.get(address)
    if (assigned !== undefined) return assigned
    const port = nextPort++
    const server = await listen(port)
    if (!server) return this.assignPort(address)
    await new Promise(done => server.close(done))
    this.ports.set(address, port)
    return port
  }

  /** Rewrites host:port addresses to loopback, so that no host name is ever resolved. */
  private async toLoopback(line: string): Promise<string> {
    for (const [address] of line.matchAll(ADDRESS)) await this.assignPort(address)
    return line.replace(ADDRESS, address => this.loopbackOf(address))
  }

  private restoreAddresses(text: string): string {
    const names = new Map([...this.ports].map(([address, port]) => [String(port), address]))
    return text.replace(/127\.0\.0\.1:(\d+)/g, (all, port: string) => names.get(port) ?? all)
  }

  /**
   * Runs a line of the session: `sleep N`, an action as JSON, `etcd …`, or an etcdctl or etcdutl command. Only the last
   * kind has an output.
   */
  async type(typed: string): Promise<readonly string[]> {
    const sleepMatch = /^sleep (\d+(?:\.\d+)?)$/.exec(typed)
    if (sleepMatch) {
      await this.wait(Number(sleepMatch[1]))
      return []
    }
    if (typed.startsWith('{')) await this.act(JSON.parse(typed) as { type: string; member: string })
    const [tool, ...args] = typed.startsWith('{') ? [''] : splitWords(await this.toLoopback(typed))
    if (tool === 'etcd') this.start(this.machineNamed(/--name[= ](\w+)/.exec(typed)?.[1] ?? ''), args)
    if (tool !== 'etcdctl' && tool !== 'etcdutl') return []
    const output = await this.run(tool, args, isEndless(typed))
    if (args.includes('restore') && !output.at(-1)?.startsWith('[exit ')) this.rememberRestore(args.join(' '))
    return output
  }

  private rememberRestore(line: string): void {
    const machine = this.machines.find(({ name }) => name === /--name[= ](\w+)/.exec(line)?.[1])
    if (machine) machine.advertisedUrls = ADVERTISED_URLS.exec(line)?.[1]
  }

  private machineNamed(name: string): Machine {
    const found = this.machines.find(m => m.name === name)
    if (!found) throw new Error(`No machine is called « ${name} » in this session.`)
    return found
  }

  private async act({ type, member }: { type: string; member: string }): Promise<void> {
    const machine = this.machineNamed(member)
    const signals: Readonly<Record<string, NodeJS.Signals>> = {
      crash: 'SIGKILL',
      terminate: 'SIGTERM',
      pause: 'SIGSTOP',
      resume: 'SIGCONT',
    }
    if (type in signals) {
      machine.stoppedOnPurpose = type === 'crash' || type === 'terminate'
      const { process: running } = machine
      running?.kill(signals[type])
      if (machine.stoppedOnPurpose && running && running.exitCode === null)
        await new Promise(done => running.once('exit', done))
    } else if (type === 'restart' || type === 'start') {
      this.start(machine, [])
    } else if (type === 'wipe-disk') {
      rmSync(this.dataDir(machine), { recursive: true, force: true })
    } else {
      throw new Error(`« ${type} » cannot be done to a real etcd here.`)
    }
  }

  private dataDir({ name }: Machine): string {
    return join(this.folder, `${name}.etcd`)
  }

  private start(machine: Machine, extraArgs: readonly string[]): void {
    const { name, initialCluster, initialState } = machine
    const { quota } = this.setup
    const [client, defaultPeer] = [2379, 2380].map(port => `http://${this.loopbackOf(`${name}:${port}`)}`)
    machine.advertisedUrls = ADVERTISED_URLS.exec(extraArgs.join(' '))?.[1] ?? machine.advertisedUrls
    const peer = machine.advertisedUrls ?? defaultPeer
    const defaults: Readonly<Record<string, string>> = {
      'name': name,
      'data-dir': this.dataDir(machine),
      'logger': 'zap',
      'log-outputs': 'stderr',
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': initialCluster,
      'initial-cluster-state': initialState,
      ...(peer.includes('https:') && { 'peer-auto-tls': 'true' }),
      ...(quota > 0 && { 'quota-backend-bytes': String(quota) }),
    }
    const isOverridden = (flag: string) => extraArgs.some(word => word.replace(/^--?/, '').split('=')[0] === flag)
    const flags = Object.entries(defaults).flatMap(([flag, value]) =>
      isOverridden(flag) ? [] : [`--${flag}=${value}`],
    )
    const logPath = join(this.folder, `${name}-${++this.startCount}.log`)
    const log = openSync(logPath, 'w')
    const child = spawn(this.binary, [...flags, ...extraArgs], {
      cwd: this.folder,
      stdio: ['ignore', log, log],
      env: { PATH: process.env.PATH },
    })
    closeSync(log)
    machine.process = child
    machine.stoppedOnPurpose = false
    child.once('exit', () => {
      if (!machine.stoppedOnPurpose) this.exits.push(`${name}: ${this.exitReason(logPath)}`)
      if (machine.process === child) machine.process = null
    })
  }

  private exitReason(log: string): string {
    const lines = readFileSync(log, 'utf8').split('\n')
    // Check removal first: since 3.5, a member that learns of it at startup logs a fatal "server is stopping".
    if (lines.some(line => line.includes('permanently removed')))
      return 'the member has been permanently removed from the cluster'
    for (const line of lines.toReversed()) {
      if (!line.startsWith('{')) continue
      const { level, msg, error } = JSON.parse(line) as { level: string; msg: string; error?: string }
      if (level === 'fatal' || level === 'panic') return this.restoreAddresses(error ?? msg)
    }
    return this.restoreAddresses(lines.find(line => line !== '' && !line.startsWith('{')) ?? 'ended')
  }

  /** Returns the tool's output without its log lines, followed by `[exit N]` if it failed. */
  private async run(tool: string, args: readonly string[], runsForever: boolean): Promise<string[]> {
    const endpoints = this.machines
      .slice(0, this.setup.members)
      .map(({ name }) => this.loopbackOf(`${name}:2379`))
      .join(',')
    // Sessions give a transaction as arguments, but etcdctl reads it from standard input.
    const txnArgsStart = args.indexOf('txn') + 1
    const [stdin, toolArgs] =
      txnArgsStart > 0 ? [txnStdin(args.slice(txnArgsStart)), args.slice(0, txnArgsStart)] : ['', args]
    const env = {
      PATH: process.env.PATH,
      ETCDCTL_API: '3',
      ...(tool === 'etcdctl' && !args.some(arg => arg.startsWith('--endpoints')) && { ETCDCTL_ENDPOINTS: endpoints }),
    }
    const siblingBinary = join(dirname(this.binary), tool)
    const command = spawn(existsSync(siblingBinary) ? siblingBinary : tool, toolArgs, {
      cwd: this.folder,
      env,
      stdio: ['pipe', 'pipe', 'pipe'],
    })
    const texts = { out: '', err: '' }
    command.stdout.on('data', (part: Buffer) => (texts.out += part))
    command.stderr.on('data', (part: Buffer) => (texts.err += part))
    // Ignore EPIPE from a command that exits without reading.
    command.stdin.on('error', () => {}).end(stdin)
    const timeout = setTimeout(
      () => command.kill('SIGINT'),
      (runsForever ? WATCH_SECONDS : COMMAND_TIMEOUT_SECONDS) * 1_000,
    )
    const exit = await new Promise<number>((done, fail) =>
      command.once('error', fail).once('close', (code, signal) => done(code ?? (signal === 'SIGINT' ? 130 : 1))),
    )
    clearTimeout(timeout)
    const lines = (text: string) => (text === '' ? [] : this.restoreAddresses(text).replace(/\n$/, '').split('\n'))
    const output = [
      ...lines(texts.out),
      ...lines(texts.err).filter(line => !line.startsWith('{"level"') && !/^\d{4}-\d\d-\d\d[ T]/.test(line)),
    ]
    this.rememberCluster(output)
    return exit === 0 ? output : [...output, `[exit ${exit}]`]
  }

  /** Uses the output of `member add` as the new member's default start flags. */
  private rememberCluster(output: readonly string[]): void {
    const cluster = output.map(line => /^ETCD_INITIAL_CLUSTER="(.*)"$/.exec(line)?.[1]).find(Boolean)
    const name = output
      .map(line => /^ETCD_INITIAL_ADVERTISE_PEER_URLS="http:\/\/([^:]+):2380"$/.exec(line)?.[1])
      .find(Boolean)
    const machine = this.machines.find(m => m.name === name)
    if (!cluster || !machine) return
    machine.initialCluster = cluster.replace(ADDRESS, address => this.loopbackOf(address))
    machine.initialState = 'existing'
  }

  takeExits(): readonly string[] {
    return this.exits.splice(0)
  }
  async wait(seconds: number): Promise<void> {
    await new Promise(done => setTimeout(done, seconds * 1_000))
  }

  private killAll(): void {
    for (const machine of this.machines) {
      machine.stoppedOnPurpose = true
      machine.process?.kill('SIGKILL')
    }
  }

  async stop(): Promise<void> {
    const running = this.machines.flatMap(({ process: child }) =>
      child ? [new Promise(done => child.once('exit', done))] : [],
    )
    this.killAll()
    await Promise.all(running)
    process.off('exit', this.cleanUp)
    rmSync(this.folder, { recursive: true, force: true })
  }
}

/** Converts the simulated console's `txn` arguments to etcdctl's standard input. */
function txnStdin(parts: readonly string[]): string {
  return `${parts.map(part => (part === 'then' || part === 'else' ? '' : part)).join('\n')}\n\n\n\n`
}
