/** Properties of the rows and the headlines, on random reports whose dependencies may form chains and cycles. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { isStopped, OUTCOMES } from './model/outcomes.ts'
import type { ApplicationReport, Outcome, Report, WorkloadReport, ZoneReport } from './model/types.ts'
import { listHeadlines, sortZones } from './wording/summary.ts'
import { listCells, tableOf } from './wording/table.ts'
import { isDoubtful } from './wording/text.ts'

const RUNS = { seed: 68, numRuns: 300 }
const SIZE = 6

const idOf = (i: number) => ({ namespace: 'shop', kind: 'Deployment', name: `part${i}` })
const lineOf = (i: number, outcome: Outcome, fields: Partial<ApplicationReport> = {}): ApplicationReport => ({
  ...idOf(i),
  outcome,
  cause: 'none',
  caveats: [],
  isPlatform: false,
  description: '',
  summary: `verdict${i}`,
  reason: '',
  ...fields,
})
const zoneOf = (zone: string, applications: readonly ApplicationReport[]): ZoneReport => ({
  zone,
  siteLabel: '',
  api: 'up',
  apiReason: '',
  controlPlane: lineOf(-1, 'serving'),
  applications,
  workloads: [],
})
const reportOf = (zones: ZoneReport[]) => ({ zones: sortZones(zones), isComplete: false }) as unknown as Report

const release = fc.constantFrom('one', 'two', undefined)
const part = fc.record({
  release,
  outcome: fc.constantFrom(...OUTCOMES, 'serving', 'serving', 'serving'),
  isPlatform: fc.boolean(),
  dependency: fc.constantFrom(undefined, undefined, undefined, 'le DNS'),
  caveats: fc.subarray(['storage' as const]),
  dependsOn: fc.array(fc.nat(SIZE - 1).map(idOf), { maxLength: 2 }),
})
const lines = fc
  .array(part, { minLength: 1, maxLength: SIZE })
  .map(parts => parts.map((each, i) => lineOf(i, each.outcome, each)))

it('gives a row the outcome of its worst part, and keeps any doubt unless it stops', () => {
  fc.assert(
    fc.property(lines, all => {
      for (const cell of listCells(zoneOf('a', all))) {
        const parts = all.filter(line => (line.release ?? line.name) === (cell.release ?? cell.name))
        expect(cell.outcome).toBe(OUTCOMES.find(outcome => parts.some(line => line.outcome === outcome)))
        expect(isDoubtful(cell)).toBe(!parts.some(isStopped) && parts.some(isDoubtful))
      }
    }),
    RUNS,
  )
})

it('tells the worst finding in the headline, and a stop of the DNS only if it stops', () => {
  fc.assert(
    fc.property(lines, all => {
      const [headline] = listHeadlines(reportOf([zoneOf('a', all)]))
      const has = (outcome: Outcome) => all.some(line => line.outcome === outcome)
      const [, expected] = (
        [
          [all.some(isStopped), /s’arrête/],
          [has('unknown'), /non évalué/],
          [all.some(isDoubtful), /à vérifier/],
          [has('degraded'), /service réduit/],
          [has('recovers'), /coupure/],
          [true, /aucun arrêt trouvé\.$/],
        ] as const
      ).find(([applies]) => applies)!
      expect(headline).toMatch(expected)
      expect(headline.includes('aucun arrêt')).toBe(!all.some(isStopped) && !has('unknown'))
      expect(headline.includes('le DNS')).toBe(all.some(line => line.dependency && isStopped(line)))
    }),
    RUNS,
  )
})

it('names the first failure of a tree of stops in each row that it reaches, or in the headline', () => {
  const victim = fc.record({ release, provider: fc.nat(), cause: fc.constantFrom('dependency', 'fencing', 'start') })
  fc.assert(
    fc.property(release, fc.array(victim, { minLength: 1, maxLength: SIZE }), (rootRelease, victims) => {
      const all = victims.map(({ provider, ...fields }, i) => {
        const id = idOf(provider % (i + 1))
        return lineOf(i + 1, 'down', { ...fields, dependsOn: [id], summary: `dépend de ${id.name}` })
      })
      const zone = zoneOf('a', [...all, lineOf(0, 'down', { release: rootRelease, summary: 'part0 perdu' })])
      const cells = listCells(zone)
      for (const { summary } of cells) expect(summary).toContain('part0')
      if (cells.length > 1) expect(listHeadlines(reportOf([zone]))[0]).toContain('part0')
    }),
    RUNS,
  )
})

it('tells of the part that loses pods, among those that keep serving', () => {
  const parts = [0, 1].map(i => lineOf(i, 'serving', { release: 'one', workloads: [idOf(i).name] }))
  const workloads = [0, 1].map(i => ({ ...idOf(i), lostPods: i }) as WorkloadReport)
  expect(listCells({ ...zoneOf('a', parts), workloads })[0].subject).toEqual(idOf(1))
})

it.each([
  ['Kafka', true],
  ['Deployment', false],
])('keeps the description of the %s that names a row: %s', (kind, isKept) => {
  const main = lineOf(0, 'serving', { kind, description: 'three votes' })
  const [cell] = listCells(zoneOf('a', [main, lineOf(1, 'serving', { release: main.name })]))
  expect(cell.description.includes(main.description)).toBe(isKept)
})

it('lists the sites in the same order in the headlines and in the columns', () => {
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...OUTCOMES), { minLength: 2, maxLength: 5 }), outcomes => {
      const report = reportOf(outcomes.map((outcome, i) => zoneOf(`site${i}`, [lineOf(0, outcome)])))
      expect(
        listHeadlines(report)
          .join()
          .match(/site\d/g),
      ).toEqual(tableOf(report).columns.map(({ zone }) => zone))
    }),
    RUNS,
  )
})
