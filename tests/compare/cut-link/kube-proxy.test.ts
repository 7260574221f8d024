import { expect, it } from 'vitest'
import { requireSameZoneRules } from './kube-proxy.ts'
import { podSubnetOf, WORKERS } from './layout.ts'

function hostThatSendsTo(workers: readonly string[]) {
  const targets = workers.map(
    (name, i) => `${i} : goto endpoint-AB12CD34-default/boutique/tcp/__${podSubnetOf(name)}.2/8080`,
  )
  return { run: async () => `numgen random mod ${workers.length} vmap { ${targets.join(', ')} }` }
}

function checkWithB2SendingTo(workers: readonly string[]) {
  const [a, b, b2] = [WORKERS.A, WORKERS.B, workers].map(hostThatSendsTo)
  return requireSameZoneRules({ hosts: { a1: a, a2: a, b1: b, b2 } } as never)
}

it('names the worker whose rules cross the link, or cannot be read', async () => {
  await expect(checkWithB2SendingTo(WORKERS.B)).resolves.toBeUndefined()
  await expect(checkWithB2SendingTo([...WORKERS.A, ...WORKERS.B])).rejects.toThrow(/b2.*PreferSameZone/)
  await expect(checkWithB2SendingTo([])).rejects.toThrow(/endpoints.*b2/)
})
