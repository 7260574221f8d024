/** Plays a recorded case on the simulator, and gives the same figures for both. */
import { platformEtcd } from '../../../sim/worlds/platform-etcd/world.ts'
import type { PlatformDescription } from '../../../sim/worlds/platform/description.ts'
import { SECOND, startWorld } from '../../support/sim/platform/helpers.ts'
import { layoutAtFailureOf, RESTART_SECONDS, type Case } from './cases.ts'
import { WORKERS } from './layout.ts'
import type { Recording } from './outcome.ts'
import { databaseSpecOf, settingsOf } from './settings.ts'
import { followsLease, holdersAtEnd, lastsToEnd } from './verdict.ts'

const FAILURE_SECOND = 30
/** The check's hosts have no operating system to start. */
const BOOT_SECONDS = 5
const MAX_SEEDS = 50
/** A kubelet's period of 10 s, the node monitor's 5 s, and 5 s for the check's own polling on a busy machine. */
const MARGIN_SECONDS = 20
/** Three standard deviations of 240 tosses of a coin. */
const MARGIN_PERCENT = 10

/** A time is in seconds after the failure, and null if the event never came. The other figures are the final state. */
export interface Figures {
  readonly controlPlanesNotReady: string
  readonly sitesWithWorkersNotReady: string
  readonly apiVip: string
  readonly shopVip: string
  readonly customersStillFail: boolean
  /** Over the whole failure. */
  readonly failedPercent: number
  readonly losesPurchases: boolean
  readonly firstNotReadyAt: number | null
  readonly shopVipReleasedAt: number | null
  readonly promotedAt: number | null
  readonly lastFailureAt: number | null
}

/** The simulator cannot stop the database alone. */
export const isSimulated = ({ failure }: Case) => failure !== 'database-down'

const sitesText = (sites: readonly string[]) => [...new Set(sites)].sort().join('')
const earliest = (times: readonly number[]) => (times.length > 0 ? Math.round(Math.min(...times)) : null)

function notReadyFigures(plan: Case, nodes: readonly string[]) {
  const layout = layoutAtFailureOf(plan)
  const isControlPlane = (node: string) => layout.controlPlanes.includes(node)
  const siteOf = (node: string) => layout.siteOf(node)
  return {
    controlPlanesNotReady: sitesText(nodes.filter(isControlPlane).map(siteOf)),
    sitesWithWorkersNotReady: sitesText(nodes.filter(node => !isControlPlane(node)).map(siteOf)),
  }
}

export function realFigures({ plan, notReady, vips, requests, promotion, lost }: Recording): Figures {
  const { sent, failed, finalShare, lastFailure } = requests.buyFirstHolder
  // Losing power, or handing the VIP back to A, does not count as a release.
  const releases = [...vips.shop.A, ...vips.shop.B].flatMap(([, to]) => to ?? [])
  return {
    ...notReadyFigures(
      plan,
      Object.keys(notReady).filter(node => lastsToEnd(notReady[node])),
    ),
    apiVip: holdersAtEnd(vips.api),
    shopVip: holdersAtEnd(vips.shop),
    customersStillFail: finalShare > 0,
    failedPercent: Math.round((100 * failed) / sent),
    losesPurchases: (lost?.buy.count ?? 0) > 0,
    firstNotReadyAt: earliest(Object.values(notReady).map(([[from]]) => from)),
    shopVipReleasedAt: earliest(releases.filter(at => at > 0 && at < RESTART_SECONDS)),
    promotedAt: promotion?.at ?? null,
    lastFailureAt: finalShare === 0 ? lastFailure : null,
  }
}

