import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildIfChanged } from './last-build.ts'

let root: string

function write(path: string, text = 'changed'): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

const remove = (path: string) => rmSync(join(root, path), { recursive: true })

function build(): Promise<string[]> {
  write('dist/index.html', 'page')
  write('dist/assets/a.js', 'script')
  return Promise.resolve(['a warning'])
}

const isBuilt = async (args: string[] = []) =>
  (await buildIfChanged(root, join(root, 'dist'), args, build)) === undefined

beforeEach(async () => {
  root = join(mkdtempSync(join(tmpdir(), 'start-')), 'talk')
  write('slides.md', 'one')
  write('pages/a.md', 'scenario: ../../shared/Mon scénario.yaml # ours\nbeside: ../shared/later.yaml')
  write('setup/main.ts', "import '../../shared/module'\nimport '../../shared/folder'")
  write('scenarios/b.yaml', `extends: ${join(root, '../shared/absolute.yaml')}`)
  write('../shared/Mon scénario.yaml', 'extends: ../bases/base.yaml')
  for (const path of [
    'bases/base.yaml',
    'shared/module.ts',
    'shared/folder/index.ts',
    'shared/absolute.yaml',
    'linked/a.png',
    'theme/styles/index.css',
  ])
    write(`../${path}`, 'one')
  write('public/logo.png', 'one')
  for (const path of ['.package-lock.json', 'vue/package.json', 'vue/index.js', '@slidev/cli/package.json'])
    write(`node_modules/${path}`, 'one')
  symlinkSync(join(root, '../theme'), join(root, 'node_modules/slidev-theme-ours'), 'junction')
  symlinkSync(join(root, '../linked'), join(root, 'public/photos'), 'junction')
  symlinkSync(join(root, '../linked'), join(root, '../linked/loop'), 'junction')
  await buildIfChanged(root, join(root, 'dist'), [], build)
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(dirname(root), { recursive: true })
})

it('skips the build of an unchanged deck, and returns its warnings', async () => {
  const spy = vi.fn(build)
  expect(await buildIfChanged(root, join(root, 'dist'), [], spy)).toEqual(['a warning'])
  expect(spy).not.toHaveBeenCalled()
})

it('ignores what does not feed the build', async () => {
  for (const path of [
    '.git/HEAD',
    'dist/.git/HEAD',
    'exports/deux-sites-trois-voix.pdf',
    'private/site/index.html',
    'node_modules/.vite/a',
    '../shared/other.yaml',
  ])
    write(path)
  write('slides.md', 'one')
  vi.stubEnv('WINDOWID', '42')
  expect(await isBuilt()).toBe(false)
})

it('does not visit the files inside an installed package', async () => {
  for (const path of ['vue/index.js', '@slidev/cli/dist/cli.mjs']) write(`node_modules/${path}`)
  expect(await isBuilt()).toBe(false)
})

it('builds after the installation of another version whose manifest has the same size', async () => {
  write('node_modules/vue/package.json', 'two')
  utimesSync(join(root, 'node_modules/vue/package.json'), 1, 1)
  expect(await isBuilt()).toBe(true)
})

it.each([
  'slides.md',
  'public/logo.png',
  'public/dist/new.png',
  'any folder/photo.jpg',
  'exports/schema.png',
  '.env',
  'node_modules/.package-lock.json',
  'node_modules/vue/package.json',
  'node_modules/@slidev/cli/package.json',
  'node_modules/added/package.json',
  '../theme/styles/index.css',
  '../linked/a.png',
  '../shared/Mon scénario.yaml',
  '../shared/later.yaml',
  '../shared/module.ts',
  '../shared/folder/index.ts',
  '../shared/absolute.yaml',
  '../bases/base.yaml',
  'dist/index.html',
  'dist/other.html',
])('builds once after %s is written', async path => {
  write(path)
  expect([await isBuilt(), await isBuilt()]).toEqual([true, false])
})

it.each(['public/logo.png', '../bases', 'node_modules/vue', 'dist', 'dist/assets/a.js'])(
  'builds once after %s is deleted',
  async path => {
    remove(path)
    expect([await isBuilt(), await isBuilt()]).toEqual([true, false])
  },
)

it('notices an edit that keeps the size and date of a file', async () => {
  const { atime, mtime } = statSync(join(root, 'slides.md'))
  write('slides.md', 'two')
  utimesSync(join(root, 'slides.md'), atime, mtime)
  expect(await isBuilt()).toBe(true)
})

it('builds for other options, and again for the first ones', async () => {
  const base = ['--base', '/talk/']
  expect([await isBuilt(base), await isBuilt(base), await isBuilt()]).toEqual([true, false, true])
})

it.each(['DECK_CUT', 'DECK_PUBLIC', 'DECK_URL', 'VITE_ANY'])('builds when %s changes', async name => {
  vi.stubEnv(name, '33')
  expect([await isBuilt(), await isBuilt()]).toEqual([true, false])
})

it('does not remember a build that failed', async () => {
  write('slides.md')
  await expect(buildIfChanged(root, join(root, 'dist'), [], () => Promise.reject(new Error('broken')))).rejects.toThrow(
    'broken',
  )
  expect(await isBuilt()).toBe(true)
})

it('does not remember a build during which a file was saved', async () => {
  write('slides.md', 'two')
  await buildIfChanged(root, join(root, 'dist'), [], () => build().finally(() => write('slides.md', 'three')))
  write('slides.md', 'two')
  expect(await isBuilt()).toBe(true)
})

it('builds when its record is damaged or cannot be written', async () => {
  write(`node_modules/.cache/${readdirSync(join(root, 'node_modules/.cache'))[0]}`, '{"inp')
  expect(await isBuilt()).toBe(true)
  remove('node_modules/.cache')
  write('node_modules/.cache')
  expect(await isBuilt()).toBe(true)
})
