/** The database, as the operator makes it from one of our files. */
import type { Cluster } from '../kubeadm/cluster.ts'
import { waitFor } from '../wait.ts'
import { ALL_WORKERS, FIRST_PRIMARY, OBSERVER, siteOf, VOLUMES_FOLDER, type Site } from './layout.ts'
import { databaseSpecOf, type Settings } from './settings.ts'

const OWNED = '-l cnpg.io/cluster=base'

/** The operator reads PostgreSQL's version from the name of an image, and its default may not be the one that runs. */
export async function installOperator(cluster: Cluster, manifest: string, postgresVersion: string): Promise<void> {
  cluster.hosts.lb.write('/root/operator.yaml', manifest)
  await cluster.kubectl('apply --server-side -f operator.yaml', OBSERVER)
  const image = `--from-literal POSTGRES_IMAGE_NAME=registre.example/cloudnative-pg/postgresql:${postgresVersion}`
  await cluster.kubectl(`-n cnpg-system create configmap cnpg-controller-manager-config ${image}`, OBSERVER)
}

export async function createDatabase(cluster: Cluster, settings: Settings): Promise<void> {
  const { instances, storage } = databaseSpecOf(settings)
  const apply = (input: object) => cluster.kubectl('apply -f -', { ...OBSERVER, input })
  await apply({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: storage.storageClass },
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: 'WaitForFirstConsumer',
  })
  // Only A has a volume at first, so that it gets the primary. The scheduler chooses the sites of the replicas.
  await apply(localVolume('a1', storage))
  cluster.hosts.lb.write('/root/base.yaml', settings.database)
  await waitFor('the operator to accept the database', () => cluster.kubectl('apply -f base.yaml', OBSERVER))
  await waitForStatus(cluster, `pvc ${FIRST_PRIMARY}`, 'phase', 'Bound')
  for (const node of ['b1', 'c1']) await apply(localVolume(node, storage))
  await waitForStatus(cluster, 'cluster base', 'readyInstances', instances)

  const password = atob(await cluster.kubectl('get secret base-app -o jsonpath={.data.password}', OBSERVER))
  for (const name of ALL_WORKERS) cluster.hosts[name].write('/root/.pgpass', `*:*:*:app:${password}\n`)
  await queryPrimary(cluster, 'CREATE TABLE purchases (id text)')
}

export async function removeDatabase(cluster: Cluster): Promise<void> {
  await cluster.kubectl('delete cluster base', OBSERVER)
  await cluster.kubectl(`delete pods ${OWNED} --force`, OBSERVER)
  await cluster.kubectl(`delete pvc,services,secrets,serviceaccounts ${OWNED} --ignore-not-found`, OBSERVER)
  await cluster.kubectl('delete pv --all', OBSERVER)
  for (const name of ALL_WORKERS)
    await waitFor('an empty disk', () => cluster.hosts[name].run(`rm -rf ${VOLUMES_FOLDER}; echo removed`))
}

/** Stops PostgreSQL in every pod, without a failover. */
export const stopDatabase = (cluster: Cluster) =>
  cluster.kubectl(`annotate cluster base 'cnpg.io/fencedInstances=["*"]'`, OBSERVER)

/** Asks the instance that the operator names as the primary. Connects from C, which never fails. */
export async function queryPrimary(cluster: Cluster, sql: string): Promise<string> {
  const pod = await cluster.kubectl('get cluster base -o jsonpath={.status.currentPrimary}', OBSERVER)
  const address = await cluster.kubectl(`get pod ${pod} -o jsonpath={.status.podIP}`, OBSERVER)
  return cluster.hosts.c1.run(`timeout 30 psql -XAt -v ON_ERROR_STOP=1 -h ${address} -U app`, sql)
}

export async function readInstances(cluster: Cluster): Promise<Record<string, Site>> {
  const columns = '--no-headers -o custom-columns=:metadata.name,:spec.nodeName'
  const rows = await cluster.kubectl(`get pods -l cnpg.io/podRole=instance ${columns}`, OBSERVER)
  return Object.fromEntries([...rows.matchAll(/(\S+) +(\S+)/g)].map(([, pod, node]) => [pod, siteOf(node)]))
}

export const waitForStatus = (cluster: Cluster, object: string, field: string, value: string | number) =>
  waitFor(`${object} to have ${field} ${value}`, () =>
    cluster.kubectl(`wait ${object} --for 'jsonpath={.status.${field}}=${value}'`, OBSERVER),
  )

function localVolume(node: string, { storageClass, size }: { storageClass: string; size: string }) {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }]
  const spec = {
    storageClassName: storageClass,
    capacity: { storage: size },
    accessModes: ['ReadWriteOnce'],
    local: { path: VOLUMES_FOLDER },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
  }
  return { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: node }, spec }
}