/** The check's cluster. The first control plane runs the controllers, and the operator's first pod leads. */
function descriptionOf(recording: Recording): PlatformDescription {
  const { plan, leadersBefore, instances, versions } = recording
  const layout = layoutAtFailureOf(plan)
  const spec = databaseSpecOf(settingsOf(plan.variant))
  const delays = (['failoverDelay', 'smartShutdownTimeout'] as const).flatMap(name =>
    spec[name] === undefined ? [] : [[name, spec[name] * SECOND]],
  )
  const lease = spec.primaryLease && {
    renewDeadline: spec.primaryLease.renewDeadlineSeconds * SECOND,
    leaseDuration: spec.primaryLease.leaseDurationSeconds * SECOND,
  }
  const hasSettings = plan.variant !== 'defaults'
  const standbySites = plan.variant === 'one-operator' ? [] : (['A', 'B'] as const)
  const operators = [...new Set([plan.operator, ...standbySites])].map(site => WORKERS[site][0])
  const controlPlanes = new Set([...layout.controlPlanesOf(leadersBefore.controllers), ...layout.controlPlanes])
  const taint = { key: 'postgres', effect: 'NoSchedule' } as const
  const tolerations = [{ key: taint.key, operator: 'Exists' } as const]
  const { sites } = layout
  const workersLeft = Object.fromEntries(sites.map(site => [site, [...WORKERS[site]]]))
  const databaseWorkers = Object.values(instances).map(site => workersLeft[site].shift()!)
  return {
    sites: sites.map(name => ({ name })),
    hosts: sites.map(site => ({ name: `host-${site}`, site })),
    vms: [
      ...[...controlPlanes].map(name => ({ name, role: 'control-plane' as const })),
      ...layout.workers.map(name => ({ name, role: 'node' as const, taints: name === 'c1' ? [taint] : [] })),
    ].map(vm => ({ ...vm, boot: BOOT_SECONDS * SECOND, host: `host-${layout.siteOf(vm.name)}` })),
    workloads: [
      {
        name: 'base',
        kind: 'statefulset',
        replicas: databaseWorkers.length,
        on: databaseWorkers,
        volume: 'zone',
        tolerations,
      },
      { name: 'shop', kind: 'deployment', replicas: 4, on: [...WORKERS.A, ...WORKERS.B] },
      { name: 'operator', kind: 'deployment', replicas: operators.length, on: operators },
    ],
    service: {
      name: 'shop',
      workload: 'shop',
      rate: 2,
      capacity: 100,
      ...(hasSettings && { trafficDistribution: 'PreferSameZone' }),
    },
    database: {
      workload: 'base',
      operator: { workload: 'operator' },
      apiServer: layout.controlPlanesOf(plan.primaryApi)[0],
      synchronous: spec.postgresql?.synchronous !== undefined,
      ...Object.fromEntries(delays),
      ...(followsLease(recording) && { primaryLease: lease ?? {} }),
    },
    entryPoint: { sites: ['A', 'B'], releaseVip: hasSettings },
    settings: { minor: Number(versions.kubernetes.split('.')[1]) },
  }
}

/** Takes the first seed that puts etcd's leader where the case has it. */
function startWithLeader(recording: Recording) {
  const [leader] = layoutAtFailureOf(recording.plan).controlPlanesOf(recording.plan.leader)
  for (let seed = 1; seed <= MAX_SEEDS; seed++) {
    const run = startWorld(platformEtcd, descriptionOf(recording), seed)
    run.at(FAILURE_SECOND)
    if (run.view().store!.leader === leader) return run
  }
  throw new Error(`No seed elects ${leader}.`)
}

function causeFailure(run: ReturnType<typeof startWithLeader>, { failure, repairedAfter }: Case): void {
  if (failure === 'link' || failure === 'a-cut-off') run.at(FAILURE_SECOND, { type: 'cut', from: 'A', to: 'B' })
  else run.at(FAILURE_SECOND, { type: 'lose-site', site: failure === 'b-off' ? 'B' : 'A' })
  if (failure === 'a-cut-off') run.at(FAILURE_SECOND, { type: 'cut', from: 'A', to: 'C' })
  if (repairedAfter)
    for (const to of ['B', 'C']) run.at(FAILURE_SECOND + repairedAfter, { type: 'heal', from: 'A', to })
  if (failure === 'a-restarts') run.at(FAILURE_SECOND + RESTART_SECONDS, { type: 'restore-site', site: 'A' })
}

export function simulatedFigures(recording: Recording): Figures {
  const { plan } = recording
  const run = startWithLeader(recording)
  causeFailure(run, plan)
  run.at(FAILURE_SECOND + plan.seconds)
  const { entryPoint, service } = run.view()
  const count = (event: string, name: string) => run.events(event).filter(({ node }) => node === name).length
  const notReady = run
    .events('node-not-ready')
    .map(({ node }) => String(node))
    .filter(name => count('node-not-ready', name) > count('node-ready', name))
  const timesOf = (events: readonly { at: number }[]) =>
    events.map(({ at }) => at - FAILURE_SECOND).filter(at => at >= 0)
  const changes = run.events('service-changed')
  const recoveries = changes.filter(({ failed }, i) => failed === 0 && Number(changes[i - 1]?.failed) > 0)
  return {
    ...notReadyFigures(plan, notReady),
    apiVip: sitesText(entryPoint!.api.holders),
    shopVip: sitesText(entryPoint!.service.holders),
    customersStillFail: service!.failed > 0,
    // The availability also counts the time before the failure.
    failedPercent: Math.round((100 * (1 - service!.availability) * (FAILURE_SECOND + plan.seconds)) / plan.seconds),
    losesPurchases: service!.lost > 0,
    firstNotReadyAt: earliest(timesOf(run.events('node-not-ready'))),
    shopVipReleasedAt: earliest(timesOf(run.events('address-released').filter(({ address }) => address === 'service'))),
    promotedAt: earliest(timesOf(run.events('primary-changed'))),
    lastFailureAt: service!.failed === 0 ? earliest(timesOf(recoveries.slice(-1))) : null,
  }
}

export function differingFigures(real: Figures, simulated: Figures): (keyof Figures)[] {
  return (Object.keys(real) as (keyof Figures)[]).filter(name => {
    const [a, b] = [real[name], simulated[name]]
    const margin = name === 'failedPercent' ? MARGIN_PERCENT : MARGIN_SECONDS
    return typeof a === 'number' && typeof b === 'number' ? Math.abs(a - b) > margin : a !== b
  })
}
