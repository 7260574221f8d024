/** `sim audit`: reads a kubectl dump and returns a report on the loss of each site. `sim/cli.ts` does the I/O. */
import { partition } from 'es-toolkit/array'
import { auditCluster, canClearCluster } from './audit.ts'
import { toPlainText } from './input/objects.ts'
import { isEtcdAssumed, isLoadBalancerAssumed, isWitnessAssumed } from './model/infrastructure.ts'
import { InputError } from './model/limits.ts'
import { OUTCOMES } from './model/outcomes.ts'
import {
  countUnplacedNodes,
  labelOf,
  listSiteLabels,
  listSites,
  listSiteSetups,
  unifySiteNames,
} from './model/sites.ts'
import { findMisspeltSites, listNodeSites, NEW_SITE_MARK, parseMemberSites, withoutMark } from './model/typed-sites.ts'
import type { Answers, Cluster, Report, Setup } from './model/types.ts'
import { readCluster, type DumpFile } from './read-files.ts'
import { keepNamespaces, listFindings } from './wording/summary.ts'
import { formatReport } from './wording/text-report.ts'

interface Flags {
  readonly 'json'?: boolean
  readonly 'details'?: boolean
  readonly 'site'?: readonly string[]
  readonly 'site-label'?: string
  readonly 'etcd'?: string
  readonly 'load-balancer'?: string
  readonly 'failover'?: string
  readonly 'witness'?: string
  readonly 'storage-survives'?: boolean
  readonly 'storage-class'?: readonly string[]
  readonly 'namespace'?: readonly string[]
  readonly 'acknowledge'?: readonly string[]
}

const ACKNOWLEDGEMENT_PATTERN = new RegExp(`^(api|[^@=/]+/[^@=]+)(?:@([^=]+))?(?:=(${OUTCOMES.join('|')}))?$`)

/** `passes` is true if each listed finding, and each namespace or kind that the input lacks, is acknowledged. */
export async function runAudit(files: readonly DumpFile[], flags: Flags) {
  const cluster = await readCluster(files)
  const namespaces = splitList(flags.namespace)
  const unknownNamespace = namespaces.find(name => !cluster.workloads.some(({ namespace }) => namespace === name))
  if (unknownNamespace !== undefined)
    throw new InputError(`--namespace : l’export n’a aucune application dans « ${unknownNamespace} ».`)
  const acknowledgements = splitList(flags.acknowledge).map(parseAcknowledgement)
  const gaps = Object.values(cluster.missing ?? {}).flat()
  const isAccepted = (gap: string) =>
    acknowledgements.some(each => [gap, escapeName(gap)].some(name => each.name === `export/${name}`))
  const [acceptedGaps, openGaps] = partition(gaps, isAccepted)
  const setup = { cluster, answers: { ...toAnswers(cluster, flags), acceptedGaps } }
  const report = keepNamespaces(auditCluster(setup), namespaces)
  const findings = listUnacknowledged(report, acknowledgements)
  const unacknowledged = findings.map(({ name, site, outcome }) => `${name}@${site}=${outcome}`)
  const passes = canClearCluster(setup) && openGaps.length === 0 && unacknowledged.length === 0
  if (flags.json) return { passes, output: `${JSON.stringify({ ...report, unacknowledged })}\n` }
  const hints = [...listHints(setup, report), ...(flags.details ? [] : ['La raison de chaque verdict : --details'])]
  const text = formatReport(report, hints, flags.details)
  const remainder =
    acknowledgements.length > 0 ? `\nConstats non acquittés : ${unacknowledged.join(', ') || 'aucun'}.\n` : ''
  return { passes, output: text + remainder + suggestGapOption(openGaps) + suggestOption(findings) }
}

function suggestGapOption(gaps: readonly string[]): string {
  const value = gaps.map(gap => `export/${escapeName(gap)}`).join()
  return (
    value &&
    `\nSi vous ne pouvez pas compléter l’export, ajoutez cette option à la commande :\n--acknowledge ${value}\n`
  )
}

