/** Scenario files of each format load to the scenario that their release made of them. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadScenarioFile } from '../../sim/catalogue/load.ts'
import { readScenario } from '../../sim/formats/scenario-file.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { createDeck } from '../support/deck-files.ts'
import { parseArchive, unpackArchive } from '../support/text-archive.ts'
import { readStored, readStoredJson, storedPath } from './read.ts'

it.each(readStoredJson<Scenario[]>('scenarios/json-36fe56c.json'))(
  'a JSON file of $world loads unchanged and plays to its end',
  async scenario => {
    const file = await readScenario(JSON.stringify(scenario), { fileName: `${scenario.id}.json`, play: true })
    expect(file.ok ? file.scenario : file.error).toEqual(scenario)
  },
)

it.each(readdirSync(storedPath('scenarios/files')))('%s plays to its end', async fileName => {
  expect(await readScenario(readStored(`scenarios/files/${fileName}`), { fileName, play: true })).toMatchObject({
    ok: true,
  })
})

// The first folder has `extends`, `expect` and `durees.yaml`. The second has each field that came later.
describe.each(['d61fc179', 'e819cf64'])('the folder of %s', release => {
  const root = unpackArchive(storedPath(`scenarios/folder-${release}.txtar`))

  it.each(readStoredJson<{ path: string; scenario: Scenario }[]>(`scenarios/folder-${release}.json`))(
    'gives the same scenario for $path',
    async ({ path, scenario }) => {
      expect(await loadScenarioFile(join(root, path))).toEqual({ ok: true, scenario, warnings: [] })
    },
  )
})

it('gives a default to each duration that the durees.yaml of d61fc179 lacks', async () => {
  const [older, newer] = ['d61fc179', 'e819cf64'].map(release =>
    parseArchive(readStored(`scenarios/folder-${release}.txtar`)),
  )
  const root = createDeck({ ...newer, 'scenarios/durees.yaml': older['scenarios/durees.yaml'] })
  const users = Object.keys(newer).filter(path => /\$app(?:Failover|Restore)/.test(newer[path]))
  expect(users).not.toEqual([])
  for (const path of users) expect(await loadScenarioFile(join(root, path)), path).toMatchObject({ ok: true })
})
