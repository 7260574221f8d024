/** The database, as the operator makes it from one of our files. */
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import { siteOfWorker, VOLUMES_FOLDER, type Site } from './layout.ts'
import { databaseSpecOf, type Storage } from './settings.ts'

const OWNED = '-l cnpg.io/cluster=base'

/** The operator reads PostgreSQL's version from the name of an image, and its default may not be the one that runs. */
export async function installOperator(bench: Bench, manifest: string, postgresVersion: string): Promise<void> {
  bench.hosts.lb.write('/root/operator.yaml', manifest)
  await bench.kubectl('apply --server-side -f operator.yaml')
  const image = `--from-literal POSTGRES_IMAGE_NAME=registre.example/cloudnative-pg/postgresql:${postgresVersion}`
  await bench.kubectl(`-n cnpg-system create configmap cnpg-controller-manager-config ${image}`)
}

/**
 * @param volumeGroups the workers that get a volume. An instance takes one before the next group exists,
 * so the first worker gets the primary. Within a group, the scheduler chooses.
 */
export async function createDatabase(bench: Bench, database: string, volumeGroups: readonly string[][]): Promise<void> {
  const { instances, storage } = databaseSpecOf({ database })
  await bench.kubectl('apply -f -', {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: storage.storageClass },
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: 'WaitForFirstConsumer',
  })
  bench.hosts.lb.write('/root/base.yaml', database)
  await waitFor('the operator to accept the database', () => bench.kubectl('apply -f base.yaml'))
  for (const [index, workers] of volumeGroups.entries()) {
    await addVolumes(bench, workers, storage)
    await bench.waitForStatus(`pvc base-${index + 1}`, 'phase', 'Bound')
  }
  await bench.waitForStatus('cluster base', 'readyInstances', instances)

  const password = atob(await bench.kubectl('get secret base-app -o jsonpath={.data.password}'))
  for (const name of bench.layout.workers) bench.hosts[name].write('/root/.pgpass', `*:*:*:app:${password}\n`)
  await queryPrimary(bench, 'CREATE TABLE purchases (id text)')
}

export async function addVolumes(bench: Bench, workers: readonly string[], storage: Storage): Promise<void> {
  for (const worker of workers) await bench.kubectl('apply -f -', localVolume(worker, storage))
}

export async function removeDatabase(bench: Bench): Promise<void> {
  await bench.kubectl('delete cluster base')
  await bench.kubectl(`delete pods ${OWNED} --force`)
  await bench.kubectl(`delete pvc,services,secrets,serviceaccounts ${OWNED} --ignore-not-found`)
  await bench.kubectl('delete pv --all')
  for (const name of bench.layout.workers)
    await waitFor('an empty disk', () => bench.hosts[name].run(`rm -rf ${VOLUMES_FOLDER}; echo removed`))
}

/** Stops PostgreSQL in every pod, without a failover. */
export const stopDatabase = (bench: Bench) => bench.kubectl(`annotate cluster base 'cnpg.io/fencedInstances=["*"]'`)

export interface Instance {
  readonly pod: string
  readonly worker: string
}

/** The instance that the operator names as the primary. */
export async function readPrimary(bench: Bench): Promise<Instance> {
  const pod = await bench.kubectl('get cluster base -o jsonpath={.status.currentPrimary}')
  return { pod, worker: await bench.kubectl(`get pod ${pod} -o jsonpath={.spec.nodeName}`) }
}

/** Connects from the primary's own worker, which no cut separates from it. */
export async function queryPrimary(bench: Bench, sql: string): Promise<string> {
  const { pod, worker } = await readPrimary(bench)
  const address = await bench.kubectl(`get pod ${pod} -o jsonpath={.status.podIP}`)
  return bench.hosts[worker].run(`timeout 30 psql -XAt -v ON_ERROR_STOP=1 -h ${address} -U app`, sql)
}

export const readPurchases = async (bench: Bench) =>
  new Set((await queryPrimary(bench, 'SELECT id FROM purchases')).split('\n'))

/** The primary comes first. */
export async function readInstances(bench: Bench): Promise<Record<string, Site>> {
  const primary = await readPrimary(bench)
  const columns = 'custom-columns=:metadata.name,:spec.nodeName'
  const table = await bench.kubectl(`get pods -l cnpg.io/podRole=instance --no-headers -o ${columns}`)
  const rows = [[primary.pod, primary.worker], ...table.split('\n').map(row => row.split(/\s+/))]
  return Object.fromEntries(rows.map(([pod, worker]) => [pod, siteOfWorker(worker)]))
}

/** By name, the UID of each volume claim: one that is deleted and created again gets another. */
export async function readVolumes(bench: Bench): Promise<Record<string, string>> {
  const table = await bench.kubectl(`get pvc ${OWNED} --no-headers -o custom-columns=:metadata.name,:metadata.uid`)
  return Object.fromEntries(table.split('\n').map(row => row.split(/\s+/)))
}

function localVolume(node: string, { storageClass, size }: Storage) {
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
