/**
 * The simulator's command line. `USAGE` lists the commands.
 *
 * `run` prints one JSON event per line, then a summary: the hash of the whole trace, the virtual
 * time, the messages sent and the violations of the world's invariants, checked after every event.
 * `console` reads command lines from standard input and prints what each prints, as a terminal would.
 */
import { createReadStream } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { createInterface } from 'node:readline'
import manifest from '../package.json' with { type: 'json' }
import { DUMP_COMMANDS } from './audit/input/dump-command.ts'
import { checkSize, isDumpFileName, REDO_ADVICE } from './audit/model/limits.ts'
import { loadCatalogue } from './catalogue/files.ts'
import { loadScenarioFile } from './catalogue/load.ts'
import { kolmogorovSmirnov, quantile } from './check/statistics.ts'
import { readCommands, runConsoleLine } from './commands/console.ts'
import { findWrongResults } from './commands/expect.ts'
import type { FuzzFinding, RunnableFuzzCase } from './kernel/fuzz.ts'
import { isWorldId, worldNames } from './run/worlds.ts'
import type { EtcdState } from './worlds/etcd/state.ts'
import { etcd } from './worlds/etcd/world.ts'
import { sampleFailover } from './worlds/etcd/recorded/failover.ts'
import { withoutPreVote, withPreVote } from './worlds/etcd/recorded/recorded-failovers.ts'
import { loadFuzzer, replayCommand, shrinkFuzzCase } from './commands/fuzz.ts'
import { suggestFewNames } from './kernel/nearest-name.ts'
import type { Engine } from './kernel/world.ts'
import { loadWorldWithInvariants } from './commands/tooling.ts'
import { createRunReport } from './commands/report.ts'
import { openRun, playStory, recordTo, seek } from './run/run.ts'
import { causeOfFileError } from './formats/file-error.ts'
import { SCENARIO_FILE } from './formats/scenario-file.ts'
import { cuesOf, type Scenario } from './run/scenario.ts'
import { scenarioSchema } from './commands/json-schema.ts'

/** The installed package has no `scenarios/` folder: they are compiled in. */
const IS_CHECKOUT = import.meta.url.endsWith('.ts')
const COMMAND_PREFIX = IS_CHECKOUT ? 'npm run --silent sim --' : 'npx deux-sites-trois-voix sim'

const AUDIT_USAGE = `${COMMAND_PREFIX} audit <files, folder or -> [options: see audit --help]`

const AUDIT_OPTIONS = [
  ['--json', 'le rapport en JSON, décrit dans docs/reference/audit.md'],
  ['--details', 'ajoute au rapport la raison de chaque verdict, site par site'],
  ['--site-label LABEL', 'le label qui donne le site d’un nœud ; par défaut, sa zone'],
  ['--site SITE=N1,N2 *', 'place ces nœuds sur ce site'],
  ['--etcd stacked|managed|SITES', 'sur les control planes, chez un fournisseur, ou le site de chaque membre :'],
  ['', '`lyon,lyon,paris`, ou `lyon,paris,+metz` si le dernier est un lieu sans nœud'],
  ['--load-balancer redundant|SITE', 'le load balancer de l’API est redondant, ou n’est que sur ce site'],
  ['--failover control-plane|all', 'les VM qui redémarrent sur un autre site ; par défaut, none'],
  ['--witness elsewhere|SITE', 'si des VM redémarrent, le site du témoin du stockage'],
  ['--storage-survives', 'le stockage partagé survit, sauf un volume lié au site ou à une seule copie'],
  ['--storage-class CLASSE=SITE *', 'le seul site qui a les données de cette classe, ou redundant'],
  ['--namespace, -n NOM *', 'limite le rapport et le code de sortie à ce namespace et à ce dont il dépend,'],
  ['', 'plus l’API, et le DNS, l’ingress, les webhooks ou le stockage en panne'],
  ['--acknowledge CONSTAT *', 'accepte un constat : api ou NAMESPACE/NOM, puis au besoin @SITE et =OUTCOME ;'],
  ['', 'export/NOM accepte l’absence de ce namespace ou de ce type'],
]

