import { execFileSync } from 'node:child_process'
import process from 'node:process'
import { renderUnicodeCompact } from 'uqr'
import { expect, it, vi } from 'vitest'
import { remotePassword } from './remote-address.ts'

it('makes a password for a bare --remote, and keeps it until the command ends', () => {
  const newPassword = () => {
    vi.stubEnv('DECK_REMOTE_PASSWORD', undefined)
    return remotePassword('')
  }
  const [former, password] = [newPassword(), newPassword()]
  expect(password).toMatch(/^\w{12}$/)
  expect(password).not.toBe(former)
  expect(['', 'mine', undefined].map(remotePassword)).toEqual([password, 'mine', undefined])
})

/** In a process of its own, since the plugin changes how Node resolves modules. */
function startPlugin(hasHashRouter: boolean): string {
  const script = `
    import { remoteAddress } from './remote-address.ts'
    globalThis.setTimeout = run => run()
    remoteAddress('a b', { hasHashRouter: ${hasHashRouter} }).configureServer({
      resolvedUrls: { network: ['http://192.0.2.1:3030/talk/'] },
      httpServer: { once: (event, listener) => listener() },
    })
    console.log(import.meta.resolve('public-ip'))`
  return execFileSync(process.execPath, ['--eval', script], { cwd: import.meta.dirname, encoding: 'utf8' })
}

it.each([
  [false, 'http://192.0.2.1:3030/talk/presenter/1?password=a%20b'],
  [true, 'http://192.0.2.1:3030/talk/?password=a%20b#/presenter/1'],
])('prints the phone’s address, and replaces the look-up of the public one (hash router: %s)', (hasHashRouter, url) => {
  const output = startPlugin(hasHashRouter)
  expect(output).toContain(renderUnicodeCompact(url, { border: 2 }))
  expect(output).toContain(url)
  expect(output).toMatch(/^data:.*publicIpv4/m)
})
