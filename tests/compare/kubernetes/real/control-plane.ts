/**
 * Real control-plane processes. Each control-plane machine has an etcd member, a controller-manager and a scheduler.
 * One API server stands for all of them and their load balancer: it runs while any of the machines does.
 */
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { renameSync, writeFileSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { waitFor } from '../../wait.ts'
import { Api } from './api.ts'
import { LOOPBACK, type Sandbox } from './sandbox.ts'

const ELECTED_PROGRAMS = ['kube-controller-manager', 'kube-scheduler'] as const
type ElectedProgram = (typeof ELECTED_PROGRAMS)[number]

/** The controllers that decide what becomes of pods. The others would only use CPU. */
const CONTROLLERS =
  'deployment,replicaset,statefulset,daemonset,nodelifecycle,taint-eviction-controller,podgc,endpointslice,persistentvolume-binder,attachdetach'
/** The kubelet's first back-off before it restarts a static pod. */
const RESTART_DELAY_MS = 10_000

export interface ControlPlaneOptions {
  readonly machines: readonly string[]
  readonly flags: Partial<Record<ElectedProgram | 'kube-apiserver', readonly string[]>>
  readonly onExit: (program: string, machine: string, output: string) => void
}

export class ControlPlane {
  readonly api: Api
  private readonly sandbox: Sandbox
  private readonly options: ControlPlaneOptions
  private readonly runningMachines = new Set<string>()

  constructor(sandbox: Sandbox, options: ControlPlaneOptions) {
    this.sandbox = sandbox
    this.options = options
    this.api = writeCredentials(sandbox)
  }

  hasQuorum(): boolean {
    const { machines } = this.options
    return machines.filter(machine => this.sandbox.isRunning(`etcd-${machine}`)).length > machines.length / 2
  }

  /** Starts every machine. The first one takes the leader leases, as in the simulator. */
  async bootstrap(): Promise<void> {
    const [first, ...others] = this.options.machines
    for (const machine of others) this.startEtcd(machine)
    await this.start([first])
    await this.waitForLog([first], /successfully acquired lease/i)
    await this.start(others)
  }

  async start(machines: readonly string[]): Promise<void> {
    for (const machine of machines) {
      this.runningMachines.add(machine)
      this.startEtcd(machine)
    }
    this.startApiServer()
    if (this.hasQuorum()) await waitFor('the API server', () => this.api.send('GET', '/readyz'))
    for (const machine of machines) for (const program of ELECTED_PROGRAMS) this.startElected(program, machine)
    await this.waitForLog(machines, /attempting to acquire leader lease/i)
  }

  stop(machine: string): void {
    this.runningMachines.delete(machine)
    for (const program of ['etcd', ...ELECTED_PROGRAMS]) this.sandbox.kill(`${program}-${machine}`)
    if (this.runningMachines.size === 0) this.sandbox.kill('kube-apiserver')
  }

  /** Takes a crash-consistent copy of etcd's data, as a hypervisor does. */
  async copyDisk(machine: string): Promise<void> {
    const disk = this.sandbox.path(machine)
    const filter = (file: string) => !file.endsWith('.tmp')
    await this.sandbox.whilePaused(`etcd-${machine}`, () => cp(disk, `${disk}.copy`, { recursive: true, filter }))
  }

  restoreDisk(machine: string): void {
    const disk = this.sandbox.path(machine)
    renameSync(disk, `${disk}.${randomUUID()}`)
    renameSync(`${disk}.copy`, disk)
  }

  async moveEtcdLeader(target: string): Promise<void> {
    const callMaintenance = (machine: string, method: string, body = {}) =>
      fetch(`${this.etcdUrl(machine, 'client')}/v3/maintenance/${method}`, {
        method: 'POST',
        body: JSON.stringify(body),
      })
    await waitFor(`${target} to lead etcd`, async () => {
      const status = (await (await callMaintenance(target, 'status')).json()) as {
        leader: string
        header: { member_id: string }
      }
      const targetID = status.header.member_id
      if (status.leader === targetID) return true
      // Only the leader accepts the request.
      for (const machine of this.runningMachines) await callMaintenance(machine, 'transfer-leadership', { targetID })
      return false
    })
  }

  kubectl(args: readonly string[]): Promise<{ ok: boolean; output: string }> {
    const id = `kubectl-${randomUUID()}`
    return new Promise(resolve =>
      this.sandbox.start(id, 'kubectl', ['--kubeconfig=kubeconfig', ...args], code =>
        resolve({ ok: code === 0, output: this.sandbox.output(id) }),
      ),
    )
  }

  private waitForLog(machines: readonly string[], pattern: RegExp): Promise<void> {
    const ids = machines.flatMap(machine => ELECTED_PROGRAMS.map(program => `${program}-${machine}`))
    return waitFor(`${ids.join(', ')} to log ${pattern}`, () => ids.every(id => pattern.test(this.sandbox.output(id))))
  }

  private etcdUrl(machine: string, purpose: 'client' | 'peer'): string {
    return `http://${LOOPBACK}:${this.sandbox.port + 2 * this.options.machines.indexOf(machine) + (purpose === 'client' ? 1 : 2)}`
  }

  private startEtcd(machine: string): void {
    const id = `etcd-${machine}`
    const args = [
      `--name=${machine}`,
      `--data-dir=${machine}`,
      `--listen-client-urls=${this.etcdUrl(machine, 'client')}`,
      `--advertise-client-urls=${this.etcdUrl(machine, 'client')}`,
      `--listen-peer-urls=${this.etcdUrl(machine, 'peer')}`,
      `--initial-advertise-peer-urls=${this.etcdUrl(machine, 'peer')}`,
      `--initial-cluster=${this.options.machines.map(name => `${name}=${this.etcdUrl(name, 'peer')}`).join(',')}`,
      '--pre-vote',
      '--unsafe-no-fsync',
    ]
    this.sandbox.start(id, 'etcd', args, () => this.options.onExit('etcd', machine, this.sandbox.output(id)))
  }

  private startApiServer(): void {
    const program = 'kube-apiserver'
    const args = [
      `--etcd-servers=${this.options.machines.map(machine => this.etcdUrl(machine, 'client')).join(',')}`,
      `--bind-address=${LOOPBACK}`,
      `--advertise-address=${LOOPBACK}`,
      `--secure-port=${this.sandbox.port}`,
      '--endpoint-reconciler-type=none',
      '--cert-dir=.',
      '--token-auth-file=tokens.csv',
      '--anonymous-auth=false',
      `--service-account-issuer=https://${LOOPBACK}`,
      '--service-account-key-file=service-account.key',
      '--service-account-signing-key-file=service-account.key',
      '--service-cluster-ip-range=198.51.100.0/24',
      '--disable-admission-plugins=ServiceAccount',
      '--enable-priority-and-fairness=false',
      ...(this.options.flags[program] ?? []),
    ]
    this.sandbox.start(program, program, args, () => this.options.onExit(program, '', this.sandbox.output(program)))
  }

  private startElected(program: ElectedProgram, machine: string): void {
    if (!this.runningMachines.has(machine)) return
    const id = `${program}-${machine}`
    const args = ['--kubeconfig=kubeconfig', '--secure-port=0', ...(this.options.flags[program] ?? [])]
    // The default plugin folder is under /usr, and the controller-manager creates it.
    if (program === 'kube-controller-manager')
      args.push(`--controllers=${CONTROLLERS}`, '--flex-volume-plugin-dir=plugins')
    this.sandbox.start(id, program, args, () => {
      this.options.onExit(program, machine, this.sandbox.output(id))
      setTimeout(() => this.startElected(program, machine), RESTART_DELAY_MS).unref()
    })
  }
}

function writeCredentials(sandbox: Sandbox): Api {
  const token = randomUUID()
  const certificateFile = sandbox.path('apiserver.crt')
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const cluster = { 'server': `https://${LOOPBACK}:${sandbox.port}`, 'certificate-authority': certificateFile }
  const kubeconfig = {
    'apiVersion': 'v1',
    'kind': 'Config',
    'clusters': [{ name: 'check', cluster }],
    'users': [{ name: 'check', user: { token } }],
    'contexts': [{ name: 'check', context: { cluster: 'check', user: 'check' } }],
    'current-context': 'check',
  }
  writeFileSync(sandbox.path('service-account.key'), privateKey.export({ type: 'sec1', format: 'pem' }))
  writeFileSync(sandbox.path('tokens.csv'), `${token},check,check,system:masters\n`)
  writeFileSync(sandbox.path('kubeconfig'), JSON.stringify(kubeconfig))
  return new Api({ port: sandbox.port, token, certificateFile })
}
