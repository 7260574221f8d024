/** The quickest public build: hash routes need no prerendered page. The long test searches every other output. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createDeck } from '../support/deck-files.ts'
import { runScript } from '../support/project.ts'
import { placesFoundIn, plantMarkers, SHOWN } from './private-places.ts'

it('a build holds what the talk shows, and nothing that the speakers hold back', async () => {
  const root = plantMarkers(createDeck({}))
  const { ok, output } = await runScript(root, ['build', '--out=../site', '--router-mode=hash'])
  expect(ok, output).toBe(true)
  expect(await placesFoundIn(join(root, '../site'))).toEqual(Object.keys(SHOWN))
})
