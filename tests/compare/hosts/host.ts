/**
 * A machine made of network, mount, PID and host name namespaces. Its root is a scratch folder that lasts across power
 * cuts. Of the real machine it sees only the system's programs and the check's, read-only.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createWriteStream, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import process from 'node:process'
import { Namespaces, shellQuote } from './namespaces.ts'

/** Reserved for documentation (RFC 5737). */
const SUBNET = '192.0.2'
/** No host has this address. Programs look for a default route to choose their own address. */
const GATEWAY = `${SUBNET}.254`
const SYSTEM_FOLDERS = ['/usr', '/bin', '/sbin', '/lib', '/lib64', '/etc/alternatives'].filter(path => existsSync(path))
/** A check's own scripts go in `/opt/scripts`, and take precedence. */
export const ENVIRONMENT = ['PATH=/opt/scripts:/opt/bin:/usr/sbin:/usr/bin:/sbin:/bin', 'HOME=/root', 'LANG=C.UTF-8']
const RUN_LIMIT_SECONDS = 900

const macOf = (lastByte: number) => `02:00:00:00:00:${lastByte.toString(16).padStart(2, '0')}`

export interface NetworkOptions {
  /** The last byte of each host's address, by host name. */
  readonly hosts: Readonly<Record<string, number>>
  /** Paths of the programs to put on the hosts' `PATH`, by command name. */
  readonly programs: Readonly<Record<string, string>>
  /** More folders of the real machine, which hosts see read-only at the same path. */
  readonly folders?: readonly string[]
  readonly sharedPath: string
  /** The hosts that are QEMU guests, and the folder in which their disk was built. */
  readonly guests?: { readonly names: readonly string[]; readonly folder: string }
}

export interface HostContext {
  readonly options: NetworkOptions
  readonly folder: string
  readonly sharedFolder: string
  /** Runs `ip` in the bridge's namespace. */
  ip(command: string): void
}

export interface Service {
  readonly ended: Promise<unknown>
  readonly kill: (signal: NodeJS.Signals) => void
}

export class Host {
  readonly name: string
  readonly address: string
  protected readonly network: HostContext
  private namespaces: Namespaces | null = null
  private power = new AbortController()
  private readonly services = new Set<Service>()
  /** The host's port on the bridge. Each boot has its own, since the kernel removes the previous one late. */
  port = ''

  constructor(name: string, network: HostContext) {
    this.name = name
    this.network = network
    this.address = `${SUBNET}.${network.options.hosts[name]}`
  }

  createDisk(): void {
    for (const folder of ['root', 'tmp', 'run', 'proc', 'opt/bin']) mkdirSync(this.path(folder), { recursive: true })
    this.write('/etc/passwd', 'root:x:0:0::/root:/bin/bash\n')
    this.write('/etc/group', 'root:x:0:\n')
    this.write('/etc/hosts', `127.0.0.1 localhost\n${this.address} ${this.name}\n`)
    for (const [command, path] of Object.entries(this.network.options.programs))
      symlinkSync(join('/opt/prefixes', command, relative(prefixOf(path), path)), this.path(`/opt/bin/${command}`))
  }

  get isOn(): boolean {
    return this.namespaces !== null
  }

  get powerSignal(): AbortSignal {
    return this.power.signal
  }

  path(file: string): string {
    return join(this.network.folder, this.name, file)
  }

  read(file: string): string {
    return readFileSync(this.path(file), 'utf8')
  }

  write(file: string, content: string, mode = 0o600): void {
    mkdirSync(dirname(this.path(file)), { recursive: true })
    writeFileSync(this.path(file), content, { mode })
  }

  async powerOn({ isConnected = true } = {}): Promise<void> {
    const flags = ['--net', '--mount', '--uts', '--pid', '--fork', '--kill-child']
    this.namespaces = await Namespaces.create(flags, this.namespaceScript())
    this.power = new AbortController()
    this.port = `port${this.namespaces.pid}`
    this.network.ip(`link add ${this.port} up type veth peer name eth0 netns ${this.namespaces.pid}`)
    this.setLink(isConnected)
    const { hosts } = this.network.options
    // With permanent ARP entries a lost host is silent, as behind a router, instead of "unreachable".
    const neighbours = Object.values(hosts).map(
      byte => `ip neigh replace ${SUBNET}.${byte} lladdr ${macOf(byte)} dev eth0`,
    )
    await this.boot(`hostname ${this.name}; ip link set lo up; ip link set eth0 address ${macOf(hosts[this.name])} up
      ip address add ${this.address}/24 dev eth0; ip route add default via ${GATEWAY}; ${neighbours.join('; ')}`)
  }

