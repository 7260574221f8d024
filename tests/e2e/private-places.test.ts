/** The quickest public build: hash routes need no prerendered page. The long test searches every other output. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createDeck } from '../support/deck-files.ts'
import { runScript } from '../support/project.ts'
import { LISTED, placesFoundIn, placesListedIn, plantMarkers, SHOWN } from './private-places.ts'

it('a public build holds what the talk shows, and lists anything else that it holds', async () => {
  const root = plantMarkers(createDeck({}))
  const { ok, output } = await runScript(root, ['build', '--public', '--out=../site', '--router-mode=hash'])
  expect(ok, output).toBe(true)
  expect(await placesFoundIn(join(root, '../site'))).toEqual(Object.keys({ ...SHOWN, ...LISTED }))
  expect(placesListedIn(output)).toEqual(Object.keys(LISTED))
})
