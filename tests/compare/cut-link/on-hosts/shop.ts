/**
 * The shop, for every pod of a worker. `/` needs nothing; `/sante` and `/achat/ID` write through the database's
 * Service, in sessions that stay open, as a connection pool's do. `/nom` only resolves that Service's name, as each new
 * session must. `/cancel/ID` and `/readWarning/ID` cancel a write that waits, as a driver's query timeout can.
 *
 * Argument: the Service's name.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import process from 'node:process'
import { text } from 'node:stream/consumers'

/** Less than customers and keepalived wait. */
const LIMIT_MS = 1_800
const CANCEL_MS = 1_000

const [databaseName] = process.argv.slice(2)
const psqlArgs = ['-XqAtw', '-v', 'ON_ERROR_STOP=1', '-h', databaseName, '-U', 'app']
const idleSessions = new Set<ReturnType<typeof openSession>>()

function openSession() {
  const child = spawn('psql', psqlArgs, { stdio: ['pipe', 'pipe', 'ignore'] })
  child.stdin.on('error', () => {})
  return child
}

async function write(id: string): Promise<boolean> {
  const [session = openSession()] = idleSessions
  idleSessions.delete(session)
  // psql prints the second result only once the first statement is committed.
  session.stdin.write(`INSERT INTO purchases VALUES ('${id}');\nSELECT 1;\n`)
  const isCommitted = await once(session.stdout, 'data', { signal: AbortSignal.timeout(LIMIT_MS) }).then(
    () => true,
    () => false,
  )
  if (isCommitted) idleSessions.add(session)
  else session.kill('SIGKILL')
  return isCommitted
}

/** Another session cancels the query, because psql hides the server's answer after a cancel request of its own. */
async function writeOrCancel(id: string): Promise<{ succeeds: boolean; hasWarning: boolean }> {
  const run = (sql: string) => spawn('psql', [...psqlArgs, '-c', sql], { timeout: LIMIT_MS, killSignal: 'SIGKILL' })
  const child = run(`BEGIN; INSERT INTO purchases VALUES ('${id}'); COMMIT`)
  const cancel = `SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE query LIKE 'BEGIN%${id}%'`
  const timer = setTimeout(run, CANCEL_MS, cancel)
  const [[code], messages] = await Promise.all([once(child, 'exit'), text(child.stderr)])
  clearTimeout(timer)
  return { succeeds: code === 0, hasWarning: messages.includes('canceling wait for synchronous replication') }
}

/** In a process of its own, since lookups that hang would use up Node's threads and delay the next ones. */
async function resolveName(): Promise<boolean> {
  const child = spawn('getent', ['ahosts', databaseName], { stdio: 'ignore', timeout: LIMIT_MS })
  const [code] = await once(child, 'exit')
  return code === 0
}

async function serve(url: string): Promise<boolean> {
  const [, page, id = page] = /^\/(\w+)(?:\/([\w-]+))?$/.exec(url) ?? []
  if (page === undefined) return true
  if (page === 'nom') return resolveName()
  if (page === 'achat' || page === 'sante') return write(id)
  const { succeeds, hasWarning } = await writeOrCancel(id)
  return succeeds && !(page === 'readWarning' && hasWarning)
}

createServer(async ({ url = '' }, response) => response.writeHead((await serve(url)) ? 200 : 503).end()).listen(8080)
