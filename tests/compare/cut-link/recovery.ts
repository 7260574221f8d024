/** Loses site A of a 2/1 while the shop sells, then follows the recovery guide (`docs/reprise.md`) to its end. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../hosts/host.ts'
import { BALANCER_FILE } from '../kubeadm/entry-point.ts'
import { Operator } from '../recovery/operator.ts'
import { hashScript } from '../recovery/record.ts'
import { readGuide, taintCommandsOf } from '../recovery/sources.ts'
import { waitForStaticPods } from '../recovery/steps.ts'
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import { readPrimary, readPurchases, type Instance } from './database.ts'
import { BALANCERS, LAYOUTS, WORKERS } from './layout.ts'
import { addControlPlane, powerOnNodes } from './nodes.ts'
import { LAST_REQUESTS_MS, since, type Observer } from './observer.ts'
import { copyVolume, readPurchasesOfVolume, tryWrites } from './old-primary.ts'
import type { Recovery } from './outcome.ts'
import { rebalance } from './placement.ts'
import type { Settings } from './settings.ts'
import { placePrimary } from './switchover.ts'

/** The link fails first, so that A confirms purchases that B never receives. */
const CUT_MS = 20_000
/** B has then released both VIPs, and its operator restarts in a loop. */
const DECISION_MS = 60_000
/** Twice what the operator needs to replace a deleted pod when nothing is Pending. */
const RECREATION_MS = 40_000

/** The examples of `reprise.sh modele`, whose settings therefore need no change. */
const LOST = ['m1', 'm2']
const [SURVIVOR, ...NEWCOMERS] = LAYOUTS['0/3'].controlPlanes

interface Drill {
  readonly bench: Bench
  readonly observer: Observer
  readonly operator: Operator
  readonly settings: Settings
}

export async function recoverFromLossOfA(bench: Bench, observer: Observer, settings: Settings): Promise<Recovery> {
  const drill = { bench, observer, settings, operator: new Operator(bench.cluster) }
  const [addTaint, removeTaint] = taintCommandsOf(readGuide())
  const oldPrimary = await readPrimary(bench)
  await backUp(drill)
  await observer.waitForHealthyShop()

  const lossStart = Date.now()
  await loseSiteA(bench)
  await restoreApi(drill)
  await bench.hosts.lb.run(addTaint)
  const sellsAfterTaint = await observer.waitForSale(Date.now())
  const lossPeriod = since(lossStart)
  const countMissing = (kept: Set<string>) => observer.countLost(kept, lossPeriod).buy.count
  const lostWithA = countMissing(await readPurchases(bench))
  await waitForPrimaryOnB(bench)
  const deletedPrimary = await deletePrimaryPod(drill, oldPrimary)
  await addControlPlanes(drill)

  await neutralizeSiteA(drill)
  const { result: volumeOfA, ...oldPrimaryWrites } = await bringBackWorkers(drill, oldPrimary, removeTaint)
  await waitForPrimaryOnB(bench)
  const switchover = await placePrimary(bench, observer, settings)
  await rebalance(bench)
  // The purchases that the new primary confirmed are not on A's volume, so only earlier ones count.
  const missingFromCopy = observer.countLost(volumeOfA, { start: lossStart, end: lossStart + DECISION_MS }).buy.count
  const wholePeriod = since(lossStart)
  return {
    script: hashScript(drill.operator.script),
    commands: [addTaint, removeTaint],
    sellsAfterTaint,
    lostWithA,
    missingFromCopy,
    deletedPrimary,
    oldPrimaryWrites,
    switchover,
    lostInAll: observer.countLost(await readPurchases(bench), wholePeriod).buy.count,
  }
}

async function backUp({ bench, operator }: Drill): Promise<void> {
  await bench.kubectl('create secret generic boutique --from-literal value=kept')
  operator.installScript()
  await operator.installSettings()
  await operator.run('sauvegarder', SURVIVOR)
}

async function loseSiteA(bench: Bench): Promise<void> {
  bench.cluster.network.cut(bench.hostsAt('A'), bench.hostsAt('B'))
  await sleep(CUT_MS)
  for (const host of bench.hostsAt('A')) host.powerOff()
  bench.cluster.network.repair()
  await sleep(DECISION_MS)
}

