/** Follows the Nodes, the VIPs, the primary and the customers' requests during a case. */
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import type { Case } from './cases.ts'
import { readPrimary, type Instance } from './database.ts'
import { BALANCERS, livenessLogOf, VIPS } from './layout.ts'
import type { LivenessResult } from './on-hosts/container.ts'
import type { Request } from './on-hosts/customers.ts'
import type { Loss, Outcome, Span, Tally, Target } from './outcome.ts'
import { follow, scriptCommand } from './programs.ts'

const FINAL_MS = 30_000
const HEALTHY_MS = 10_000
/** The last requests need this long to fail. */
export const LAST_REQUESTS_MS = 3_000
const SALE_LIMIT_MS = 420_000
const NODE_PORT = 30080
const STEP_DOWN = /"ts":"([^"]+)".*Primary should step down/g
const READY_COLUMNS = 'custom-columns=:metadata.name,:status.conditions[?(@.type=="Ready")].status'

/** In milliseconds since 1970. */
interface Period {
  readonly start: number
  readonly end: number
}

/** Until the last request whose outcome is known. */
export const since = (start: number): Period => ({ start, end: Date.now() - LAST_REQUESTS_MS })

const secondsInto = ({ start }: Period, at: number) => Math.max(0, Math.round((at - start) / 1_000))

/** When each of several things was true. */
class History {
  readonly periods = new Map<string, { start: number; end: number }[]>()

  set(key: string, isTrue: boolean): void {
    const periods = this.periods.get(key) ?? []
    if (isTrue === this.wasTrue(key, Date.now())) return
    if (isTrue) this.periods.set(key, [...periods, { start: Date.now(), end: Infinity }])
    else periods.at(-1)!.end = Date.now()
  }

  wasTrue(key: string, at: number): boolean {
    return this.periods.get(key)?.some(({ start, end }) => start <= at && at < end) ?? false
  }

  spans(key: string, period: Period): Span[] {
    return (this.periods.get(key) ?? [])
      .filter(({ start, end }) => start < period.end && end > period.start)
      .map(({ start, end }) => [secondsInto(period, start), end < period.end ? secondsInto(period, end) : null])
  }
}

export class Observer {
  private readonly requests: Request[] = []
  private readonly notReady = new History()
  private readonly vips = new History()
  private readonly followedBalancers = new Set<string>()
  private readonly hosts: Bench['hosts']
  /** The primary at the start. */
  private readonly primary: Instance
  private readonly signal: AbortSignal
  private promotion: { at: number; pod: string } | null = null

  private constructor({ hosts, layout }: Bench, plan: Case, primary: Instance, signal: AbortSignal) {
    this.hosts = hosts
    this.primary = primary
    this.signal = signal
    const server = `https://${hosts[layout.observed].address}:6443`
    const watch = ['kubectl', '--server', server, 'get', '--watch', '--no-headers', '-o']
    follow(hosts.lb, [...watch, READY_COLUMNS, 'nodes'], signal, line => {
      const [node, status] = line.trim().split(/\s+/)
      if (status) this.notReady.set(node, status !== 'True')
    })
    follow(hosts.lb, [...watch, 'custom-columns=:status.currentPrimary', 'cluster', 'base'], signal, line => {
      const pod = line.trim()
      if (pod && pod !== primary.pod) this.promotion ??= { at: Date.now(), pod }
    })
    this.followVips()
    const targets = Object.entries(BALANCERS).flatMap(([site, name]) => [
      `page${site}=http://${hosts[name].address}/`,
      `buy${site}=http://${hosts[name].address}/achat/ID`,
    ])
    targets.push(`buyVip=http://${VIPS.shop}/achat/ID`, `service=http://${hosts.a1.address}:${NODE_PORT}/`)
    targets.push(`lookup=http://${hosts.a1.address}:8080/nom`)
    if (plan.failure === 'a-cut-off' && plan.variant === 'files')
      targets.push(...['cancel', 'readWarning'].map(name => `${name}=http://${hosts.a1.address}:8080/${name}/ID`))
    const customers = scriptCommand('customers', ...targets)
    follow(hosts.lb, customers, signal, line => this.requests.push(JSON.parse(line) as Request))
  }

  /** Sends customers to the shop for as long as `task` runs. */
  static async use<T>(bench: Bench, plan: Case, task: (observer: Observer) => Promise<T>): Promise<T> {
    const watching = new AbortController()
    try {
      return await task(new Observer(bench, plan, await readPrimary(bench), watching.signal))
    } finally {
      watching.abort()
    }
  }

  /** To be called again when a load balancer has been powered on. */
  followVips(): void {
    for (const [site, name] of Object.entries(BALANCERS)) {
      if (this.followedBalancers.has(name)) continue
      this.followedBalancers.add(name)
      follow(this.hosts[name], ['bash', '-c', 'ip -o monitor address & ip -o address; wait'], this.signal, line => {
        for (const [vip, address] of Object.entries(VIPS))
          if (line.includes(`inet ${address}/`)) this.vips.set(`${vip} ${site}`, !line.startsWith('Deleted'))
      })
      const forget = () => {
        this.followedBalancers.delete(name)
        for (const vip of Object.keys(VIPS)) this.vips.set(`${vip} ${site}`, false)
      }
      this.hosts[name].powerSignal.addEventListener('abort', forget, { signal: this.signal })
    }
  }