const AUDIT_HELP = [
  `usage: ${AUDIT_USAGE}`,
  '',
  'Joue la perte de chaque site sur un export. Comme il peut contenir des mots de passe, ne l’enregistrez pas.',
  '',
  'Avec bash ou zsh :',
  `  ${DUMP_COMMANDS['bash, zsh']} | ${COMMAND_PREFIX} audit -`,
  '',
  'Avec PowerShell :',
  `  ${DUMP_COMMANDS.PowerShell} | ${COMMAND_PREFIX.replace(' ', '.cmd ')} audit -`,
  '',
  'Options (celles qui portent * peuvent être répétées) :',
  ...AUDIT_OPTIONS.map(([option, effect]) => `  ${option.padEnd(30)} ${effect}`),
  '',
  'Code de sortie : 0 sans constat, 1 avec un constat ou un export incomplet, 2 en cas d’erreur.',
].join('\n')

const USAGE = `usage: ${COMMAND_PREFIX} list
       ${COMMAND_PREFIX} schema
       ${COMMAND_PREFIX} run <id or file> [--seed N] [--until MS]
       ${COMMAND_PREFIX} console <id or file> [--at MS] [--client NAME]
       ${AUDIT_USAGE}
       ${COMMAND_PREFIX} failover --runs N [--pre-vote true|false] [--json]
       ${COMMAND_PREFIX} fuzz [--world NAME] --seeds A..B --seconds S [--json]
       ${COMMAND_PREFIX} --version`

/** Invalid arguments: printed without a stack trace, with exit code 2. */
class UsageError extends Error {}

/** Loaded on demand, because a checkout reads every file of `scenarios/` for it. */
async function builtInScenarios(): Promise<readonly Scenario[]> {
  const { scenarios, scenarioErrors } = await import('./catalogue/index.ts')
  for (const error of scenarioErrors) warn(error)
  return scenarios
}

async function listScenarios(): Promise<void> {
  for (const scenario of await builtInScenarios())
    printJson({
      id: scenario.id,
      world: scenario.world,
      seed: scenario.seed,
      cues: cuesOf(scenario).length,
      title: scenario.title,
    })
}

async function runScenario(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { seed: { type: 'string' }, until: { type: 'string' } },
  })
  if (positionals.length !== 1) throw new UsageError(USAGE)
  const scenario = await loadScenario(positionals[0])
  const seed = parseInteger('--seed', values.seed, 0xffff_ffff) ?? scenario.seed
  const world = await loadWorldWithInvariants(scenario.world)
  const simulation = openRun(world, { ...scenario, seed })
  const until = parseInteger('--until', values.until, 3_600_000)
  const end = until === undefined ? playStory(simulation) : until * 1_000
  recordTo(simulation, end)
  // Results are stated for the scenario's own seed.
  if (seed === scenario.seed)
    for (const message of await findWrongResults(scenario)) warn(`attention : ${positionals[0]}, ${message}.`)
  const { events, summary } = createRunReport(simulation, end)
  for (const event of events()) printJson(event)
  printJson(summary)
  if (summary.violations.length > 0) process.exitCode = 1
}

async function loadScenario(name: string): Promise<Scenario> {
  if (SCENARIO_FILE.test(name)) {
    const result = await loadScenarioFile(name)
    for (const { path, error } of result.ok ? result.warnings : []) warn(`attention : ${path}, ${error}.`)
    if (result.ok) return result.scenario
    throw new UsageError(`« ${result.path === resolve(name) ? name : result.path} » ne se lit pas : ${result.error}.`)
  }
  if (IS_CHECKOUT) {
    const [scenario] = (await loadCatalogue({ only: name })).scenarios
    if (scenario) return scenario
  }
  const scenarios = await builtInScenarios()
  const builtIn = scenarios.find(s => s.id === name)
  if (builtIn) return builtIn
  const ids = scenarios.map(({ id }) => id)
  throw new UsageError(`Le scénario « ${name} » est inconnu${suggestFewNames(name, ids)}.`)
}

function parseInteger(option: string, text: string | undefined, max: number): number | undefined {
  if (text === undefined) return undefined
  const value = Number(text)
  if (text === '' || !Number.isInteger(value) || value < 0 || value > max)
    throw new UsageError(`${option} attend un entier de 0 à ${max}, pas « ${text} ».`)
  return value
}

