/** Records what a release's commands and its recovery script print. */
import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { COMMANDS } from '../support/released/commands.ts'
import { schemaNames, shapeOf } from '../support/shapes.ts'
import { formatArchive, parseArchive } from '../support/text-archive.ts'
import { formatJson, PREVIOUS_FOLDER, readPreviousCases, readPreviousFiles, type Files } from './files.ts'

type Audit = { arguments: string }

export function recordCommands(): Files {
  const jsonCommands = COMMANDS.filter(({ input, exit }) => input === undefined && exit === undefined)
  return {
    ...readPreviousFiles('audit'),
    'audits.json': formatJson(readPreviousCases<Audit>('audits').map(runAudit)),
    'printed.json': formatJson({
      ...Object.fromEntries(jsonCommands.map(({ line }) => [line, shapeOf(parseJsonLines(outputOf(line)))])),
      'outline --json': shapeOf(JSON.parse(outputOf('outline --json'))),
    }),
    'schema-names.json': formatJson(schemaNames(JSON.parse(outputOf('sim schema')))),
    'reprise.txtar': recordRecoveryScript(),
  }
}

/** @param line the npm script's name, then its arguments */
function runCommand(line: string) {
  const [name, ...args] = line.split(' ')
  return spawnSync('npm', ['run', '--silent', name, '--', ...args], { encoding: 'utf8', maxBuffer: Infinity })
}

function outputOf(line: string): string {
  const { status, stdout, stderr } = runCommand(line)
  if (status !== 0) throw new Error(`“${line}” failed:\n${stderr}`)
  return stdout
}

const parseJsonLines = (text: string): unknown[] =>
  text
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))

function runAudit(audit: Audit) {
  const { status, stdout } = runCommand(`sim audit ${PREVIOUS_FOLDER}/audit/${audit.arguments} --json`)
  return { arguments: audit.arguments, exit: status, report: stdout === '' ? null : JSON.parse(stdout) }
}

function recordRecoveryScript(): string {
  const print = (argument: string) => execFileSync('bash', ['public/reprise.sh', argument], { encoding: 'utf8' })
  const previous = parseArchive(readFileSync(`${PREVIOUS_FOLDER}/reprise.txtar`, 'utf8'))
  return [
    'The help and example settings of reprise.sh.',
    'The backup is that of the previous release, since making one needs a kubeadm cluster.',
    formatArchive({ ...previous, 'help.txt': print('--help'), 'reprise.conf': print('modele') }),
  ].join('\n')
}
