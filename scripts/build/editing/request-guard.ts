/**
 * Keeps other websites from editing the slides, which can hold code. CORS only hides the answer: a browser still sends
 * another site's POST of a form or of plain text.
 */
import type { IncomingMessage } from 'node:http'

const EDITING_URL = /^\/__(?:slidev|mcp)/i

/** Undefined for a request that may go on. */
export function refusalOf(request: IncomingMessage): { status: number; reason: string } | undefined {
  const isEditing = EDITING_URL.test(request.url ?? '')
  // Slidev's shared state, with its drawings, is also written by POST.
  const isPost = request.method === 'POST'
  if ((isEditing || isPost) && isFromAnotherOrigin(request))
    return { status: 403, reason: 'la demande vient d’un autre site.' }
  if (isEditing && isPost && !/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    return { status: 415, reason: 'la demande doit être en JSON.' }
}

/** A program other than a browser sends no origin. Behind a proxy, only the browser knows the page's own host. */
function isFromAnotherOrigin({ headers }: IncomingMessage): boolean {
  if (headers.origin === undefined || headers['sec-fetch-site'] === 'same-origin') return false
  return !URL.canParse(headers.origin) || new URL(headers.origin).host !== headers.host
}
