/** Plays one case on a running cluster, and repairs it. */
import { cpus } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../kubeadm/cluster.ts'
import { waitFor } from '../wait.ts'
import type { Balancers } from './balancers.ts'
import { RESTART_SECONDS, type Case } from './cases.ts'
import { createDatabase, queryPrimary, readInstances, removeDatabase, stopDatabase, waitForStatus } from './database.ts'
import { requireSameZoneRules } from './kube-proxy.ts'
import { ALL_WORKERS, FIRST_PRIMARY, hostsOf, OBSERVER, WORKERS, type Site } from './layout.ts'
import { chooseApiServer, moveControllers, moveEtcdLeader, moveOperator, readLeaders } from './leaders.ts'
import { powerOnNodes } from './nodes.ts'
import { Observer } from './observer.ts'
import type { Outcome } from './outcome.ts'
import { applySettings, replacePods } from './placement.ts'
import { databaseSpecOf, settingsOf } from './settings.ts'

const HEALTHY_MS = 10_000
/** The operator keeps a connection to an instance for 20 s. If a failure cuts one, it waits 30 s for an answer. */
const QUIET_MS = 30_000
/** The last requests need this long to fail. */
const LAST_REQUESTS_MS = 3_000

export interface Bench {
  readonly cluster: Cluster
  readonly balancers: Balancers
}

interface Trial extends Bench {
  readonly plan: Case
  readonly observer: Observer
}

export async function playCase(bench: Bench, plan: Case): Promise<Outcome> {
  await prepare(bench, plan)
  const watching = new AbortController()
  try {
    const trial = { ...bench, plan, observer: new Observer(bench.cluster, plan, watching.signal) }
    await Promise.all([sleep(QUIET_MS), waitForShop(trial)])
    const outcome = await observeFailure(trial)
    await repair(trial)
    const printsSwitchover = plan.variant === 'files' || plan.variant === 'two-sites'
    const switchover = printsSwitchover && outcome.promotion ? await bringPrimaryBack(trial) : null
    await removeDatabase(bench.cluster)
    return { ...outcome, switchover }
  } finally {
    watching.abort()
  }
}

async function prepare({ cluster, balancers }: Bench, plan: Case): Promise<void> {
  const settings = settingsOf(plan.variant)
  // With one VIP, the kubelets could not start the database's pods.
  await balancers.use(plan.variant === 'one-vip' ? settingsOf('files') : settings)
  for (const name of cluster.members) await cluster.waitForApi(name)
  await moveControllers(cluster, plan.leader)
  // A restart clears the connections and the retry delays that the previous case has left.
  for (const name of ALL_WORKERS) cluster.hosts[name].powerOff()
  await cluster.kubectl('-n cnpg-system delete pods,leases --all --force', OBSERVER)
  await powerOnNodes(cluster)
  await chooseApiServer(cluster, ALL_WORKERS, plan.otherApi)
  await applySettings(cluster, settings)
  await replacePods(cluster)
  await moveOperator(cluster, plan.operator)
  await chooseApiServer(cluster, WORKERS.A, plan.primaryApi)
  await createDatabase(cluster, settings)
  await balancers.use(settings)
  await moveEtcdLeader(cluster, plan.leader)
  if (plan.variant !== 'defaults') await requireSameZoneRules(cluster)
}

async function observeFailure(trial: Trial): Promise<Omit<Outcome, 'switchover'>> {
  const { cluster, observer, plan } = trial
  const leadersBefore = await readLeaders(cluster)
  const instances = await readInstances(cluster)
  await chooseApiServer(cluster, ALL_WORKERS, null)
  const idleBefore = idleMs()
  const period = { start: Date.now(), end: Date.now() + 1_000 * plan.seconds }
  await Promise.all([causeFailure(trial), sleep(period.end - period.start + LAST_REQUESTS_MS)])
  const idleShare = (idleMs() - idleBefore) / (Date.now() - period.start)
  return {
    machine: { cores: cpus().length, idlePercent: Math.round(100 * idleShare) },
    instances,
    leadersBefore,
    leadersAfter: await readLeaders(cluster),
    ...observer.summarize(period),
    ...observer.summarizePrimary(period),
    // A primary that does not answer is a result too.
    lost: await readPurchases(cluster).then(
      kept => observer.countLost(kept, period),
      () => null,
    ),
  }
}

async function causeFailure(trial: Trial): Promise<unknown> {
  const { cluster, plan } = trial
  const hostsAt = (...sites: Site[]) => sites.flatMap(hostsOf).map(name => cluster.hosts[name])
  if (plan.failure === 'database-down') return stopDatabase(cluster)
  if (plan.failure === 'link') return cluster.network.cut(hostsAt('A'), hostsAt('B'))
  if (plan.failure === 'b-cut-off') return cluster.network.cut(hostsAt('B'), hostsAt('A', 'C'))
  if (plan.failure === 'a-cut-off') {
    cluster.network.cut(hostsAt('A'), hostsAt('B', 'C'))
    return plan.repairedAfter && sleep(1_000 * plan.repairedAfter).then(() => cluster.network.repair())
  }
  for (const host of hostsAt(plan.failure === 'b-off' ? 'B' : 'A')) host.powerOff()
  if (plan.failure === 'a-restarts') return sleep(1_000 * RESTART_SECONDS).then(() => repair(trial))
}

async function repair({ cluster, balancers, observer, plan }: Trial): Promise<void> {
  cluster.network.repair()
  await balancers.use(settingsOf(plan.variant === 'one-vip' ? 'files' : plan.variant))
  observer.followVips()
  await powerOnNodes(cluster)
}

/** Follows the database's file: reads the status until A's instance has caught up, then promotes it. */
async function bringPrimaryBack(trial: Trial): Promise<Outcome['switchover']> {
  const { cluster, observer, plan } = trial
  const settings = settingsOf(plan.variant)
  const [statusCommand, promoteCommand] = settings.switchover.split('\n')
  await waitForStatus(cluster, 'cluster base', 'readyInstances', databaseSpecOf(settings).instances)
  await waitForShop(trial)
  // The status also asks a kubelet for the size of the volume, which a scripted one cannot give.
  const readStatus = () => cluster.hosts.lb.run(`${statusCommand} || true`)
  const hasCaughtUp = new RegExp(`^${FIRST_PRIMARY} .* streaming `, 'm')
  await waitFor('the old primary to catch up', async () => hasCaughtUp.test(await readStatus()))
  const start = Date.now()
  await cluster.hosts.lb.run(promoteCommand)
  await waitForStatus(cluster, 'cluster base', 'currentPrimary', FIRST_PRIMARY)
  await waitForShop(trial)
  const period = { start, end: Date.now() - LAST_REQUESTS_MS }
  return {
    lastFailure: observer.summarize(period).requests.buyVip.lastFailure,
    lost: observer.countLost(await readPurchases(cluster), period).buy.count,
  }
}

/** Since the machine started, on average over its cores. */
const idleMs = () => cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length

const waitForShop = ({ observer }: Trial) => waitFor('a healthy shop', () => observer.hasBeenHealthy(HEALTHY_MS))

const readPurchases = async (cluster: Cluster) =>
  new Set((await queryPrimary(cluster, 'SELECT id FROM purchases')).split('\n'))
