/** The files of `public/reglages` are the one source of the talk's settings, and have run on real programs. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { it } from 'vitest'
import { readDeck, ROOT } from '../../../scripts/build/deck.ts'
import { summarySource } from '../../../scripts/build/summary.ts'
import { CASES } from '../../compare/cut-link/cases.ts'
import { readRecording } from '../../compare/cut-link/outcome.ts'
import { hashOf } from '../../compare/cut-link/settings.ts'
import { hashScript } from '../../compare/recovery/record.ts'
import { readGuide, readScript, taintCommandsOf } from '../../compare/recovery/sources.ts'
import { failOnProblems } from '../report.ts'

const FOLDER = join(ROOT, 'public/reglages')
const { slides } = await readDeck(ROOT)

it('offers the settings of the last real run', () => {
  failOnProblems(
    CASES.filter(plan => readRecording(plan.name).settingsHash !== hashOf(plan)).map(({ name }) => name),
    'public/reglages has changed since these cases ran. Run “npm run check:kubernetes -- --cut-link --record”.',
  )
})

it('ships the recovery script and the taints of the last real run on two sites', () => {
  const { script, commands } = readRecording('link-after-recovery-two-sites').recovery!
  const untried = taintCommandsOf(readGuide()).filter(command => !commands.includes(command))
  failOnProblems(
    script === hashScript(readScript()) ? untried : ['reprise.sh', ...untried],
    'These have changed since they ran. Run “npm run check:kubernetes -- --cut-link --record link-after-recovery-two-sites”.',
  )
})

it('links only to files that exist', () => {
  const text = [summarySource(), ...slides.map(({ written }) => written)].join('\n')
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
