import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { loadRevisions } from '../../../sim/formats/revisions.ts'
import { createDeck } from '../../../tests/support/deck-files.ts'
import { emptyReport } from './build-report.ts'
import { closingLines } from './closing-lines.ts'

const ARCHIVE = 'sim/catalogue/revisions.json'

const scenario = (id: string) => ({
  id,
  title: 'Un essai',
  world: 'etcd',
  seed: 1,
  description: { sites: [{ name: 'A' }], links: [], members: [{ name: 'm1', site: 'A' }], clients: [] },
  story: [{ plus: 3_000_000, cue: 'Voici.' }],
})

const filesOf = (...paths: string[]) =>
  Object.fromEntries(paths.map(path => [`scenarios/${path}.json`, JSON.stringify(scenario('any'))]))

const archiveOf = (...scenarios: object[]) => JSON.stringify(scenarios.map(each => ({ at: [0], scenario: each })))

beforeEach(() => void vi.stubEnv('DECK_PUBLIC', '1'))
afterEach(() => vi.unstubAllEnvs())

it('leaves out the speakers’ scenarios that no published slide plays, archived or not', async () => {
  const [{ scenario: released }] = await loadRevisions()
  // The project has released `replication` and `three-zones`, with other words.
  const root = createDeck({
    'slides.md':
      '---\nscenario: played\nbeside: ./scenarios/top.json\n---\n\n---\nhide: true\nscenario: hidden\nbeside: replication\n---\n',
    ...filesOf('01/hidden', '01/played', 'top', '01/unplayed', 'labo/copy', 'labo/replication', 'labo/three-zones'),
    [ARCHIVE]: archiveOf(released, scenario('played'), scenario('deleted')),
  })
  expect(await closingLines(emptyReport(), root)).toEqual([
    expect.stringMatching(/publiés.: played, three-zones, top\.$/),
    expect.stringMatching(/: hidden, unplayed, copy, replication, deleted\.$/),
  ])
})
