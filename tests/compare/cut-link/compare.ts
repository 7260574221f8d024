/** Plays a recorded case on the simulator, and gives the same figures for both. */
import { platformEtcd } from '../../../sim/worlds/platform-etcd/world.ts'
import type { PlatformDescription } from '../../../sim/worlds/platform/description.ts'
import { SECOND, startWorld } from '../../support/sim/platform/helpers.ts'
import type { Case } from './cases.ts'
import { CONTROL_PLANES, siteOf, WORKERS } from './layout.ts'
import type { Recording } from './outcome.ts'
import { settingsOf } from './settings.ts'
import { holdersAtEnd, lastsToEnd } from './verdict.ts'

const FAILURE_SECOND = 30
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

/** The simulator has no shared VIP and no DNS, and its probe keeps no connection. */
export const isSimulated = ({ failure, variant }: Case) =>
  failure !== 'database' && (variant === 'files' || variant === 'defaults')

const sitesText = (sites: readonly string[]) => [...new Set(sites)].sort().join('')
const earliest = (times: readonly number[]) => (times.length > 0 ? Math.round(Math.min(...times)) : null)

function notReadyFigures(nodes: readonly string[]) {
  const isControlPlane = (node: string) => Object.values(CONTROL_PLANES).includes(node)
  return {
    controlPlanesNotReady: sitesText(nodes.filter(isControlPlane).map(siteOf)),
    sitesWithWorkersNotReady: sitesText(nodes.filter(node => !isControlPlane(node)).map(siteOf)),
  }
}

export function realFigures({ notReady, vips, requests, promotion, lost }: Recording): Figures {
  const { sent, failed, finalShare, lastFailure } = requests.buyFirstHolder
  return {
    ...notReadyFigures(Object.keys(notReady).filter(node => lastsToEnd(notReady[node]))),
    apiVip: holdersAtEnd(vips.api),
    shopVip: holdersAtEnd(vips.shop),
    customersStillFail: finalShare > 0,
    failedPercent: Math.round((100 * failed) / sent),
    losesPurchases: lost!.count > 0,
    firstNotReadyAt: earliest(Object.values(notReady).map(([[from]]) => from)),
    shopVipReleasedAt: earliest([...vips.shop.A, ...vips.shop.B].flatMap(([, to]) => to ?? [])),
    promotedAt: promotion?.at ?? null,
    lastFailureAt: finalShare === 0 ? lastFailure : null,
  }
}

/** The check's cluster. The first control plane runs the controllers. */
function descriptionOf({ plan, leadersBefore, versions }: Recording): PlatformDescription {
  const { instances, postgresql, livenessProbeTimeout, smartShutdownTimeout } = settingsOf(plan.variant).database
  const hasSettings = plan.variant === 'files'
  const controlPlanes = new Set([CONTROL_PLANES[leadersBefore.controllers], ...Object.values(CONTROL_PLANES)])
  const taint = { key: 'postgres', effect: 'NoSchedule' } as const
  const tolerations = [{ key: taint.key, operator: 'Exists' } as const]
  const sites = Object.keys(CONTROL_PLANES)
  return {
    sites: sites.map(name => ({ name })),
    hosts: sites.map(site => ({ name: `host-${site}`, site })),
    vms: [
      ...[...controlPlanes].map(name => ({ name, role: 'control-plane' as const })),
      ...Object.values(WORKERS)
        .flat()
        .map(name => ({ name, role: 'node' as const, taints: name === 'c1' ? [taint] : [] })),
    ].map(vm => ({ ...vm, host: `host-${siteOf(vm.name)}` })),
    workloads: [
      {
        name: 'base',
        kind: 'statefulset',
        replicas: instances,
        on: ['a1', 'b1', 'c1'].slice(0, instances),
        volume: 'zone',
        tolerations,
      },
      { name: 'shop', kind: 'deployment', replicas: 4, on: [...WORKERS.A, ...WORKERS.B] },
      { name: 'operator', kind: 'deployment', replicas: 1, on: ['c1'], tolerations },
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
      synchronous: postgresql !== undefined,
      ...(livenessProbeTimeout !== undefined && { livenessProbeTimeout: livenessProbeTimeout * SECOND }),
      ...(smartShutdownTimeout !== undefined && { smartShutdownTimeout: smartShutdownTimeout * SECOND }),
    },
    entryPoint: { sites: ['A', 'B'], releaseVip: hasSettings },
    settings: { minor: Number(versions.kubernetes.split('.')[1]) },
  }
}

/** Takes the first seed that puts etcd's leader where the case has it. */
function startWithLeader(recording: Recording) {
  const leader = CONTROL_PLANES[recording.plan.etcdLeader]
  for (let seed = 1; seed <= MAX_SEEDS; seed++) {
    const run = startWorld(platformEtcd, descriptionOf(recording), seed)
    run.at(FAILURE_SECOND)
    if (run.view().store!.leader === leader) return run
  }
  throw new Error(`No seed elects ${leader}.`)
}

export function simulatedFigures(recording: Recording): Figures {
  const { plan } = recording
  const run = startWithLeader(recording)
  for (const to of plan.failure === 'link' ? ['B'] : ['B', 'C']) run.at(FAILURE_SECOND, { type: 'cut', from: 'A', to })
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
    ...notReadyFigures(notReady),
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
