/** `npm run reference`: rewrites `docs/reference/`. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { scenarios } from '../../../sim/catalogue/index.ts'
import { runCommand } from '../../main.ts'
import { ROOT } from '../../deck/deck.ts'
import { referenceFiles } from './files.ts'

await runCommand('reference', async () => {
  for (const [name, text] of Object.entries(await referenceFiles(scenarios)))
    writeFileSync(join(ROOT, 'docs/reference', name), text)
})
