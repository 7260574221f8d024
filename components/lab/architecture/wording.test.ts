import { expect, it } from 'vitest'
import { COMPARED } from '../../../sim/ui/architecture.ts'
import type { Failure, Outcome } from '../../../sim/ui/catalogue.ts'
import { MINUTE, SECOND } from '../../../sim/ui/numbers.ts'
import { failureTitle, outcomeLines, sameFailureText, summaryText } from './wording.ts'

const UNHARMED: Outcome = { api: 0, shop: 0, lost: 0, losesLag: false, databaseLoss: 'none', manual: false, phases: [] }

it.each([
  [{}, 'aucun arrêt, rien de perdu'],
  [{ shop: 51 * SECOND }, 'revient seul en 51 s, rien de perdu'],
  [{ api: 17 * SECOND }, 'seule l’API s’arrête, 17 s, rien de perdu'],
  [{ shop: 16 * MINUTE, manual: true }, 'un humain répare en 16 min, rien de perdu'],
  [{ shop: null, manual: true }, 'il faut un humain, ne revient pas seul'],
])('says who ends the outage of %o, and when', (change, expected) => {
  const texts = outcomeLines({ ...UNHARMED, ...change }).map(({ text }) => text.replaceAll(/\s/g, ' '))
  expect(texts.join(', ')).toBe(expected)
})

it.each([
  ['twoOne', 'A coupé de B', true],
  ['thirdZone', 'A coupé de B et\u00A0C', false],
  ['vmFailover', 'A coupé de B et\u00A0C', false],
  ['twoClusters', 'A coupé de B et du hub', false],
] as const)('names the sites that A is cut from in %s', (key, title, isLinkCut) => {
  expect(failureTitle('isolatedA', COMPARED[key])).toBe(title)
  expect(sameFailureText('isolatedA', COMPARED[key]) !== '').toBe(isLinkCut)
})

it('names the failures that wake somebody, once all are measured', () => {
  const summaryWith = (linkCut: Outcome | undefined) =>
    summaryText(
      new Map<Failure, Outcome | undefined>([
        ['lostA', UNHARMED],
        ['linkCut', linkCut],
      ]),
      COMPARED.thirdZone,
    ).replaceAll(/\s/g, ' ')
  const summary = summaryWith({ ...UNHARMED, shop: null, manual: true })
  expect(summary).toContain(failureTitle('linkCut', COMPARED.thirdZone))
  expect(summary).not.toContain(failureTitle('lostA', COMPARED.thirdZone))
  expect(summaryWith(undefined)).toBe('')
})
