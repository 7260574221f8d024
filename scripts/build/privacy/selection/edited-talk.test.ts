/**
 * Whatever the speakers edit, a published slide gets the scenarios that it had in rehearsal. This takes the build's
 * decision alone, edit by edit; `tests/e2e/published-as-rehearsed.long.test.ts` compares whole builds.
 */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath } from 'vite'
import { afterEach, expect, it, vi } from 'vitest'
import { loadCatalogue } from '../../../../sim/catalogue/files.ts'
import { sampleForSuite } from '../../../../tests/support/amount.ts'
import { createDeck } from '../../../../tests/support/deck-files.ts'
import { releasedTalk } from '../../../../tests/support/project.ts'
import { LONGER, renameTowns, rewordScenarios, setDurations, SHORTER } from '../../../../tests/support/talk-edits.ts'
import { readPublishedSlides, ROOT } from '../../../deck/deck.ts'
import { publishedScenarioTest } from '../../../deck/scenarios/published.ts'
import type { Module } from './graph.ts'
import { mentionsInModules } from './pages.ts'

/** `<Hypervisors>` plays these, although no header names them. */
const CHART = { file: 'components/figure/study/recoveries.ts', ids: ['local', 'replicated', 'stretched'] }

const durationEdits = [SHORTER, LONGER].flatMap(durations =>
  Object.entries(durations).map(([key, value]) => ({
    name: `${key}: ${value}`,
    apply: (root: string) => setDurations(root, { [key]: value }),
  })),
)
const EDITS = [
  ...sampleForSuite(durationEdits.slice(0, -1), 0),
  ...durationEdits.slice(-1),
  { name: 'a word in each scenario', apply: rewordScenarios },
  ...sampleForSuite([{ name: 'other towns', apply: renameTowns }], 0),
]

function idsLoadedByChart(): string[] {
  // Vite's ids have forward slashes, on Windows too.
  const module = { id: normalizePath(join(ROOT, CHART.file)) } as Module
  return mentionsInModules([module], new Map(), ROOT).flatMap(({ text }) => text ?? [])
}

afterEach(() => vi.unstubAllEnvs())

it.each(EDITS)('after $name, the site has every scenario that a published slide plays', async ({ apply }) => {
  const root = createDeck({})
  cpSync(releasedTalk(), root, { recursive: true })
  apply(root)
  const headers = (await readPublishedSlides(root)).flatMap(({ frontmatter: { scenario, beside } }) => [
    scenario,
    beside,
  ])
  const played = new Set([...headers.flatMap(id => id ?? []), ...CHART.ids.map(id => `mono-cp-${id}`)])
  const catalogues = await Promise.all([...played].map(only => loadCatalogue({ root, only })))
  expect(catalogues.flatMap(({ errors }) => errors)).toEqual([])
  vi.stubEnv('DECK_PUBLIC', '1')
  const isPublished = await publishedScenarioTest(root, idsLoadedByChart())
  const published = catalogues.flatMap(({ scenarios }) => scenarios).filter(isPublished)
  expect(published.map(({ id }) => id)).toEqual([...played])
})