  /** Waits until, for some time, every request was served, every Node was Ready, and A alone held the VIPs. */
  waitForHealthyShop(): Promise<void> {
    return waitFor('a healthy shop', () => {
      const period = { start: Date.now() - HEALTHY_MS, end: Date.now() }
      const { notReady, vips, requests } = this.summarize(period)
      return (
        this.requests.some(({ at }) => at < period.start) &&
        Object.keys(notReady).length === 0 &&
        Object.values(vips).every(({ A, B }) => A.length > 0 && B.length === 0) &&
        Object.values(requests).every(({ sent, failed }) => sent > 0 && failed === 0)
      )
    })
  }

  /** Waits for a purchase through the VIP, and returns how many seconds after `start` it was sent. */
  async waitForSale(start: number): Promise<number> {
    const findSale = () =>
      this.requests.find(({ target, at, isServed }) => target === 'buyVip' && isServed && at > start)
    await waitFor('a sale', findSale, SALE_LIMIT_MS)
    return secondsInto(since(start), findSale()!.at)
  }

  /** Each series of purchases through the VIP that failed in a row. */
  listOutages(start: number): Span[] {
    const purchases = this.requests.filter(({ target, at }) => target === 'buyVip' && at >= start)
    const outages: Span[] = []
    let wasServed = true
    for (const { at, isServed } of purchases.sort((a, b) => a.at - b.at)) {
      const second = secondsInto(since(start), at)
      if (!isServed && wasServed) outages.push([second, null])
      if (isServed && !wasServed) outages.at(-1)![1] = second
      wasServed = isServed
    }
    return outages
  }

  summarize(period: Period): Pick<Outcome, 'notReady' | 'vips' | 'requests'> {
    const nodes = [...this.notReady.periods.keys()]
      .sort()
      .map(node => [node, this.notReady.spans(node, period)] as const)
    const holders = (vip: string) => ({
      A: this.vips.spans(`${vip} A`, period),
      B: this.vips.spans(`${vip} B`, period),
    })
    const sent = this.requests.filter(({ at }) => period.start <= at && at < period.end)
    const all = [...sent, ...this.byFirstHolder(sent)]
    const requestsTo = (name: string) => all.filter(({ target }) => target === name)
    const targets = [...new Set(all.map(({ target }) => target))].sort()
    return {
      notReady: Object.fromEntries(nodes.filter(([, spans]) => spans.length > 0)),
      vips: { api: holders('api'), shop: holders('shop') },
      requests: Object.fromEntries(targets.map(name => [name, tally(requestsTo(name), period)])) as Record<
        Target,
        Tally
      >,
    }
  }

  summarizePrimary(period: Period): Pick<Outcome, 'liveness' | 'steppedDownAt' | 'promotion'> {
    const { pod, worker } = this.primary
    const lines = this.hosts[worker].read(livenessLogOf(pod)).trim().split('\n')
    const probes = lines.map(line => JSON.parse(line) as LivenessResult).filter(({ at }) => at >= period.start)
    const stop = probes.find(({ stops }) => stops)
    const log = this.hosts[worker].read(`/var/log/${pod}.log`)
    const stepDown = [...log.matchAll(STEP_DOWN)].map(([, time]) => Date.parse(time)).find(at => at >= period.start)
    return {
      liveness: {
        mostFailuresInARow: Math.max(0, ...probes.map(({ failuresInARow }) => failuresInARow)),
        stoppedAt: stop ? secondsInto(period, stop.at) : null,
      },
      ...(stepDown !== undefined && { steppedDownAt: secondsInto(period, stepDown) }),
      promotion: this.promotion && { ...this.promotion, at: secondsInto(period, this.promotion.at) },
    }
  }

  /** @param kept the identifiers that the primary holds, read once the period's requests have ended */
  countLost(kept: ReadonlySet<string>, period: Period): NonNullable<Outcome['lost']> {
    const confirmed = this.requests.filter(({ at, isServed }) => isServed && at < period.end)
    const lossOf = (client: string): Loss => {
      const writes = confirmed.filter(({ target }) => target.startsWith(client))
      const lostAt = writes.filter(({ id }) => !kept.has(id)).map(({ at }) => secondsInto(period, at))
      return { count: lostAt.length, of: writes.length, last: lostAt.length > 0 ? Math.max(...lostAt) : null }
    }
    return { buy: lossOf('buy'), cancel: lossOf('cancel'), readWarning: lossOf('readWarning') }
  }

  private byFirstHolder(requests: readonly Request[]): Request[] {
    return requests.flatMap(request => {
      const holder = ['A', 'B'].find(site => this.vips.wasTrue(`shop ${site}`, request.at))
      if (request.target !== `buy${holder ?? 'A'}`) return []
      return [{ ...request, target: 'buyFirstHolder', isServed: request.isServed && holder !== undefined }]
    })
  }
}

function tally(requests: readonly Request[], period: Period): Tally {
  const failures = requests.filter(({ isServed }) => !isServed)
  const countFinal = (list: readonly Request[]) => list.filter(({ at }) => at >= period.end - FINAL_MS).length
  return {
    sent: requests.length,
    failed: failures.length,
    firstFailure: failures.length > 0 ? secondsInto(period, Math.min(...failures.map(({ at }) => at))) : null,
    lastFailure: failures.length > 0 ? secondsInto(period, Math.max(...failures.map(({ at }) => at))) : null,
    finalShare: Math.round((100 * countFinal(failures)) / countFinal(requests)) / 100,
  }
}
