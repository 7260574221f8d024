/**
 * Normalizes the configured public URL: adds a missing scheme and removes trailing slashes. Returns '' for blank input
 * and null for an invalid URL.
 */
export function normalizePublicUrl(input: string): string | null {
  const trimmed = input.trim()
  if (trimmed === '') return ''
  // “exemple.org:8080” has a port, not a scheme.
  const withScheme = /^[a-z][a-z\d+.-]*:(?!\d)/i.test(trimmed)
    ? trimmed
    : `${/^(?:localhost|127\.|\[)/.test(trimmed) ? 'http' : 'https'}://${trimmed.replace(/^\/\//, '')}`
  let url: URL
  try {
    url = new URL(withScheme)
  } catch {
    return null
  }
  const { protocol, hostname, search, hash, href } = url
  const isHost = /[.:]/.test(hostname) || hostname === 'localhost'
  if (!/^https?:$/.test(protocol) || !isHost || search || hash) return null
  return href.replace(/\/+$/, '')
}
