/** What the check does on the worker of a replaced primary, when that worker comes back. */
import type { Host } from '../hosts/host.ts'
import { VOLUMES_FOLDER } from './layout.ts'
import { follow, POSTGRES_UID } from './programs.ts'

/** Prints PostgreSQL's answer to a write on each pod of the worker, five times a second. */
const WRITE_TO_EACH_POD = `while sleep 0.2; do
  for address in $(ip route | awk '/ dev pod/ { print $1 }'); do
    PGCONNECT_TIMEOUT=2 psql -Xw -h $address -U app -c "INSERT INTO purchases VALUES ('direct')" 2>&1
  done
done`

/** Counts the writes that a database on this worker accepts, or refuses as a replica, while `task` runs. */
export async function tryWrites<T>(worker: Host, task: () => Promise<T>) {
  const writing = new AbortController()
  const counts = { accepted: 0, refused: 0 }
  follow(worker, ['bash', '-c', WRITE_TO_EACH_POD], writing.signal, line => {
    if (line.startsWith('INSERT')) counts.accepted++
    if (line.includes('read-only transaction')) counts.refused++
  })
  const result = await task().finally(() => writing.abort())
  return { ...counts, result }
}

/** Returns the folder of the copy. */
export async function copyVolume(worker: Host, pod: string): Promise<string> {
  const copy = `/var/lib/copy-of-${pod}`
  await worker.run(`cp --archive ${VOLUMES_FOLDER}/${pod} ${copy}`)
  return copy
}

/** Opens the volume with PostgreSQL alone. The operator's configuration is replaced, since it needs the pod's files. */
export async function readPurchasesOfVolume(worker: Host, volume: string): Promise<Set<string>> {
  const script = `cd ${volume}/pgdata
    chmod 700 .
    rm --force postmaster.pid
    echo 'dynamic_shared_memory_type = mmap' > postgresql.conf
    setpriv --reuid ${POSTGRES_UID} --regid ${POSTGRES_UID} --clear-groups postgres --single -D . app > /dev/null
    cat ${volume}/purchases.txt`
  return new Set((await worker.run(script, `COPY purchases TO '${volume}/purchases.txt'\n`)).split('\n'))
}
