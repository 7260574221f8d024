/**
 * Runs benchmark scripts in separate processes. They are bundled first, as the deck is, because V8 inlines calls better
 * within one module. The baseline is already a single file.
 */
import { execFileSync } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { build, type Rolldown } from 'vite'
import { perSecond, type Throughput, type Round } from './figures.ts'

const NODE_FLAGS: Readonly<Record<string, readonly string[]>> = {
  // A compilation pending on another thread keeps the warm-up's run alive, which is then subtracted from the measure.
  'memory.ts': ['--no-concurrent-recompilation', '--no-concurrent-osr'],
}

const bundles = new Map<string, Promise<string>>()

async function bundle(program: string): Promise<string> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: { write: false, minify: true, ssr: pathOf(program), rolldownOptions: { output: { codeSplitting: false } } },
  })) as Rolldown.RolldownOutput
  return output[0].code
}

const pathOf = (program: string) => fileURLToPath(new URL(program, import.meta.url))

function runNode<T>(script: readonly string[], args: readonly string[], input = ''): T {
  return JSON.parse(
    execFileSync(process.execPath, ['--expose-gc', ...script, ...args], { encoding: 'utf8', input }),
  ) as T
}

export async function runBenchmark<T>(program: string, ...args: string[]): Promise<T> {
  const script = await (bundles.get(program) ?? bundles.set(program, bundle(program)).get(program)!)
  return runNode([...(NODE_FLAGS[program] ?? []), '--input-type=module', '-'], args, script)
}

/** Measures the baseline's events/s, then the simulator's messages/s. */
export async function measureMessagesRound(mode: 'exact' | 'checked'): Promise<Round> {
  const bareEventsPerSecond = perSecond(runNode<Throughput>([pathOf('bare-queue.ts')], []))
  return [perSecond(await runBenchmark<Throughput>('messages.ts', mode)), bareEventsPerSecond]
}

export async function measureScaleRounds(dimension: 'members' | 'log'): Promise<Round[]> {
  return (await runBenchmark<[number, number][]>('scale.ts', dimension)).map(([small, large]) => [large, small])
}
