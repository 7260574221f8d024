import { build, type Plugin, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { redirectImport, replaceCode } from './slidev-patches.ts'

async function bundle(patch: Plugin): Promise<string> {
  const entry: Plugin = { name: 'entry', resolveId: id => id, load: id => (id === 'entry' ? 'alert("before")' : null) }
  const result = await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [patch, entry],
    build: { write: false, rollupOptions: { input: 'entry' } },
  })
  return (result as Rolldown.RolldownOutput).output[0].code
}

it('applies a patch that matches', async () => {
  expect(await bundle(replaceCode('example', /entry/, 'before', 'after'))).toContain('after')
})

it.each([
  ['the code changed', replaceCode('example', /entry/, 'other', 'after')],
  ['the file moved', replaceCode('example', /other/, 'before', 'after')],
  ['the import is gone', redirectImport('example', /other/, id => id)],
])('fails the build and names the patch when %s', async (_, patch) => {
  await expect(bundle(patch)).rejects.toThrow('“example”')
})
