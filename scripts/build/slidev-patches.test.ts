import { globSync, readFileSync } from 'node:fs'
import { compileScript, parse } from 'vue/compiler-sfc'
import { build, type Plugin, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { PATCHED_SLIDEV, editorPatches, redirectImport, replaceCode } from './slidev-patches.ts'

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
  await expect(bundle(patch)).rejects.toThrow(new RegExp(`“example”.*${PATCHED_SLIDEV}`))
})

it('names the installed version of Slidev as the one to return to', () => {
  expect(PATCHED_SLIDEV).toBe(manifest.devDependencies['@slidev/cli'])
})

// No build applies these, since they are for the development server.
it('applies every editor patch to the installed Slidev, whose components still compile', () => {
  const paths = globSync('node_modules/@slidev/client/{composables,internals,pages,setup}/*').map(path =>
    path.replaceAll('\\', '/'),
  )
  const patched = new Map<string, string>()
  for (const { name, transform } of editorPatches()) {
    const { filter, handler } = transform as { filter: { id: RegExp }; handler: (source: string) => { code: string } }
    const path = paths.find(each => filter.id.test(each)) ?? expect.fail(`${name} matches no file`)
    const server = { environment: { mode: 'dev' }, error: (message: string) => expect.fail(message) }
    patched.set(path, handler.call(server, patched.get(path) ?? readFileSync(path, 'utf8')).code)
  }
  const components = [...patched].filter(([path]) => path.endsWith('.vue'))
  expect(components).toHaveLength(3)
  for (const [id, code] of components) {
    const { content } = compileScript(parse(code).descriptor, { id, inlineTemplate: true })
    expect(content.match(/_ctx\.(?!__)\w+/g), `names that the template of ${id} no longer finds`).toBeNull()
    expect(content, 'Slidev’s own saving').not.toMatch(/\bupdate\(/)
  }
})