function suggestOption(findings: ReturnType<typeof listUnacknowledged>): string {
  const names = findings.filter(({ outcome }) => outcome === 'conditional').map(({ name }) => escapeName(name))
  const value = [...new Set(names)].map(name => `${name}=conditional`).join()
  return value && `\nUne fois les conditions vérifiées, ajoutez cette option à la commande :\n--acknowledge ${value}\n`
}

/** Leaves no character that a shell or `--acknowledge` would interpret. */
const escapeName = (name: string) => name.replace(/^\W|[^\w./-]/g, sign => `%${sign.charCodeAt(0).toString(16)}`)

/** The report names no option, because the page shows it too. */
function listHints(setup: Setup, { zones, storageClasses }: Report): string[] {
  const { cluster, answers } = setup
  const setups = listSiteSetups(setup)
  const labels = listSiteLabels(cluster).join(', ')
  const openClasses = storageClasses.filter(name => !Object.hasOwn(answers.storageClasses ?? {}, name))
  const nodeSites = listNodeSites(setup)
  const placesWithoutNode = listSites(setups[0]).filter(site => !nodeSites.includes(site))
  const hints = [
    (setups.length > 1 || listSites(setups[0]).length < 2 || countUnplacedNodes(setups[0]) > 0) &&
      `Les sites : --site SITE=NŒUDS ou --site-label LABEL${labels && ` (${labels})`}`,
    (isEtcdAssumed(setup) || zones.some(({ api }) => api === 'unknown')) &&
      'etcd : --etcd stacked, --etcd managed, ou le site de chaque membre s’il est externe',
    ...placesWithoutNode.map(
      place => `« ${place} » n’a aucun nœud, et compte comme un lieu à part. Si c’est un de vos sites, corrigez --etcd`,
    ),
    isLoadBalancerAssumed(setup) && 'Le load balancer de l’API : --load-balancer redundant|SITE',
    isWitnessAssumed(setup) && 'Le témoin du stockage : --witness elsewhere|SITE',
    ...openClasses.map(name => `Le stockage ${name} : --storage-class CLASSE=redundant|SITE`),
    cluster.workloads.some(({ membership }) => membership?.product.name === 'Longhorn') &&
      'Longhorn : exportez aussi replicas.longhorn.io et settings.longhorn.io',
  ]
  return hints.filter(hint => typeof hint === 'string')
}

const splitList = (values: readonly string[] = []) =>
  values
    .flatMap(value => value.split(/[,\n]/))
    .map(value => toPlainText(value.trim()))
    .filter(Boolean)

function parseAcknowledgement(text: string) {
  const match = ACKNOWLEDGEMENT_PATTERN.exec(text)
  if (match === null)
    throw new InputError('--acknowledge attend api ou NAMESPACE/NOM, puis au besoin @SITE et =OUTCOME.')
  return { name: match[1], site: match.at(2), outcome: match.at(3) }
}

function listUnacknowledged({ zones }: Report, known: readonly ReturnType<typeof parseAcknowledgement>[]) {
  return listFindings(zones).flatMap(({ zone, line: { namespace, outcome, workloads = [], ...line } }) => {
    const name = namespace ? `${namespace}/${line.name}` : 'api'
    // A finding on a whole set may have been acknowledged under the name of one of its workloads.
    const names = [name, escapeName(name), ...workloads.map(each => `${namespace}/${each}`)]
    const isKnown = known.some(
      each => names.includes(each.name) && (each.site ?? zone) === zone && (each.outcome ?? outcome) === outcome,
    )
    return isKnown ? [] : { name, site: zone, outcome }
  })
}