/** Plays the scenario up to `--at` (default: its end), then runs the commands from standard input. */
async function runConsole(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { at: { type: 'string' }, client: { type: 'string' } },
  })
  if (positionals.length !== 1) throw new UsageError(USAGE)
  const engine = await playUntil(positionals[0], parseInteger('--at', values.at, 3_600_000))
  const names = engine.state.clients.map(c => c.description.name)
  if (names.length === 0) throw new UsageError('Ce scénario n’a aucun client etcd.')
  const client = values.client ?? names[0]
  if (!names.includes(client)) throw new UsageError(`Client inconnu : « ${client} ». Connus : ${names.join(', ')}.`)
  for await (const line of readCommands(createInterface({ input: process.stdin }))) {
    printLine(`[${engine.kernel.now / 1_000} ms] $ ${line}`)
    const { out, err, exit } = runConsoleLine(engine, client, line)
    for (const text of [...out, ...err]) printLine(text)
    if (exit !== 0) printLine(`[exit ${exit}]`)
  }
}

async function playUntil(name: string, untilMs: number | undefined): Promise<Engine<EtcdState>> {
  const scenario = await loadScenario(name)
  if (scenario.world !== etcd.id) throw new UsageError(`« ${name} » n’est pas un cluster etcd : il n’a pas de console.`)
  const run = openRun(etcd, scenario)
  return seek(run, untilMs === undefined ? playStory(run) : untilMs * 1_000) as Engine<EtcdState>
}

/** Exit code 1 means that the audit found something, so every error exits with 2. */
async function audit(args: string[]): Promise<void> {
  try {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        'json': { type: 'boolean' },
        'details': { type: 'boolean' },
        'site': { type: 'string', multiple: true },
        'site-label': { type: 'string' },
        'etcd': { type: 'string', multiple: true },
        'load-balancer': { type: 'string' },
        'failover': { type: 'string' },
        'witness': { type: 'string' },
        'storage-survives': { type: 'boolean' },
        'storage-class': { type: 'string', multiple: true },
        'namespace': { type: 'string', short: 'n', multiple: true },
        'acknowledge': { type: 'string', multiple: true },
      },
    })
    if (positionals.length === 0) throw new UsageError(USAGE)
    const { runAudit } = await import('./audit/command.ts')
    const files = await readDumpFiles(positionals).catch(explainFileError)
    // Keeping only the last --etcd would leave members out.
    const { output, passes } = await runAudit(files, { ...values, etcd: values.etcd?.join() })
    process.exitCode = passes ? 0 : 1
    process.stdout.write(output)
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error })
  }
}

function explainFileError(error: NodeJS.ErrnoException): never {
  if (!error.syscall) throw error
  throw new UsageError(`« ${error.path ?? '-'} » ne se lit pas : ${causeOfFileError(error)}.`)
}

async function readDumpFiles(paths: readonly string[]) {
  const files = []
  let size = 0
  for (const path of paths) {
    const isFolder = path !== '-' && (await stat(path)).isDirectory()
    const names = isFolder
      ? (await readdir(path, { recursive: true })).filter(isDumpFileName).map(name => join(path, name))
      : [path]
    if (names.length === 0) throw new UsageError(`${path} ne contient aucun fichier JSON ou YAML. ${REDO_ADVICE}`)
    for (const name of names.sort()) {
      const chunks = []
      for await (const chunk of (name === '-' ? process.stdin : createReadStream(name)) as AsyncIterable<
        Buffer<ArrayBuffer>
      >) {
        checkSize((size += chunk.length))
        chunks.push(chunk)
      }
      files.push({ name: name === '-' ? '' : name, content: new Blob(chunks) })
    }
  }
  return files
}

/** Simulates failovers for seeds 1 to N. Prints JSON, or quantiles next to those of sixty real etcd failovers. */
function failover(args: string[]): void {
  const { values } = parseArgs({
    args,
    options: {
      'runs': { type: 'string' },
      'pre-vote': { type: 'string', default: 'true' },
      'json': { type: 'boolean', default: false },
    },
  })
  const runs = parseInteger('--runs', values.runs, 1_000_000)
  if (runs === undefined || runs === 0 || !['true', 'false'].includes(values['pre-vote'])) throw new UsageError(USAGE)
  const preVote = values['pre-vote'] === 'true'
  const samples = Array.from({ length: runs }, (_, i) => sampleFailover(i + 1, preVote))
  if (values.json) return printJson({ preVote, samples })
  const recorded = preVote ? withPreVote : withoutPreVote
  for (const metric of ['firstCampaignMs', 'electedMs'] as const) {
    const [simulated, measured] = [samples, recorded].map(list => list.map(sample => sample[metric]))
    const { p: pValue } = kolmogorovSmirnov(simulated, measured)
    const formatQuantiles = (name: string, list: readonly number[]) =>
      `${name.padEnd(12)}${[0.1, 0.5, 0.9, 0.99].map(q => `p${q * 100} ${Math.round(quantile(list, q))}`.padStart(10)).join('')}  n = ${list.length}`
    printLine(
      `${metric}\n  ${formatQuantiles('simulated', simulated)}\n  ${formatQuantiles('recorded', measured)}\n  same distribution: p = ${pValue.toFixed(3)} (Kolmogorov–Smirnov)`,
    )
  }
  const retried = samples.filter(s => s.campaigns > 1).length
  printLine(
    `more than one campaign: ${((100 * retried) / runs).toFixed(1)} % simulated, ${recorded.filter(s => s.campaigns > 1).length} of ${recorded.length} recorded`,
  )
}

