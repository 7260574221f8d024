import { globSync, readFileSync } from 'node:fs'
import { build, normalizePath, type Plugin, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import manifest from '../../../package.json' with { type: 'json' }
import { appearancePatches } from './appearance.ts'
import { editorPatches } from './editors.ts'
import { PATCHED_SLIDEV, replaceCode, replaceModule } from './patch.ts'
import { bugPatches } from './slidev-bugs.ts'

type Hook = { filter: { id: RegExp }; handler: (source: string) => unknown }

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
  ['the import is gone', replaceModule('example', /other/, '/own.ts')],
])('fails the build and names the patch when %s', async (_, patch) => {
  await expect(bundle(patch)).rejects.toThrow(new RegExp(`“example”.*${PATCHED_SLIDEV}`))
})

it('names the installed version of Slidev as the one to return to', () => {
  expect(PATCHED_SLIDEV).toBe(manifest.devDependencies['@slidev/cli'])
})

// A build does not check these: they are for the development server, or for a component that a talk may not use.
const uncheckedPatches = [...editorPatches(), ...bugPatches(), ...appearancePatches()].filter(
  ({ apply, renderStart }) => apply === 'serve' || !renderStart,
)

it.each(uncheckedPatches)('$name finds its target in the installed Slidev', ({ resolveId, transform }) => {
  const files = globSync('node_modules/@slidev/client/{builtin,composables,internals,modules,pages}/*.{ts,vue}').map(
    normalizePath,
  )
  if (resolveId) {
    const imports = files.flatMap(file => readFileSync(file, 'utf8').match(/(?<= from ').+(?=')/g) ?? [])
    expect(imports).toContainEqual(expect.stringMatching((resolveId as Hook).filter.id))
    return
  }
  const { filter, handler } = transform as Hook
  const source = readFileSync(
    files.find(file => filter.id.test(file))!,
    'utf8',
  )
  expect(handler.call({ environment: {} }, source)).toHaveProperty('code')
})
