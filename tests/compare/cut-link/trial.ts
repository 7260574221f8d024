/** Plays one case on a running cluster, and repairs it. */
import { cpus } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Bench } from './bench.ts'
import { RESTART_SECONDS, type Case } from './cases.ts'
import { convertDatabase, promoteLastInstance } from './conversion.ts'
import { createDatabase, readInstances, readPurchases, removeDatabase, stopDatabase } from './database.ts'
import { existingDatabaseOf } from './existing.ts'
import { requireSameZoneRules } from './kube-proxy.ts'
import { WORKERS } from './layout.ts'
import { chooseApiServer, moveControllers, moveEtcdLeader, moveOperator, readLeaders } from './leaders.ts'
import { powerOnNodes } from './nodes.ts'
import { LAST_REQUESTS_MS, Observer } from './observer.ts'
import type { Outcome } from './outcome.ts'
import { applySettings, replacePods } from './placement.ts'
import { recoverFromLossOfA } from './recovery.ts'
import { databaseSpecOf, settingsOf } from './settings.ts'
import { placePrimary } from './switchover.ts'

/** The operator keeps a connection to an instance for 20 s. If a failure cuts one, it waits 30 s for an answer. */
const QUIET_MS = 30_000

interface Trial {
  readonly bench: Bench
  readonly plan: Case
  readonly observer: Observer
}

export async function playCase(bench: Bench, plan: Case): Promise<Outcome> {
  await prepare(bench, plan)
  const earlierSteps = await followEarlierSteps(bench, plan)
  await moveEtcdLeader(bench, plan.leader)
  if (plan.variant !== 'defaults') await requireSameZoneRules(bench)
  const outcome = await Observer.use(bench, plan, async observer => {
    const trial = { bench, plan, observer }
    await Promise.all([sleep(QUIET_MS), observer.waitForHealthyShop()])
    const failure = await observeFailure(trial)
    await repair(trial)
    const printsSwitchover = plan.variant === 'files' || plan.variant === 'two-sites'
    return { ...failure, switchover: printsSwitchover && failure.promotion ? await bringPrimaryBack(trial) : null }
  })
  await removeDatabase(bench)
  return { ...earlierSteps, ...outcome }
}

async function prepare(bench: Bench, plan: Case): Promise<void> {
  const { cluster, balancers, layout } = bench
  const settings = settingsOf(plan.variant)
  // With one VIP, the kubelets could not start the database's pods.
  await balancers.use(plan.variant === 'one-vip' ? settingsOf('files') : settings)
  for (const name of layout.controlPlanes) await cluster.waitForApi(name)
  await moveControllers(bench, plan.leader)
  // A restart clears the connections and the retry delays that the previous case has left.
  for (const name of layout.workers) bench.hosts[name].powerOff()
  await bench.kubectl('-n cnpg-system delete pods,leases --all --force')
  await powerOnNodes(bench)
  await chooseApiServer(bench, layout.workers, plan.otherApi)
  await applySettings(bench, settings)
  await replacePods(bench)
  await moveOperator(bench, plan.operator)
  await chooseApiServer(bench, WORKERS[plan.primary ?? 'A'], plan.primaryApi)
  const database = plan.before === 'conversion' ? existingDatabaseOf(settings.database) : settings.database
  await createDatabase(bench, database, volumeGroupsOf(bench, plan))
  if (plan.before === 'conversion') await promoteLastInstance(bench)
  await balancers.use(settings)
}

function volumeGroupsOf({ layout }: Bench, { before, primary, variant }: Case): string[][] {
  if (before === 'conversion') return variant === 'files' ? [['a1'], ['b1']] : [['a1'], ['a2'], ['b1']]
  if (layout.sites.includes('C')) return [['a1'], ['b1', 'c1']]
  return primary === 'B' ? [['b1'], ['a1']] : [['a1'], ['b1']]
}

async function followEarlierSteps(bench: Bench, plan: Case): Promise<Pick<Outcome, 'conversion' | 'recovery'>> {
  const settings = settingsOf(plan.variant)
  if (plan.before === 'conversion')
    return { conversion: await Observer.use(bench, plan, observer => convertDatabase(bench, observer, plan.variant)) }
  if (plan.before !== 'recovery') return {}
  await chooseApiServer(bench, bench.layout.workers, null)
  const readIdlePercent = startIdleMeter()
  const recovery = await Observer.use(bench, plan, observer => recoverFromLossOfA(bench, observer, settings))
  const idlePercent = readIdlePercent()
  await moveOperator(bench, plan.operator)
  return { recovery: { ...recovery, idlePercent } }
}

async function observeFailure(trial: Trial): Promise<Omit<Outcome, 'switchover'>> {
  const { bench, observer, plan } = trial
  const leadersBefore = await readLeaders(bench)
  const instances = await readInstances(bench)
  await chooseApiServer(bench, bench.layout.workers, null)
  const readIdlePercent = startIdleMeter()
  const period = { start: Date.now(), end: Date.now() + 1_000 * plan.seconds }
  await Promise.all([causeFailure(trial), sleep(period.end - period.start + LAST_REQUESTS_MS)])
  return {
    machine: { cores: cpus().length, idlePercent: readIdlePercent() },
    instances,
    leadersBefore,
    leadersAfter: await readLeaders(bench),
    ...observer.summarize(period),
    ...observer.summarizePrimary(period),
    // A primary that does not answer is a result too.
    lost: await readPurchases(bench).then(
      kept => observer.countLost(kept, period),
      () => null,
    ),
  }
}

async function causeFailure(trial: Trial): Promise<unknown> {
  const { bench, plan } = trial
  const { network } = bench.cluster
  if (plan.failure === 'database-down') return stopDatabase(bench)
  if (plan.failure === 'link') return network.cut(bench.hostsAt('A'), bench.hostsAt('B'))
  if (plan.failure === 'a-cut-off') {
    network.cut(bench.hostsAt('A'), bench.hostsAt('B', 'C'))
    return plan.repairedAfter && sleep(1_000 * plan.repairedAfter).then(() => network.repair())
  }
  for (const host of bench.hostsAt(plan.failure === 'b-off' ? 'B' : 'A')) host.powerOff()
  if (plan.failure === 'a-restarts') return sleep(1_000 * RESTART_SECONDS).then(() => repair(trial))
}

async function repair({ bench, observer, plan }: Trial): Promise<void> {
  bench.cluster.network.repair()
  await bench.balancers.use(settingsOf(plan.variant === 'one-vip' ? 'files' : plan.variant))
  observer.followVips()
  await powerOnNodes(bench)
}

async function bringPrimaryBack({ bench, observer, plan }: Trial): Promise<Outcome['switchover']> {
  const settings = settingsOf(plan.variant)
  await bench.waitForStatus('cluster base', 'readyInstances', databaseSpecOf(settings).instances)
  return placePrimary(bench, observer, settings)
}

/** The returned function gives the share of the cores' time that has been left since this call. */
function startIdleMeter(): () => number {
  const readIdleMs = () => cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length
  const [idleAtStart, start] = [readIdleMs(), Date.now()]
  return () => Math.round((100 * (readIdleMs() - idleAtStart)) / (Date.now() - start))
}
