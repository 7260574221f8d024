import { describe, expect, it } from 'vitest'
import { resolveBrowser, systemPaths, type Candidate, type Probes } from './browser.ts'

/** Fake probes for which only the `working` programs start. `tried` records the attempts in order. */
function fakeProbes(working: string[], environment?: string): { probes: Probes; tried: string[] } {
  const tried: string[] = []
  return {
    tried,
    probes: {
      environment: () => environment,
      playwright: () => [{ executablePath: 'playwright' }],
      system: () => [{ executablePath: 'chrome' }, { executablePath: 'chromium' }],
      npm: async () => [{ executablePath: 'packed', env: { LD_LIBRARY_PATH: 'libraries' } }],
      canStart: async ({ executablePath }: Candidate) => {
        tried.push(executablePath)
        return working.includes(executablePath)
      },
    },
  }
}

describe('resolveBrowser', () => {
  it('tries Playwright’s, then the system’s, then npm’s', async () => {
    const { probes, tried } = fakeProbes(['packed'])
    const browser = await resolveBrowser(probes)
    expect(tried).toEqual(['playwright', 'chrome', 'chromium', 'packed'])
    expect(browser).toMatchObject({ executablePath: 'packed', source: 'npm', env: { LD_LIBRARY_PATH: 'libraries' } })
  })

  it.each([
    [['playwright', 'chrome', 'packed'], 'playwright'],
    [['chrome', 'chromium', 'packed'], 'system'],
    [['chromium', 'packed'], 'system'],
  ])('with %j available, uses the %s browser', async (working, source) => {
    expect((await resolveBrowser(fakeProbes(working).probes)).source).toBe(source)
  })

  it('prefers DECK_BROWSER to any other', async () => {
    const { probes, tried } = fakeProbes(['mine', 'playwright'], 'mine')
    expect(await resolveBrowser(probes)).toMatchObject({ executablePath: 'mine', source: 'environment' })
    expect(tried).toEqual(['mine'])
  })

  it('does not fall back when DECK_BROWSER fails', async () => {
    const { probes, tried } = fakeProbes(['playwright'], 'mine')
    await expect(resolveBrowser(probes)).rejects.toThrow('DECK_BROWSER names “mine”, which does not start')
    expect(tried).toEqual(['mine'])
  })

  it('explains what to do when no browser is found', async () => {
    await expect(resolveBrowser(fakeProbes([]).probes)).rejects.toThrow(
      /install Chrome, Chromium or Edge, or set DECK_BROWSER/,
    )
  })

  it('keeps every browser off the network', async () => {
    for (const working of ['playwright', 'chrome', 'packed']) {
      const { args } = await resolveBrowser(fakeProbes([working]).probes)
      expect(args).toEqual(
        expect.arrayContaining([
          '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost',
          '--disable-background-networking',
          '--disable-component-update',
          '--disable-sync',
          '--no-first-run',
        ]),
      )
    }
  })
})

it.each([
  ['win32', 'C:\\x86\\Microsoft\\Edge\\Application\\msedge.exe'],
  ['darwin', '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge'],
  ['linux', 'microsoft-edge'],
] as const)('looks for Edge after Chrome on %s', (platform, edge) => {
  const paths = systemPaths(platform, { 'PROGRAMFILES(X86)': 'C:\\x86', 'PATH': '.' })
  expect(paths[0]).toMatch(/chrome/i)
  expect(paths).toContain(edge)
})