  /** The link goes first, so that no TCP reset leaves the host. */
  powerOff(): void {
    if (!this.namespaces) return
    this.setLink(false)
    this.power.abort()
    this.namespaces.destroy()
    this.namespaces = null
  }

  /** Without its link, the host's packets are dropped in both directions. */
  setLink(isConnected: boolean): void {
    this.network.ip(`link set ${this.port} ${isConnected ? 'master bridge0' : 'nomaster'}`)
  }

  /** The command that makes this host drop what it sends to `peer`, or stop doing so. A boot undoes it. */
  routeCommand(peer: Host, isCut: boolean): string {
    return `ip neigh replace ${peer.address} lladdr ${macOf(isCut ? 0 : this.network.options.hosts[peer.name])} dev eth0`
  }

  /** The command line that runs `command` on this host, without the user's environment. */
  commandLine(command: readonly string[]): string[] {
    return [...this.enterCommand(), 'chroot', this.path('/'), 'env', '-i', '-C', '/root', ...ENVIRONMENT, ...command]
  }

  /**
   * Runs a bash script and returns its standard output.
   *
   * @throws Error with all its output when a command fails or the script times out
   */
  async run(script: string, input = ''): Promise<string> {
    const child = this.spawn(['timeout', `${RUN_LIMIT_SECONDS}`, 'bash', '-euo', 'pipefail', '-c', script])
    let [stdout, stderr] = ['', '']
    child.stdout.setEncoding('utf8').on('data', chunk => (stdout += chunk))
    child.stderr.setEncoding('utf8').on('data', chunk => (stderr += chunk))
    // A script need not read its input.
    child.stdin.on('error', () => {}).end(input)
    const [code] = await once(child, 'close')
    if (code === 0) return stdout.trim()
    throw new Error(`On ${this.name}, exit code ${code}:\n${script.slice(-500)}\n${(stdout + stderr).slice(-3_000)}`)
  }

  start(command: readonly string[], logFile: string): Service {
    mkdirSync(dirname(this.path(logFile)), { recursive: true })
    const child = this.spawn(command)
    // The folder is removed when the network closes.
    const log = createWriteStream(this.path(logFile), { flags: 'a' }).on('error', () => {})
    for (const output of [child.stdout, child.stderr]) output.pipe(log, { end: false })
    const kill = (signal: NodeJS.Signals) => {
      try {
        process.kill(-child.pid!, signal)
      } catch {
        // The program has already ended.
      }
    }
    const service = { ended: once(child, 'close').then(() => log.end()), kill }
    this.services.add(service)
    void service.ended.then(() => this.services.delete(service))
    return service
  }

  /** Undoes a SIGSTOP. A SIGCONT sent from the host would miss `nsenter`, which stops with its child. */
  resumeServices(): void {
    for (const service of this.services) service.kill('SIGCONT')
  }

  /** `nsenter` forwards no signal, so each command gets a process group. */
  spawn(command: readonly string[]) {
    const [program, ...args] = this.commandLine(command)
    return spawn(program, args, { detached: true })
  }

  protected enterCommand(): string[] {
    if (!this.namespaces) throw new Error(`${this.name} is off.`)
    const { pid } = this.namespaces
    return ['nsenter', `--target=${pid}`, '--net', '--mount', '--uts', `--pid=/proc/${pid}/ns/pid_for_children`]
  }

  /** @param setup the script that gives the host its name and address */
  protected async boot(setup: string): Promise<void> {
    await this.run(setup)
  }

  protected namespaceScript(): string {
    const { options, sharedFolder } = this.network
    const bind = (source: string, target: string, mode: string) =>
      `mkdir -p .${target}; mount --bind -o ${mode} ${shellQuote(source)} .${target}`
    return [
      `cd ${shellQuote(this.path('/'))}; mkdir -p dev; ln -sfn /proc/self/fd dev/fd; mount -t proc proc proc`,
      'for device in null zero random urandom tty; do touch dev/$device; mount --bind /dev/$device dev/$device; done',
      'mkdir -p dev/pts; mount -t devpts -o newinstance devpts dev/pts; ln -sfn pts/ptmx dev/ptmx',
      ...[...SYSTEM_FOLDERS, ...(options.folders ?? [])].map(folder => bind(folder, folder, 'ro')),
      ...Object.entries(options.programs).map(([name, path]) => bind(prefixOf(path), `/opt/prefixes/${name}`, 'ro')),
      bind(sharedFolder, options.sharedPath, 'rw'),
    ].join('\n')
  }
}

/** The folder above a program's `bin`, which also holds its libraries. */
const prefixOf = (programPath: string) => dirname(dirname(programPath))
