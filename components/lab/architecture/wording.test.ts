import { expect, it } from 'vitest'
import { COMPARED } from '../../../sim/ui/architecture.ts'
import type { Failure, Outcome } from '../../../sim/ui/catalogue.ts'
import { MINUTE, SECOND } from '../../../sim/ui/numbers.ts'
import { outcomeLines, sideEffectText, summaryText, thirdSiteText } from './wording.ts'

const UNHARMED: Outcome = { api: 0, shop: 0, lost: 0, losesLag: false, databaseLoss: 'none', manual: false, phases: [] }
const STUCK = { ...UNHARMED, shop: null, manual: true }
const SILENT_API = { from: 0, api: 'down', served: 'all', voters: [] } as const

it.each<[Partial<Outcome>, string]>([
  [{}, 'aucun arrêt, rien de perdu'],
  [{ shop: 51 * SECOND }, 'revient seul en 51 s, rien de perdu'],
  [{ api: 17 * SECOND }, 'API perturbée 17 s, rien de perdu'],
  [{ api: 17 * SECOND, phases: [SILENT_API] }, 'seule l’API s’arrête, 17 s, rien de perdu'],
  [{ shop: 16 * MINUTE, manual: true }, 'un humain répare en 16 min, rien de perdu'],
  [STUCK, 'il faut un humain'],
  [{ ...STUCK, lost: MINUTE, databaseLoss: 'lag' }, 'il faut un humain, derniers achats perdus, etcd perd 1 min'],
  [
    { otherEndings: { router: STUCK, both: STUCK, routerAndConnection: STUCK, all: STUCK } },
    'dépend du routeur, au pire, il faut un humain',
  ],
  [{ otherEndings: { all: STUCK } }, 'dépend du hasard, au pire, il faut un humain'],
  [{ otherEndings: { router: { ...UNHARMED, shop: 34 * SECOND } } }, 'revient seul en 34 s au plus, rien de perdu'],
])('says who ends the outage of %o, and when', (change, expected) => {
  const texts = outcomeLines({ ...UNHARMED, ...change }).map(({ text }) => text.replaceAll(/\s/g, ' '))
  expect(texts.join(', ')).toBe(expected)
})

it('speaks of a missing third site only to those who have none', () => {
  const cure = { changes: [], architecture: COMPARED.thirdZone, outcome: UNHARMED, worsened: [] }
  expect(thirdSiteText(cure, COMPARED.twoOne)).not.toBe('')
  expect(thirdSiteText(cure, COMPARED.vmFailover)).toBe('')
})

it('gives a longer outage beside the former one, and the cost that no card shows', () => {
  const [former, outcome] = [40, 50].map(seconds => ({ ...UNHARMED, shop: seconds * SECOND }))
  const worsened = [{ failure: 'lostB', former, outcome, parts: ['shop'] }] as const
  const cure = { changes: [], architecture: COMPARED.vmFailoverConditions, outcome: UNHARMED, worsened }
  expect(sideEffectText(cure)).toMatch(/50.*40/)
  expect(sideEffectText({ ...cure, worsened: [] })).toBe('')
  expect(sideEffectText({ ...cure, worsened: [], changes: ['failoverDelay'] })).toMatch(/bascule/)
})

it('says that nobody is woken only once every failure shows it, and repeats no card', () => {
  const summaryWith = (linkCut: Outcome | undefined) =>
    summaryText(
      new Map<Failure, Outcome | undefined>([
        ['lostA', UNHARMED],
        ['linkCut', linkCut],
      ]),
    ).replaceAll(/\s/g, ' ')
  expect(summaryWith(UNHARMED)).toMatch(/^Aucune(?!.*achats)/)
  expect(summaryWith({ ...UNHARMED, databaseLoss: 'lag' })).toMatch(/^Aucune.*achats/)
  expect(summaryWith(STUCK)).toBe('')
  expect(summaryWith({ ...UNHARMED, otherEndings: { router: STUCK } })).toBe('')
  expect(summaryWith(undefined)).not.toContain('Aucune')
})
