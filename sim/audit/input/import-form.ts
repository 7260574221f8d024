/** Turns the counts of the audit's form into a cluster. */
import { ZONE_LABEL } from '../../worlds/platform/kubernetes/node-spec.ts'
import { listMachines, SITE_FIELDS, type Form, type SiteField } from '../form.ts'
import type { Cluster, ClusterNode, Workload } from '../types.ts'
import { InputError } from './limits.ts'

const OPERATOR_CHECK_INTERVAL_MICROS = 10_000_000

export function importForm(input: Form): Cluster {
  const fields = Object.keys(SITE_FIELDS) as SiteField[]
  const form = { ...input, sites: input.sites.filter(site => fields.some(field => site[field] > 0)) }
  validateForm(form)
  const workers = listMachines(form, 'workers', 'n')
  const workersOn = (site: string) => workers.filter(worker => worker.site === site).map(worker => worker.name)
  const databaseNodes = listMachines(form, 'databases', '').map(
    ({ site }, i) => workersOn(site)[i % workersOn(site).length],
  )
  const hasDatabase = databaseNodes.length > 0
  const operator =
    hasDatabase && form.hasOperator ? { workload: 'operateur', every: OPERATOR_CHECK_INTERVAL_MICROS } : undefined
  const workloads = [
    toWorkload(
      'Deployment',
      'web',
      form.sites.flatMap(site => workersOn(site.name).slice(0, 2)),
    ),
    toWorkload('StatefulSet', 'base', databaseNodes),
    toWorkload('Deployment', 'operateur', operator ? [workers[0].name] : []),
  ]
  return {
    nodes: [
      ...listMachines(form, 'controlPlanes', 'cp').map(machine => toNode(machine, true)),
      ...workers.map(machine => toNode(machine, false)),
    ],
    workloads: workloads.filter(workload => workload.desired > 0),
    otherPods: [],
    hasPods: true,
    webhooks: [],
    database: hasDatabase ? { workload: 'base', operator } : undefined,
    form,
  }
}

/** The page checks the range of each number; these rules span several fields. */
function validateForm({ sites, replicationFactor, minInsyncReplicas }: Form): void {
  const total = (field: SiteField) => sites.reduce((sum, site) => sum + site[field], 0)
  const hasOnlyOneOf = (a: SiteField, b: SiteField) => (total(a) === 0) !== (total(b) === 0)
  const rules: [isBroken: boolean, message: string][] = [
    [
      new Set(sites.map(site => site.name).filter(Boolean)).size < sites.length,
      'Donnez un nom différent à chaque site.',
    ],
    [total('workers') === 0, 'Il faut au moins un worker.'],
    [sites.some(site => site.databases > 0 && site.workers === 0), 'La base a besoin d’un worker sur son site.'],
    [hasOnlyOneOf('controllers', 'brokers'), 'Kafka a besoin de contrôleurs et de brokers.'],
    [
      total('brokers') > 0 && replicationFactor > total('brokers'),
      'Kafka demande plus de copies qu’il n’a de brokers.',
    ],
    [
      total('brokers') > 0 && minInsyncReplicas > replicationFactor,
      'Le minimum de Kafka dépasse son nombre de copies.',
    ],
    [hasOnlyOneOf('masters', 'dataNodes'), 'Elasticsearch a besoin de masters et de nœuds de données.'],
  ]
  for (const [isBroken, message] of rules) if (isBroken) throw new InputError(message)
}

function toNode({ name, site }: { name: string; site: string }, isControlPlane: boolean): ClusterNode {
  const taints = isControlPlane ? [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' } as const] : []
  const nodeFields = { labels: { [ZONE_LABEL]: site }, taints }
  return {
    name,
    zone: site,
    ready: true,
    runsApiServer: isControlPlane,
    runsEtcd: isControlPlane,
    components: {},
    nodeFields,
  }
}

function toWorkload(kind: 'Deployment' | 'StatefulSet', name: string, podNodes: string[]): Workload {
  const type =
    kind === 'Deployment' ? ({ kind: 'deployment' } as const) : ({ kind: 'statefulset', volume: 'zone' } as const)
  const model = { ...type, name, replicas: podNodes.length, on: podNodes }
  return {
    namespace: 'default',
    kind,
    name,
    desired: podNodes.length,
    priority: 0,
    model,
    caveats: [],
    role: 'application',
    traits: {},
    pods: podNodes.map((node, i) => ({ name: `${name}-${i}`, node, isPrimary: false, volumes: [] })),
  }
}