function toAnswers(cluster: Cluster, { site = [], etcd, failover = 'none', witness, ...flags }: Flags): Answers {
  if (failover !== 'none' && failover !== 'control-plane' && failover !== 'all')
    throw new InputError('--failover attend none, control-plane ou all.')
  const { 'site-label': siteLabel, 'load-balancer': loadBalancer, 'storage-survives': storageSurvives } = flags
  if (siteLabel !== undefined && !cluster.nodes.some(node => labelOf(node, siteLabel)))
    throw new InputError(
      `--site-label attend un label des nœuds. Candidats : ${listSiteLabels(cluster).join(', ') || 'aucun'}.`,
    )
  const answers = { ...parseNodeSites(cluster, site, siteLabel), failover } as const
  const knownSites = [
    ...cluster.nodes.map(node => node.zone),
    ...listNodeSites({ cluster, answers }),
    ...site.map(value => withoutMark(value.split('=')[0])),
  ]
  const isKeyword = etcd === undefined || etcd === 'stacked' || etcd === 'managed'
  const etcdSites = isKeyword ? [] : parseMemberSites(splitList([etcd.replaceAll('\t', ' ')]), { cluster, answers })
  if (loadBalancer !== undefined && !['redundant', ...knownSites, ...etcdSites].includes(loadBalancer))
    throw new InputError('--load-balancer attend redundant, ou le nom d’un site du cluster.')
  const isWitnessKnown = witness && ['elsewhere', ...knownSites, ...etcdSites].includes(witness)
  if (witness !== undefined && (failover === 'none' || !isWitnessKnown))
    throw new InputError('--witness attend elsewhere ou un site du cluster, et ne sert que si des VM basculent.')
  const storageClasses = parseStorageClasses(cluster, splitList(flags['storage-class']), knownSites)
  const places = { etcd: isKeyword ? etcd : etcdSites, loadBalancer, witness, storageClasses } as const
  return unifySiteNames(cluster, { ...answers, ...places, storageSurvives })
}

function parseNodeSites(cluster: Cluster, values: readonly string[], siteLabel?: string): Answers {
  const nodeSites = values.map(toPlainText).flatMap(value => {
    const [, name, nodes] = /^([^=]+)=(.+)$/.exec(value) ?? []
    if (!name) throw new InputError('--site attend SITE=NODE,NODE.')
    return splitList([nodes]).map(node => [node, name.trim()] as const)
  })
  const unknownNode = nodeSites.map(([name]) => name).find(name => !cluster.nodes.some(node => node.name === name))
  if (unknownNode !== undefined)
    throw new InputError(`--site : nœud inconnu, « ${unknownNode} ». Voyez kubectl get nodes.`)
  const sites = Object.fromEntries(nodeSites.map(([node, name]) => [node, withoutMark(name)]))
  const answers = unifySiteNames(cluster, { sites, siteLabel })
  const misspelt = findMisspeltSites({ cluster, answers }).find(({ typed, meant }) =>
    nodeSites.every(([, name]) => name !== NEW_SITE_MARK + typed && name !== NEW_SITE_MARK + meant),
  )
  if (misspelt)
    throw new InputError(
      `--site : « ${misspelt.typed} » et « ${misspelt.meant} » sont-ils le même site ? Si oui, écrivez-les de la même façon. Sinon, écrivez ${NEW_SITE_MARK}${misspelt.typed}.`,
    )
  return answers
}

function parseStorageClasses({ workloads }: Cluster, values: readonly string[], sites: readonly string[]) {
  const volumes = workloads.flatMap(({ pods }) => pods.flatMap(pod => pod.volumes))
  const classes = new Set(volumes.map(each => each.storageClass))
  const entries = values.map(value => value.split('='))
  if (entries.some(([name, site]) => !classes.has(name) || !['redundant', ...sites].includes(site)))
    throw new InputError(
      `--storage-class attend CLASSE=redundant ou CLASSE=SITE. Classes de l’export : ${[...classes].join(', ') || 'aucune'}.`,
    )
  return Object.fromEntries(entries) as Record<string, string>
}
