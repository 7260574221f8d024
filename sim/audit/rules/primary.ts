/** Judges the primary of a known product: whether it is lost, and whether what promotes a replica is still there. */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import { SECOND } from '../../kernel/time.ts'
import { DEFAULT_STARTUP_DURATION } from '../../worlds/platform/description.ts'
import { caveatsWhere, type Caveat } from '../wording/caveats.ts'
import type { Product } from '../facts/products.ts'
import { failoverDelayOf, findSettingDoubt } from './setting-doubts.ts'
import { applicationIdOf, matches } from '../facts/traits.ts'
import type { Finding } from '../types.ts'
import { qualifiedName } from '../wording/text.ts'
import { copiesOf, operatorsOf, sum, type ApplicationContext, type AssessedWorkload } from './workload-rules.ts'

type Members = readonly AssessedWorkload[]

export const mayLosePrimary = (members: Members, context: ApplicationContext) =>
  listLostPrimaries(members, context).length > 0

/** If no label shows the primary, it may be any copy. */
function listLostPrimaries(members: Members, { site, siteOfPod }: ApplicationContext) {
  const pods = copiesOf(members).flatMap(({ workload }) => workload.pods)
  const primaries = pods.filter(pod => pod.isPrimary)
  return (primaries.length > 0 ? primaries : pods).filter(pod => siteOfPod(pod) === site)
}

export const checkSettings = (product: Product, members: Members, context: ApplicationContext) =>
  findSettingDoubt(product, members, {
    losesPrimary: mayLosePrimary(members, context),
    keepsOperator: !context.controlPlaneObstacle && sum(operatorsOf(product, context.all), 'afterLoss') > 0,
  })

export function checkPrimary(product: Product, members: Members, context: ApplicationContext): Finding | undefined {
  const { promotedBy } = product
  const obstacle = promotedBy === 'operator' ? context.controlPlaneObstacle : undefined
  if (promotedBy === 'api' && context.controlPlaneObstacle === 'api') {
    const reason = 'Sans API, Patroni rétrograde son primaire, sauf avec failsafe_mode si tous ses membres répondent.'
    return { outcome: 'manual', cause: 'api', summary: 'lecture seule sans API', reason }
  }
  if (promotedBy === undefined) return undefined
  const operators = operatorsOf(product, context.all)
  if (!mayLosePrimary(members, context)) return checkIsolation(product, members, operators, context)
  const noFailover = {
    outcome: 'manual',
    reason: 'Le primaire est perdu, et rien ne promeut un réplica : plus d’écritures.',
  } as const
  if (obstacle)
    return {
      ...noFailover,
      cause: obstacle,
      summary: obstacle === 'api' ? 'pas de bascule sans API' : 'pas de bascule',
    }
  const returning = operators.filter(({ counts }) => counts.atEnd > 0)
  if (promotedBy === 'operator' && operators.length > 0 && returning.length === 0)
    return { ...noFailover, cause: 'primary', summary: 'pas de bascule sans opérateur' }
  const awaited = sum(operators, 'afterLoss') === 0 ? returning.at(0)?.report : undefined
  const plugins = listLostPlugins(members, context.all)
  const plugin = plugins.awaited.sort((a, b) => b.seconds - a.seconds).at(0)
  const blame = plugin && ({ cause: 'plugin', dependsOn: [plugin.id] } as const)
  if (plugin?.seconds === Infinity)
    return { ...noFailover, ...blame!, summary: `pas de bascule sans le plugin ${plugin.id.name}` }
  const waits = [awaited?.outageSeconds ?? 0, plugin?.seconds ?? 0, delayStartOf(members, context)]
  const outageSeconds = Math.max(...waits) + failoverDelayOf(members)
  const absent = [awaited && 'de l’opérateur', plugin && `du plugin ${qualifiedName(plugin.id)}`].filter(Boolean)
  const awaitedText = absent.length > 0 ? `, au retour ${absent.join(' et ')}` : ''
  const delay = outageSeconds > 0 ? ` après environ ${spanTextOfSeconds(outageSeconds)}${awaitedText}` : ''
  return {
    outcome: 'recovers',
    cause: 'election',
    ...blame,
    outageSeconds,
    summary: outageSeconds > 0 ? `bascule après ${spanTextOfSeconds(outageSeconds)}` : 'bascule du primaire',
    reason: `Un réplica prend le relais${delay}. ${describeLostWrites(product, members)}`,
    ...describeRestart(members, context),
    caveats: [
      ...caveatsWhere({
        'owner': promotedBy === 'operator' && operators.length === 0,
        'primary-service': promotedBy === 'voters' && product.operator !== undefined && returning.length === 0,
      }),
      ...plugins.caveats,
      ...(awaited?.caveats ?? []),
    ],
  }
}

