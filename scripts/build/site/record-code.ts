/**
 * `npm run known-code`: records the layers, layouts, setup files and slide components of this checkout as the project's
 * own, which the build may run. It cannot tell a speaker's code from a contributor's, so no build calls it.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runCommand } from '../../main.ts'
import { ROOT } from '../../deck/deck.ts'
import recorded from '../../deck/modules/known-code.json' with { type: 'json' }
import { findOwnCode, newCodeOf } from '../../deck/modules/own-code.ts'

await runCommand('known-code', () => {
  const current = findOwnCode(ROOT, recorded.components)
  writeFileSync(join(ROOT, 'scripts/deck/modules/known-code.json'), `${JSON.stringify(current, null, 2)}\n`)
  const added = newCodeOf(current, recorded)
  console.log(added.length > 0 ? `The build will now run the code of: ${added.join(', ')}.` : 'No new code to record.')
})
