/**
 * Measures what clients see when one of three control planes loses power behind HAProxy. The lost host leads etcd and
 * holds the controller-manager's lease, which is the worst case.
 */
import { writeFileSync } from 'node:fs'
import { availableParallelism, loadavg } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitFor } from '../wait.ts'
import { Cluster, FIRST_MEMBERS } from './cluster.ts'
import { podLog } from './kubelet.ts'

const RECORD = new URL('lost-zone.json', import.meta.url)
const TRIALS = 5
const WRITE_PERIOD_MS = 500
/** Writes start for this long before the loss, and after it. */
const [BEFORE_MS, AFTER_MS] = [5_000, 25_000]
/** A write that takes longer has waited for the lost host: HAProxy gives up connecting after 5 s. */
const STALL_MS = 4_500

/** Times are seconds after the loss. */
export interface LostZoneTrial {
  readonly etcdLeader: number
  /** The first success of a write started after the loss. */
  readonly firstWrite: number
  readonly lastError: number | null
  readonly balancerDrop: number
  readonly lastStall: number | null
  /** Another controller-manager holds the lease. */
  readonly lease: number
  /** A Deployment scaled after the loss has its new pod. */
  readonly controllers: number
  readonly errors: readonly string[]
  readonly stalls: number
  /** The median duration of a write before the loss, and the load average, show how busy the machine was. */
  readonly usualWriteSeconds: number
  readonly load: number
}

export async function measureLostZone(options: { record?: boolean }): Promise<void> {
  await Cluster.use({ initHost: 'm3' }, async cluster => {
    await cluster.kubectl('create deployment boutique --image boutique --replicas 0')
    const trials: LostZoneTrial[] = []
    for (let number = 1; number <= TRIALS; number++) {
      trials.push(await runTrial(cluster, number))
      console.log(`lost zone ${number}: ${JSON.stringify(trials.at(-1))}`)
    }
    const head = `"versions": ${JSON.stringify(cluster.versions)},\n  "cores": ${availableParallelism()}`
    const rows = trials.map(trial => `    ${JSON.stringify(trial)}`).join(',\n')
    if (options.record) writeFileSync(RECORD, `{\n  ${head},\n  "trials": [\n${rows}\n  ]\n}\n`)
  })
}

async function runTrial(cluster: Cluster, number: number): Promise<LostZoneTrial> {
  const victim = await gatherLeaders(cluster)
  const survivor = cluster.hosts[FIRST_MEMBERS.find(name => name !== victim)!]
  const allWrites = writeFor(cluster, `trial-${number}`, BEFORE_MS + AFTER_MS)
  await sleep(BEFORE_MS)
  cluster.hosts[victim].powerOff()
  const lostAt = Date.now()
  const seconds = (time: number) => Math.round((time - lostAt) / 100) / 10

  const [balancerDrop, controllers, writes] = await Promise.all([
    waitFor('HAProxy to drop the host', async () => !(await cluster.balancedHosts()).includes(victim)).then(Date.now),
    scale(cluster, survivor.name, number).then(Date.now),
    allWrites,
  ])
  const election = survivor
    .read(podLog(survivor, 'etcd'))
    .split('\n')
    .filter(line => line.includes('elected leader'))
  const electedAt = election.map(line => Date.parse((JSON.parse(line) as { ts: string }).ts)).find(at => at > lostAt)!
  const usual = writes.filter(({ endedAt }) => endedAt < lostAt).map(({ startedAt, endedAt }) => endedAt - startedAt)
  const errors = writes.filter(({ error }) => error)
  const successes = writes.filter(({ error, startedAt }) => !error && startedAt > lostAt)
  const stalls = successes.filter(({ startedAt, endedAt }) => endedAt - startedAt > STALL_MS)
  const lastOf = (list: typeof writes) => (list.length > 0 ? seconds(Math.max(...list.map(w => w.endedAt))) : null)
  const load = Math.round(loadavg()[0])

  await cluster.powerOn(victim)
  await waitFor('HAProxy to use the host again', async () => (await cluster.balancedHosts()).includes(victim))
  return {
    etcdLeader: seconds(electedAt),
    firstWrite: seconds(Math.min(...successes.map(({ endedAt }) => endedAt))),
    lastError: lastOf(errors),
    balancerDrop: seconds(balancerDrop),
    lastStall: lastOf(stalls),
    lease: seconds(Date.parse(await readLease(cluster, 'acquireTime'))),
    controllers: seconds(controllers),
    errors: errors.map(({ error }) => error!),
    stalls: stalls.length,
    usualWriteSeconds: usual.sort((a, b) => a - b)[usual.length >> 1] / 1_000,
    load,
  }
}

const readLease = (cluster: Cluster, field: string) =>
  cluster.kubectl(`-n kube-system get lease kube-controller-manager -o jsonpath={.spec.${field}}`)

async function gatherLeaders(cluster: Cluster): Promise<string> {
  const [holder] = (await readLease(cluster, 'holderIdentity')).split('_')
  const members = (await cluster.etcdctl(holder, 'member list')).split('\n').map(line => line.split(', '))
  const [id] = members.find(([, , name]) => name === holder)!
  const endpoints = members.map(([, , , , clientUrl]) => clientUrl).join()
  await waitFor(`${holder} to lead etcd`, () => cluster.etcdctl(holder, `--endpoints ${endpoints} move-leader ${id}`))
  return holder
}

/** Each write is a new kubectl, so a new connection to HAProxy. */
async function writeFor(cluster: Cluster, prefix: string, durationMs: number) {
  const writes = []
  for (let at = 0; at < durationMs; at += WRITE_PERIOD_MS) {
    const startedAt = Date.now()
    const outcome = (error?: Error) => ({
      error: error?.message.trim().split('\n').at(-1),
      startedAt,
      endedAt: Date.now(),
    })
    writes.push(cluster.kubectl(`create configmap ${prefix}-${at}`).then(() => outcome(), outcome))
    await sleep(WRITE_PERIOD_MS)
  }
  return Promise.all(writes)
}

/** Talks to one API server directly, so that HAProxy's delays do not count. */
async function scale(cluster: Cluster, server: string, replicas: number): Promise<void> {
  await waitFor('the scale', () => cluster.kubectl(`scale deployment boutique --replicas ${replicas}`, { server }))
  await waitFor('the controllers', () =>
    cluster.kubectl(`wait deployment/boutique --for 'jsonpath={.status.replicas}=${replicas}'`, { server }),
  )
}