/** Fuzzes seeds A to B. Prints each failure with its replay command and, in text mode, its shrunk actions. */
async function runFuzz(args: string[]): Promise<void> {
  const { values } = parseArgs({
    args,
    options: {
      world: { type: 'string', default: etcd.id },
      seeds: { type: 'string' },
      seconds: { type: 'string' },
      json: { type: 'boolean', default: false },
    },
  })
  const { world, json } = values
  const [, firstSeed, lastSeed] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(values.seeds ?? '') ?? []
  const seconds = parseInteger('--seconds', values.seconds, 3_600)
  if (firstSeed === undefined || !seconds || Number(firstSeed) > Number(lastSeed)) throw new UsageError(USAGE)
  if (!isWorldId(world)) throw new UsageError(`Monde inconnu : « ${world} ». Connus : ${worldNames.join(', ')}.`)
  const generate = await loadFuzzer(world)
  const violations = []
  let undecided = 0
  for (let seed = Number(firstSeed); seed <= Number(lastSeed); seed++) {
    const fuzzCase = generate(seed, seconds)
    const result = fuzzCase.play(fuzzCase.actions)
    if (result.undecided) undecided++
    if (result.finding) {
      const { atMs, property } = result.finding
      const replay = replayCommand(world, seed, seconds, COMMAND_PREFIX)
      violations.push({ seed, atMs, property, replay })
      if (!json) printFinding(fuzzCase, result.finding, replay)
    }
    if (seed % FUZZ_PROGRESS_INTERVAL === 0) warn(`seed ${seed}, ${violations.length} violations`)
  }
  const seeds = Number(lastSeed) - Number(firstSeed) + 1
  if (undecided > 0) warn(`${undecided} histories too hard to judge`)
  if (json) printJson({ seeds, virtualSeconds: seeds * seconds, violations })
  else printLine(`${seeds} seeds, ${seeds * seconds} virtual seconds, ${violations.length} violations`)
  if (violations.length > 0) process.exitCode = 1
}

const FUZZ_PROGRESS_INTERVAL = 1_000

function printFinding(fuzzCase: RunnableFuzzCase, finding: FuzzFinding, replay: string): void {
  const { seed, atMs, property, sentence: message } = finding
  printLine(`seed ${seed}, ${atMs} ms: ${property}\n  ${message}\n  ${replay}\n  actions needed to reproduce it:`)
  for (const { at, action } of shrinkFuzzCase(fuzzCase, finding))
    printLine(`  ${String(at / 1_000).padStart(12)} ms ${JSON.stringify(action)}`)
}

const printLine = (text: string) => void process.stdout.write(`${text}\n`)
const printJson = (value: unknown) => printLine(JSON.stringify(value))
const warn = (text: string) => process.stderr.write(`${text}\n`)

// Exit quietly when the reader closes the pipe (`| head`).
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error
  process.exit()
})

try {
  const [command, ...rest] = process.argv.slice(2)
  if ([command, ...rest].some(word => word === '--help' || word === '-h'))
    printLine(command === 'audit' ? AUDIT_HELP : USAGE)
  else if (command === '--version') printLine(manifest.version)
  else if (command === 'list' && rest.length === 0) await listScenarios()
  else if (command === 'schema' && rest.length === 0) printLine(JSON.stringify(scenarioSchema(), null, 2))
  else if (command === 'run') await runScenario(rest)
  else if (command === 'console') await runConsole(rest)
  else if (command === 'audit') await audit(rest)
  else if (command === 'failover') failover(rest)
  else if (command === 'fuzz') await runFuzz(rest)
  else throw new UsageError(USAGE)
} catch (error) {
  warn((error as Error).message)
  process.exitCode = error instanceof UsageError ? 2 : 1
}
