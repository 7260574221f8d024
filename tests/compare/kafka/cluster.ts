/**
 * Real KRaft controllers and brokers, each on a host of its own, with the simulator's faults. Each site also has a host
 * for its clients, which outlives the site as it does in the simulator. Timers keep Kafka's defaults.
 */
import { randomInt } from 'node:crypto'
import { cpSync, existsSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaAction } from '../../../sim/worlds/kafka/actions.ts'
import type { KafkaDescription } from '../../../sim/worlds/kafka/description.ts'
import { InvalidRunError } from '../command.ts'
import type { Host, Service } from '../hosts/host.ts'
import { Network } from '../hosts/network.ts'
import { waitFor } from '../wait.ts'
import { startClients, type ClientCommand, type ClientEvent } from './clients.ts'
import { CLUSTER_ID, type Distribution } from './distribution.ts'

type Machine = KafkaDescription['brokers'][number]

const SERVER_LOG = '/server.log'
const QUORUM_STATE = '/data/__cluster_metadata-0/quorum-state'
const MAX_ELECTIONS = 20
const SMALL_SERVER =
  'num.network.threads=1\nnum.io.threads=2\nbackground.threads=2\nlog.cleaner.dedupe.buffer.size=2000000'
export const clientHostOf = (site: string) => `clients-${site}`

export class Cluster {
  readonly machines: readonly Machine[]
  readonly events: ClientEvent[] = []
  readonly destroyed = new Set<string>()
  /** When each server was last started, in Unix time, ms. */
  readonly startedAt = new Map<string, number>()
  readonly hosts: Network['hosts']
  readonly close: () => void
  private readonly description: KafkaDescription
  private readonly kafka: Distribution
  private readonly servers = new Map<string, Service>()
  private readonly clients = new Map<string, ClientCommand>()
  /** Keys are `from>to`, between two sites or two machines. */
  private readonly cuts = new Set<string>()
  private readonly bandwidths = new Map<string, number | undefined>()

  private constructor(description: KafkaDescription, kafka: Distribution, network: Network) {
    this.description = description
    this.kafka = kafka
    this.machines = [...description.controllers, ...description.brokers]
    this.hosts = network.hosts
    this.close = network.close
  }

  static async open(description: KafkaDescription, kafka: Distribution): Promise<Cluster> {
    const { controllers, brokers, sites } = description
    const names = [...[...controllers, ...brokers].map(({ name }) => name), ...sites.map(s => clientHostOf(s.name))]
    const hosts = Object.fromEntries(names.map((name, i) => [name, i + 1]))
    const network = await Network.open({ hosts, programs: {}, folders: kafka.folders, sharedPath: '/shared' })
    return new Cluster(description, kafka, network)
  }

  /**
   * @param brokerConfig the lines that end each broker's `server.properties`
   * @param activeControllers elected before the brokers start, so that no broker stays connected to an earlier one
   */
  async start(brokerConfig: (broker: Machine) => string, activeControllers: readonly string[] = []): Promise<void> {
    for (const host of Object.values(this.hosts)) await host.powerOn()
    await this.install(this.description.controllers, controller => this.config(controller, false))
    for (const name of activeControllers) await this.elect(name)
    await this.install(this.description.brokers, broker => `${this.config(broker, true)}\n${brokerConfig(broker)}`)
  }

  /** A machine's `node.id`. */
  idOf = (name: string) => this.machines.findIndex(machine => machine.name === name) + 1
  isRunning = (name: string) => this.servers.has(name)
  logOf = (name: string) => this.hosts[name].read(SERVER_LOG)

  /** `bootstrap.servers`: the running brokers of a cluster. */
  bootstrapOf = (cluster: string | undefined) => this.addressesOf(this.description.brokers, cluster, 9092)

  /** Runs a command of `Clients.java` from a site. */
  ask(site: string, ...[verb, topic, values]: Parameters<ClientCommand>): Promise<void> {
    if (!this.clients.has(site))
      this.clients.set(site, startClients(this.hosts[clientHostOf(site)], this.kafka, this.events))
    const { cluster } = this.description.topics.find(({ name }) => name === topic)!
    // As in the simulator, a setting goes straight to the controllers. A broker would first try the one it last knew.
    const bootstrap =
      verb === 'configure'
        ? { 'bootstrap.controllers': this.addressesOf(this.description.controllers, cluster, 9093) }
        : { 'bootstrap.servers': this.bootstrapOf(cluster) }
    return this.clients.get(site)!(verb, topic, { ...bootstrap, ...values })
  }

  /** The ids of the records in a broker's copy of a partition, in order. */
  recordsOn(broker: string, topic: string, partition = 0): number[] {
    const segment = this.hosts[broker].path(`/data/${topic}-${partition}/${'0'.repeat(20)}.log`)
    const text = existsSync(segment) ? readFileSync(segment, 'latin1') : ''
    return [...text.matchAll(/record-(\d+);/g)].map(([, id]) => Number(id))
  }