/** Steps 1 to 5. */
async function restoreApi(drill: Drill): Promise<void> {
  const { bench, operator } = drill
  for (const name of NEWCOMERS) await bench.cluster.powerOn(name)
  for (const name of [SURVIVOR, ...NEWCOMERS]) await operator.run('regarder', name)
  await redirectBalancer(drill, bench.hosts[BALANCERS.B])
  for (const step of ['copier', 'repartir', 'rouvrir']) await operator.run(step, SURVIVOR)
  bench.layout = LAYOUTS['0/3']
}

/** Step 2. */
async function redirectBalancer({ bench, operator }: Drill, balancer: Host): Promise<void> {
  const serverOf = (name: string) => `server ${name} ${bench.hosts[name].address}:`
  for (const [index, name] of LOST.entries())
    balancer.write(BALANCER_FILE, balancer.read(BALANCER_FILE).replace(serverOf(name), serverOf(NEWCOMERS[index])))
  await operator.run('aiguiller', balancer.name)
}

/** The guide's check of the database, in steps 5 and 7. */
function waitForPrimaryOnB({ hosts }: Bench): Promise<void> {
  const [command] = /kubectl cnpg status [^`\r\n]+/.exec(readGuide())!
  // The status also asks a kubelet for the size of the volume, which a scripted one cannot give.
  return waitFor('a primary on B', async () =>
    / Primary +OK .* b\d\s*$/m.test(await hosts.lb.run(`${command} || true`)),
  )
}

/** A limit of base-deux-sites.yaml, and its remedy. A's instance is Pending while A is away. */
async function deletePrimaryPod({ bench, observer }: Drill, pending: Instance): Promise<Recovery['deletedPrimary']> {
  await bench.waitForStatus(`pod ${pending.pod}`, 'phase', 'Pending')
  const { pod } = await readPrimary(bench)
  await bench.kubectl(`delete pod ${pod}`)
  await sleep(RECREATION_MS)
  const isRecreated = (await bench.kubectl(`get pod ${pod} --ignore-not-found`)) !== ''
  const start = Date.now()
  await bench.kubectl(`delete pod ${pending.pod}`)
  return { isRecreated, sellsAfterRemedy: await observer.waitForSale(start) }
}

/** Step 6. */
async function addControlPlanes({ bench, operator }: Drill): Promise<void> {
  for (const name of NEWCOMERS) {
    await operator.run('rejoindre', name)
    await addControlPlane(bench, name)
  }
  for (const name of [SURVIVOR, ...NEWCOMERS]) await operator.run('verifier', name)
  for (const step of ['terminer', 'sauvegarder']) await operator.run(step, SURVIVOR)
}

/** Step 7, for the control planes and the load balancer. */
async function neutralizeSiteA(drill: Drill): Promise<void> {
  const { bench, observer, operator, settings } = drill
  for (const name of LOST) {
    await bench.cluster.powerOn(name, { isConnected: false })
    await waitForStaticPods(bench.hosts[name])
    await operator.run('neutraliser', name)
    bench.hosts[name].powerOff()
  }
  await bench.balancers.use(settings)
  observer.followVips()
  const balancer = bench.hosts[BALANCERS.A]
  await waitFor('HAProxy to start', () => balancer.read('/run/haproxy.pid'))
  await redirectBalancer(drill, balancer)
}

/** Step 7, for the workers. The result is the purchases that the copy of the old primary's volume holds. */
async function bringBackWorkers({ bench }: Drill, oldPrimary: Instance, removeTaint: string) {
  const worker = bench.hosts[oldPrimary.worker]
  await powerOnNodes(bench)
  return tryWrites(worker, async () => {
    await waitFor('the workers of A', () => bench.kubectl(`wait node ${WORKERS.A.join(' ')} --for condition=Ready`))
    const copy = await copyVolume(worker, oldPrimary.pod)
    await bench.hosts.lb.run(removeTaint)
    await bench.waitForStatus('cluster base', 'readyInstances', 2)
    await sleep(LAST_REQUESTS_MS)
    return readPurchasesOfVolume(worker, copy)
  })
}
