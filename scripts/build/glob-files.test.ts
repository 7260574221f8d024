import { join } from 'node:path'
import { build, type Plugin, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { createDeck, write } from '../../tests/support/deck-files.ts'
import { sharedGlobFiles } from './glob-files.ts'

const FILE = 'node_modules/.slidev/virtual/import-glob.0123456789.ts'

it('waits for a file that another build is rewriting', async () => {
  const root = createDeck({ 'main.ts': `import text from './${FILE}'\nconsole.log(text)`, [FILE]: '' })
  const otherBuild: Plugin = {
    name: 'other-build',
    load(id) {
      if (id.endsWith(FILE)) setTimeout(() => write(root, { [FILE]: 'export default "rewritten"' }), 20)
    },
  }
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [otherBuild, sharedGlobFiles()],
    build: { write: false, rolldownOptions: { input: join(root, 'main.ts') } },
  })) as Rolldown.RolldownOutput
  expect(output[0].code).toContain('rewritten')
})
