/** The audit's form, where a user without a kubectl dump counts machines per site. */

export const SITE_FIELDS = {
  controlPlanes: { label: 'Control planes', max: 5 },
  workers: { label: 'Workers', max: 50 },
  databases: { label: 'Instances de la base', max: 3 },
  controllers: { label: 'Contrôleurs Kafka', max: 3 },
  brokers: { label: 'Brokers Kafka', max: 4 },
  masters: { label: 'Masters Elasticsearch', max: 3 },
  dataNodes: { label: 'Nœuds de données Elasticsearch', max: 4 },
} as const
export type SiteField = keyof typeof SITE_FIELDS

export const SETTING_FIELDS = {
  replicationFactor: { label: 'Kafka, replication.factor', min: 1, max: 12 },
  minInsyncReplicas: { label: 'Kafka, min.insync.replicas', min: 1, max: 12 },
  shardReplicas: { label: 'Elasticsearch, number_of_replicas', min: 0, max: 5 },
} as const

export interface Form extends Record<keyof typeof SETTING_FIELDS, number> {
  sites: ({ name: string } & Record<SiteField, number>)[]
  hasOperator: boolean
  awareness: boolean
}

export const createForm = (): Form => ({
  sites: [
    { name: 'A', controlPlanes: 2, workers: 2, databases: 1, controllers: 2, brokers: 2, masters: 2, dataNodes: 1 },
    { name: 'B', controlPlanes: 1, workers: 2, databases: 1, controllers: 1, brokers: 2, masters: 1, dataNodes: 1 },
    { name: 'C', controlPlanes: 0, workers: 0, databases: 0, controllers: 0, brokers: 0, masters: 0, dataNodes: 0 },
  ],
  hasOperator: true,
  replicationFactor: 4,
  minInsyncReplicas: 2,
  shardReplicas: 1,
  awareness: true,
})

export const listMachines = ({ sites }: Form, field: SiteField, prefix: string) =>
  sites
    .flatMap(site => new Array<string>(site[field]).fill(site.name))
    .map((site, i) => ({ name: `${prefix}${i + 1}`, site }))
