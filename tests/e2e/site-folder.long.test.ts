/** The commands that write `dist/`, run beside the user's own files, and the one that serves it. */
import { execFile, spawn } from 'node:child_process'
import { existsSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { SLIDEV_BIN } from '../../scripts/build/slidev.ts'
import { listFiles } from '../../scripts/deck/files.ts'
import { createDeck, write } from '../support/deck-files.ts'
import { copyProject, runScript } from '../support/project.ts'

const HEADER = '---\ntheme: none\nmonaco: false\ntwoslash: false\nfonts: { provider: none }\n---\n\n# Essai\n\n'
const slidesWith = (alias: string) =>
  `${HEADER}---\nrouteAlias: ${alias}\n---\n\n# Un\n\n---\nquestion: Qui ?\nclicks: 1\n---\n\n# Deux\n\n---\nexport: false\n---\n\n# Chiffres\n`
const OWN_FILES = { 'CNAME': 'example.org', 'cv.html': '<img src="assets/moi.svg">', 'assets/moi.svg': '<svg/>' }

/** What `npm start -- --no-build` prints, up to its addresses. */
async function startWithoutBuild(root: string): Promise<string> {
  const server = spawn(process.execPath, ['scripts/build/serve.ts', '--no-build', '--port', '0'], { cwd: root })
  onTestFinished(() => void server.kill())
  let output = ''
  for (const stream of [server.stdout, server.stderr]) stream.on('data', bytes => (output += bytes))
  await expect.poll(() => output).toContain('http://')
  return output
}

it('Slidev’s command and ours replace each other’s site, and keep the other files', async () => {
  const root = realpathSync(createDeck({}))
  const dist = join(root, 'dist')
  const ownFiles = () => Object.keys(OWN_FILES).map(file => readFileSync(join(dist, file), 'utf8'))
  const slidevBuild = () =>
    promisify(execFile)(process.execPath, [SLIDEV_BIN, 'build'], {
      cwd: root,
      env: { ...process.env, NODE_ENV: undefined },
    })
  copyProject(root, createDeck({ 'slides.md': slidesWith('ancienne') }))
  write(dist, OWN_FILES)

  expect((await slidevBuild()).stdout).toContain('cv.html')
  expect(ownFiles()).toEqual(Object.values(OWN_FILES))
  expect(listFiles(dist)).toEqual(expect.arrayContaining(['.nojekyll', '404.html', 'ancienne/index.html']))
  expect(await startWithoutBuild(root)).toMatch(/manque 1 .*Chiffres/)

  const page = readFileSync(join(dist, 'index.html'), 'utf8')
  write(root, { 'slides.md': `${slidesWith('nouvelle')}\n[privé] Secret. [/privé]\n\n---\nhidden: true\n---\n` })
  await expect(slidevBuild()).rejects.toThrow('slides.md')
  expect(readFileSync(join(dist, 'index.html'), 'utf8')).toBe(page)

  // Version 2.0 of Slidev's command left no record.
  rmSync(join(dist, '.build-checksums'))
  write(root, { 'slides.md': slidesWith('nouvelle') })
  const builds = await Promise.all([runScript(root, ['build']), runScript(root, ['build'])])
  const kept = expect.stringMatching(/restent dans le dossier\s: dist.assets.moi\.svg, dist.cv\.html\.$/m)
  expect(builds).toEqual([1, 2].map(() => ({ ok: true, output: kept })))
  expect(ownFiles()).toEqual(Object.values(OWN_FILES))
  expect(['ancienne', 'nouvelle'].map(alias => existsSync(join(dist, alias)))).toEqual([false, true])
})

it('replaces a site only with a site, whatever option goes to Slidev', async () => {
  const root = realpathSync(createDeck({}))
  copyProject(root, createDeck({ 'slides.md': slidesWith('une') }))
  write(join(root, 'dist'), OWN_FILES)
  write(root, { 'private/site/index.html': 'Votre version.' })
  const siteFiles = () => ['dist', 'private'].flatMap(folder => listFiles(join(root, folder)))
  expect(await runScript(root, ['build', '--', 'rien'])).toMatchObject({ ok: true })
  const files = siteFiles()
  expect(files).toEqual(expect.arrayContaining(['une/index.html', ...Object.keys(OWN_FILES)]))

  for (const line of ['--version', '-v --private', '-v --single-file', '--help=true', '--watch', 'absent.md']) {
    const { ok, output } = await runScript(root, ['build', ...line.split(' ')])
    expect(ok, line).toBe(false)
    expect(output).not.toMatch(/est construite|ENOENT/)
    expect(siteFiles()).toEqual(files)
  }
})
