/**
 * A worker's requests to the API. Like a real kubelet, each Node has a single HTTP/2 connection through the API's VIP,
 * and keeps it for as long as the server answers pings.
 */
import { readFileSync } from 'node:fs'
import { connect, type ClientHttp2Session } from 'node:http2'
import { API_ENDPOINT } from '../layout.ts'

/** The defaults of the kubelet's Lease controller and of client-go. */
const REQUEST_LIMIT_MS = 10_000
const [PING_PERIOD_MS, PING_LIMIT_MS] = [30_000, 15_000]

const [ca, cert, key] = ['ca', 'cert', 'key'].map(name => readFileSync(`/etc/kubelet/${name}.pem`))
const sessions = new Map<string, ClientHttp2Session>()

function sessionOf(node: string): ClientHttp2Session {
  const current = sessions.get(node)
  if (current && !current.closed && !current.destroyed) return current
  const session = connect(`https://${API_ENDPOINT}`, { ca, cert, key }).on('error', () => {})
  const expire = (ms: number) => setTimeout(() => session.destroy(), ms)
  const handshake = expire(REQUEST_LIMIT_MS)
  const pings = setInterval(() => {
    const unanswered = expire(PING_LIMIT_MS)
    if (!session.destroyed) session.ping(() => clearTimeout(unanswered))
  }, PING_PERIOD_MS)
  session.once('connect', () => clearTimeout(handshake)).once('close', () => clearInterval(pings))
  sessions.set(node, session)
  return session
}

export function send<T>(node: string, method: string, path: string, body?: object): Promise<T> {
  const type = method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json'
  const headers = { ':method': method, ':path': path, 'content-type': type }
  const stream = sessionOf(node).request(headers, { signal: AbortSignal.timeout(REQUEST_LIMIT_MS), endStream: !body })
  if (body) stream.end(JSON.stringify(body))
  let [status, text] = [0, '']
  stream.on('response', response => (status = response[':status']!)).on('data', chunk => (text += chunk))
  return new Promise<string>((resolve, reject) => {
    stream.on('error', reject).on('close', () => {
      if (status >= 200 && status < 300) resolve(text)
      else reject(new Error(`${method} ${path}: ${status} ${text}`))
    })
  }).then(json => JSON.parse(json) as T)
}
