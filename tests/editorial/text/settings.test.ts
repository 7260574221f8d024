/** The files of `public/reglages` are the one source of the talk's settings, and have run on real programs. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { it } from 'vitest'
import { parse } from 'yaml'
import { readDeck, ROOT } from '../../../scripts/deck/deck.ts'
import { summarySource } from '../../../scripts/build/summary.ts'
import { CASES } from '../../compare/cut-link/cases.ts'
import { fieldGroupsOf } from '../../compare/cut-link/existing.ts'
import { hashOfHaproxyFile, readHaproxyRecord } from '../../compare/cut-link/haproxy.ts'
import { readRecording } from '../../compare/cut-link/outcome.ts'
import { printedCheckOf } from '../../compare/cut-link/printed-check.ts'
import { databaseSpecOf, hashOf, settingsOf } from '../../compare/cut-link/settings.ts'
import { backsScript } from '../../compare/recovery/record.ts'
import { readGuide, readScript, taintCommandsOf } from '../../compare/recovery/sources.ts'
import { failOnProblems } from '../report.ts'

const FOLDER = join(ROOT, 'public/reglages')
/** What the API server gives these fields once they are removed. */
const DEFAULTS: Record<string, number> = { minSyncReplicas: 0, maxSyncReplicas: 0 }
const { slides } = await readDeck(ROOT)

it('offers the settings of the last real run', () => {
  failOnProblems(
    CASES.filter(plan => readRecording(plan.name).settingsHash !== hashOf(plan)).map(({ name }) => name),
    'public/reglages has changed since these cases ran. Run “npm run check:kubernetes -- --cut-link --record”.',
  )
})

it('offers the haproxy.cfg that last started on each site', () => {
  failOnProblems(
    readHaproxyRecord().hash === hashOfHaproxyFile() ? [] : ['haproxy.cfg'],
    'This file has changed since it ran. Run “npm run check:kubernetes -- --haproxy --record”.',
  )
})

it.each(['files', 'vm', 'two-sites'] as const)('gives each field one value in the %s database’s file', variant => {
  const { database } = settingsOf(variant)
  const endState: object = Object.assign({}, ...fieldGroupsOf(database))
  const expected = Object.fromEntries(printedCheckOf(database).expected.map(line => line.split('=')))
  const differing = Object.entries(endState).filter(([path, value]) => {
    const keys = path.split('.')
    // The manifest leaves out the operator's defaults, and the check prints only our own toleration.
    const inManifest = keys.reduce((fields, key) => Object(fields)[key], databaseSpecOf({ database })) ?? value
    const inCheck = parse(expected[keys.at(-1)!])
    return (
      !isDeepStrictEqual(inManifest, value) || !isDeepStrictEqual([inCheck], [value ?? DEFAULTS[path] ?? null].flat())
    )
  })
  failOnProblems(
    differing.map(([path]) => path),
    'The manifest, the steps for an existing database and the expected output must agree on these fields.',
  )
})

it('ships the recovery script and the taints of the last real run on two sites', () => {
  const { script, commands } = readRecording('link-after-recovery-two-sites').recovery!
  const untried = taintCommandsOf(readGuide()).filter(command => !commands.includes(command))
  failOnProblems(
    backsScript(script, readScript()) ? untried : ['reprise.sh', ...untried],
    'These have changed since they ran. Run “npm run check:kubernetes -- --cut-link --record link-after-recovery-two-sites”.',
  )
})

it('links only to files that exist', () => {
  const text = [summarySource(), readGuide(), ...slides.map(({ written }) => written)].join('\n')
  const linked = [...text.matchAll(/\]\(\/reglages\/([^)]+)\)/g)].map(([, name]) => name)
  failOnProblems(
    linked.filter(name => !readdirSync(FOLDER).includes(name)),
    'These files are not in public/reglages.',
  )
})

it('shows on the slide only settings that the files have', () => {
  const files = readdirSync(FOLDER).map(name => readFileSync(join(FOLDER, name), 'utf8').replaceAll(/#.*/g, ''))
  const slide = slides.find(({ frontmatter }) => frontmatter.routeAlias === 'conditions-par-architecture')
  const quoted = [...(slide?.content ?? '').matchAll(/`([^`\n]+)`/g)].map(([, setting]) => setting)
  failOnProblems(
    quoted.filter(setting => !files.some(file => file.includes(setting))),
    'No file of public/reglages has these settings of the slide conditions-par-architecture.',
  )
})
