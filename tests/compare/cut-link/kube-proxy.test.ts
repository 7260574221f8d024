import { expect, it, onTestFinished, vi } from 'vitest'
import { requireSameZoneRules } from './kube-proxy.ts'
import { podSubnetOf, WORKERS } from './layout.ts'

const BOTH_SITES = [...WORKERS.A, ...WORKERS.B]

function rulesThatSendTo(workers: readonly string[]) {
  const targets = workers.map(
    (name, i) => `${i} : goto endpoint-AB12CD34-default/boutique/tcp/__${podSubnetOf(name)}.2/8080`,
  )
  return `numgen random mod ${workers.length} vmap { ${targets.join(', ')} }`
}

/** Returns the workers whose kube-proxy was restarted. */
async function checkWithB2SendingTo(workers: readonly string[], afterRestart = workers) {
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const restarted: string[] = []
  const hosts = Object.entries({ a1: WORKERS.A, a2: WORKERS.A, b1: WORKERS.B, b2: workers }).map(([name, targets]) => {
    const run = async () => {
      vi.advanceTimersByTime(60_000)
      return rulesThatSendTo(restarted.includes(name) ? afterRestart : targets)
    }
    return [name, { name, run, start: () => restarted.push(name) }]
  })
  await requireSameZoneRules({ hosts: Object.fromEntries(hosts) })
  return restarted
}

it('restarts only a kube-proxy whose rules cross the link', async () => {
  expect(await checkWithB2SendingTo(WORKERS.B)).toEqual([])
  expect(await checkWithB2SendingTo(BOTH_SITES, WORKERS.B)).toEqual(['b2'])
})

it('names the worker whose rules still cross the link, or cannot be read', async () => {
  await expect(checkWithB2SendingTo(BOTH_SITES)).rejects.toThrow(/b2.*PreferSameZone/)
  await expect(checkWithB2SendingTo([])).rejects.toThrow(/endpoints.*b2/)
})