/** PostgreSQL may take each confirmation from a replica beside the primary (cloudnative-pg, pull request 11144). */
function describeLostWrites({ promotedBy }: Product, members: Members): string {
  const losesReplica = sum(copiesOf(members), 'before') - sum(copiesOf(members), 'afterLoss') > 1
  // Redis, whose sentinels promote, has no synchronous replica.
  return losesReplica && promotedBy !== 'voters' && !members.every(({ workload }) => workload.isAsynchronous)
    ? 'Les dernières écritures sont perdues si la réplication est asynchrone, ou si seuls des réplicas synchrones de ce site les ont confirmées.'
    : 'Si la réplication est asynchrone, les dernières écritures sont perdues.'
}

const vmSecondsOf = (members: Members, context: ApplicationContext) =>
  context.restartSecondsOf(listLostPrimaries(members, context).map(pod => pod.node))

/** `failoverDelay` starts once the primary is seen as not Ready: its node is seen as lost, or has restarted. */
const delayStartOf = (members: Members, context: ApplicationContext) =>
  failoverDelayOf(members) > 0 ? Math.min(context.detectionSeconds, vmSecondsOf(members, context) ?? Infinity) : 0

/** What happens instead of a promotion if `failoverDelay` outlasts the restart of the primary's VM. */
function describeRestart(members: Members, context: ApplicationContext) {
  const vmSeconds = vmSecondsOf(members, context)
  if (vmSeconds === undefined || members.some(({ report }) => report.lostVolumes > 0)) return undefined
  const outageSeconds = vmSeconds + DEFAULT_STARTUP_DURATION / SECOND
  if (outageSeconds > failoverDelayOf(members)) return undefined
  const outage = spanTextOfSeconds(outageSeconds)
  return {
    cause: 'primary-restart',
    outageSeconds,
    summary: `redémarre après ${outage}`,
    reason: `Le primaire redémarre après environ ${outage}, sans perte, si sa VM revient avec son volume avant la fin de failoverDelay.`,
  } as const
}

/** The plugins that are left without a pod, with the time until each returns, and the doubts on them. */
function listLostPlugins(members: Members, all: Members) {
  const awaited = []
  const caveats: Caveat[] = []
  for (const { backends, isCertain } of members.flatMap(({ workload }) => workload.plugins ?? [])) {
    const servers = backends.map(i => all[i])
    if (sum(servers, 'afterLoss') > 0) continue
    if (!isCertain || servers.every(({ report }) => report.outcome === 'unknown')) caveats.push('plugin')
    // Barman's second pod is not Ready until it gets the Lease, so it cannot be told from a broken one.
    else if (servers.some(({ counts }) => counts.before > 0 && counts.before < counts.desired))
      caveats.push('plugin-standby')
    else {
      const { workload, report } = servers.find(({ counts }) => counts.atEnd > 0) ?? servers[0]
      awaited.push({ id: applicationIdOf(workload), seconds: report.outageSeconds ?? Infinity })
      caveats.push(...report.caveats)
    }
  }
  return { awaited, caveats }
}

function checkIsolation(
  { stopsIsolatedPrimary }: Product,
  members: Members,
  operators: Members,
  { controlPlaneObstacle }: ApplicationContext,
): Finding | undefined {
  const isIsolated = controlPlaneObstacle === 'api' && sum(members, 'afterLoss') < sum(members, 'before')
  if (!isIsolated || !stopsIsolatedPrimary) return undefined
  if (operators.some(({ workload }) => matches(stopsIsolatedPrimary.exceptWith, workload.traits))) return undefined
  return {
    outcome: 'manual',
    cause: 'api',
    summary: 'le primaire s’arrête de lui-même',
    reason:
      'Le primaire ne joint plus ni l’API ni certaines instances : il s’arrête de lui-même, sauf si isolationCheck est désactivé ou si l’opérateur est antérieur à la version 1.27.',
  }
}