  async applyFault(action: KafkaAction): Promise<unknown> {
    switch (action.type) {
      case 'crash':
        return this.servers.get(action.machine)?.kill('SIGKILL')
      case 'restart':
        return this.startServer(action.machine)
      case 'lose-site':
      case 'burn-site':
        for (const name of this.namesOn(action.site)) {
          this.hosts[name].powerOff()
          if (action.type === 'burn-site') this.destroyed.add(name)
        }
        return
      case 'restore-site':
        for (const name of this.namesOn(action.site)) await this.startServer(name)
        return
      case 'isolate':
      case 'rejoin':
        for (const { name } of this.machines) this.setCut(action.machine, name, action.type === 'isolate')
        return this.applyLinks()
      case 'cut':
      case 'heal':
        this.setCut(action.from, action.to, action.type === 'cut', action.oneWay)
        return this.applyLinks()
      case 'throttle':
        for (const link of [`${action.from}>${action.to}`, `${action.to}>${action.from}`])
          this.bandwidths.set(link, action.bandwidth)
        return this.applyLinks()
      default:
        throw new Error(`The action "${action.type}" cannot be played on a real cluster.`)
    }
  }

  private namesOn = (site: string) => this.machines.filter(m => m.site === site).map(({ name }) => name)

  private addressesOf(machines: readonly Machine[], cluster: string | undefined, port: number): string {
    const running = machines.filter(machine => machine.cluster === cluster && this.isRunning(machine.name))
    return running.map(({ name }) => `${this.hosts[name].address}:${port}`).join()
  }

  private async install(machines: readonly Machine[], configOf: (machine: Machine) => string): Promise<void> {
    for (const machine of machines) {
      const host = this.hosts[machine.name]
      cpSync(this.kafka.formattedFolder, host.path('/data'), { recursive: true })
      host.write('/data/meta.properties', `version=1\ncluster.id=${CLUSTER_ID}\nnode.id=${this.idOf(machine.name)}`)
      host.write('/server.properties', configOf(machine))
      await this.startServer(machine.name)
    }
    const isReady = ({ name }: Machine) => this.logOf(name).includes('Kafka Server started')
    await waitFor('the servers to start', () => machines.every(isReady))
  }

  /** Kafka cannot be told which controller to elect, so any other winner is cut off until it has been replaced. */
  private async elect(name: string): Promise<void> {
    const voters = this.description.controllers.filter(c => c.cluster === this.machines[this.idOf(name) - 1].cluster)
    const leaderKnownTo = (voter: Machine) =>
      this.machines[JSON.parse(this.hosts[voter.name].read(QUORUM_STATE)).leaderId - 1]?.name
    for (let attempt = 0; attempt < MAX_ELECTIONS; attempt++) {
      let leader = ''
      await waitFor('the controllers to agree', () => {
        leader = leaderKnownTo(voters[0]) ?? ''
        return voters.every(voter => leaderKnownTo(voter) === leader)
      })
      if (leader === name) return
      // At a steady pace, two controllers can take turns for ever.
      await sleep(1_000 + randomInt(1_000))
      this.hosts[leader].setLink(false)
      await waitFor('another controller to win', () =>
        voters.some(voter => (leaderKnownTo(voter) ?? leader) !== leader),
      )
      this.hosts[leader].setLink(true)
    }
    throw new InvalidRunError(`${name} won none of ${MAX_ELECTIONS} elections.`)
  }

  private config({ name, cluster }: Machine, isBroker: boolean): string {
    const voters = this.description.controllers.filter(controller => controller.cluster === cluster)
    const { address } = this.hosts[name]
    return `process.roles=${isBroker ? 'broker' : 'controller'}
node.id=${this.idOf(name)}
controller.quorum.voters=${voters.map(voter => `${this.idOf(voter.name)}@${this.hosts[voter.name].address}:9093`)}
controller.listener.names=CONTROLLER
listeners=${isBroker ? `PLAINTEXT://${address}:9092` : `CONTROLLER://${address}:9093`}
log.dirs=/data
${SMALL_SERVER}`
  }

  private async startServer(name: string): Promise<void> {
    const host = this.hosts[name]
    if (!host.isOn) await host.powerOn().then(() => this.applyLinks())
    const server = host.start([...this.kafka.java, 'kafka.Kafka', '/server.properties'], SERVER_LOG)
    this.servers.set(name, server)
    this.startedAt.set(name, Date.now())
    void server.ended.then(() => this.servers.get(name) === server && this.servers.delete(name))
  }

  private setCut(from: string, to: string, isCut: boolean, isOneWay = false): void {
    for (const link of [`${from}>${to}`, ...(isOneWay ? [] : [`${to}>${from}`])])
      this.cuts[isCut ? 'add' : 'delete'](link)
  }

  /** As in the simulator, each pair of hosts has a throttled link's whole bandwidth. */
  private applyLinks(): Promise<unknown> {
    const hosts = Object.values(this.hosts)
    const siteOf = ({ name }: Host) => this.machines[this.idOf(name) - 1]?.site ?? name.slice(clientHostOf('').length)
    const commandsFor = (host: Host, peer: Host, index: number) => {
      const link = `${siteOf(host)}>${siteOf(peer)}`
      const route = host.routeCommand(peer, this.cuts.has(link) || this.cuts.has(`${host.name}>${peer.name}`))
      const bandwidth = this.bandwidths.get(link)
      if (!bandwidth) return route
      return `${route}; tc class add dev eth0 parent 1: classid 1:${index + 1} htb rate ${bandwidth}bps
        tc filter add dev eth0 parent 1: u32 match ip dst ${peer.address} flowid 1:${index + 1}`
    }
    const reset = 'tc qdisc del dev eth0 root || true; tc qdisc add dev eth0 root handle 1: htb'
    const scriptFor = (host: Host) => [reset, ...hosts.map((peer, i) => commandsFor(host, peer, i))].join('\n')
    return Promise.all(hosts.filter(host => host.isOn).map(host => host.run(scriptFor(host))))
  }
}
