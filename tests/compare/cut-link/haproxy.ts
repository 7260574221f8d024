/** `npm run check:kubernetes -- --haproxy`: how haproxy.cfg chooses its site, on a real HAProxy. See README.md. */
import assert from 'node:assert/strict'
import { readFileSync, realpathSync, writeFileSync } from 'node:fs'
import process from 'node:process'
import type { Host } from '../hosts/host.ts'
import { Network } from '../hosts/network.ts'
import { BALANCER_FILE } from '../kubeadm/entry-point.ts'
import { findPrograms, versionOf } from '../programs.ts'
import { waitFor } from '../wait.ts'
import { HAPROXY, prepareBalancer } from './balancers.ts'
import { ADDRESSES, BALANCERS, WORKERS } from './layout.ts'
import { activeLinesOf, hashOfLines, settingsOf, withSite } from './settings.ts'

interface HaproxyRecord {
  readonly hash: string
  /** Those that passed with the file of this hash. */
  readonly versions: readonly string[]
}

const RECORD = new URL('haproxy.json', import.meta.url)
const NODE_PORT = 30080
const WORKER_SCRIPT = `http.createServer((_, response) => response.end(os.hostname())).listen(${NODE_PORT})`
/** Enough for the round robin to reach the workers of both sites twice, if it had them all. */
const REQUEST_COUNT = 8
const WAIT_MS = 20_000
/** The command of step 2 of `reprise.sh`. */
const VALIDATE = `haproxy -c -f ${BALANCER_FILE}`

export const readHaproxyRecord = () => JSON.parse(readFileSync(RECORD, 'utf8')) as HaproxyRecord

export const hashOfHaproxyFile = () => hashOfLines(activeLinesOf(settingsOf('files').haproxy))

export async function checkHaproxy({ record }: { record?: boolean }): Promise<void> {
  const { haproxy } = findPrograms(['haproxy', 'curl'], process.env.KUBE_BIN, 'Install HAProxy and curl.')
  const version = versionOf(haproxy, '-v')
  const programs = { haproxy, node: realpathSync(process.execPath) }
  const { hosts, close } = await Network.open({ hosts: ADDRESSES, programs, sharedPath: '/shared' })
  const file = settingsOf('files').haproxy
  for (const name of [...WORKERS.A, ...WORKERS.B]) await startWorker(hosts[name])
  for (const site of ['A', 'B'] as const) {
    const balancer = hosts[BALANCERS[site]]
    prepareBalancer(balancer)
    await balancer.powerOn()
    await checkRefusals(balancer, file)
    await checkWorkers(balancer, withSite(file, site), WORKERS[site])
    console.log(`HAProxy ${version} on ${site}: refuses a missing or wrong site, and serves only its own.`)
  }
  close()
  if (record) addToRecord(version)
}

async function startWorker(worker: Host): Promise<void> {
  await worker.powerOn()
  worker.start(['node', '--eval', WORKER_SCRIPT], '/var/log/shop.log')
  await waitFor(`the shop on ${worker.name}`, () => worker.run(`curl -fsS http://127.0.0.1:${NODE_PORT}`), WAIT_MS)
}

async function checkRefusals(balancer: Host, file: string): Promise<void> {
  const mistakes = {
    'the unedited file': file,
    'a file without a site': file.replace(/^ +setenv SITE .*/m, ''),
    'a site without a load balancer': withSite(file, 'C'),
    'a lower-case site': withSite(file, 'A').replace(/(?<=^ +setenv SITE )A/m, 'a'),
  }
  const start = `timeout 5 ${HAPROXY.join(' ')} -f ${BALANCER_FILE}`
  for (const [mistake, text] of Object.entries(mistakes)) {
    balancer.write(BALANCER_FILE, text)
    for (const command of [VALIDATE, start])
      await assert.rejects(balancer.run(command), /exit code 1:[^]*setenv SITE A/, `“${command}” accepts ${mistake}.`)
  }
}

async function checkWorkers(balancer: Host, file: string, workers: readonly string[]): Promise<void> {
  const request = () => balancer.run('curl -fsS http://127.0.0.1')
  const readChildren = () => balancer.run('pgrep --parent "$(cat /run/haproxy.pid)"')
  async function expectOwnWorkers() {
    await waitFor('HAProxy to serve the shop', request, WAIT_MS)
    const reached = new Set<string>()
    for (let i = 0; i < REQUEST_COUNT; i++) reached.add(await request())
    assert.deepEqual([...reached].sort(), workers)
  }
  balancer.write(BALANCER_FILE, file)
  await balancer.run(VALIDATE)
  balancer.start([...HAPROXY, '-f', BALANCER_FILE], '/var/log/haproxy.log')
  await expectOwnWorkers()

  const firstChild = await readChildren()
  await balancer.run('kill -USR2 "$(cat /run/haproxy.pid)"')
  await waitFor('HAProxy to reload', async () => !(await readChildren()).split('\n').includes(firstChild), WAIT_MS)
  await expectOwnWorkers()
}

function addToRecord(version: string): void {
  const hash = hashOfHaproxyFile()
  const previous = readHaproxyRecord()
  const stillValid = previous.hash === hash ? previous.versions : []
  const versions = [...new Set([...stillValid, version])].sort()
  writeFileSync(RECORD, `${JSON.stringify({ hash, versions })}\n`)
}
