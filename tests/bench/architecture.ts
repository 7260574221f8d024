/** Benchmarks the lab's five outcomes of one architecture against the whole comparison, on the talk's own files. */
import process from 'node:process'
import { composeFile } from '../../sim/architecture/compose.ts'
import { COMPARED } from '../../sim/architecture/settings.ts'
import { compareArchitectures, readArchitectureFiles } from '../../sim/catalogue/comparison.ts'
import { architectureWith, measureFailures } from '../../sim/catalogue/outcomes.ts'
import { figure, median, type Figure } from './figures.ts'

const ROUNDS = 3

/** The median CPU time. The slowest of several wall-clock times would mostly measure the machine's load. */
async function cpuMs(work: () => Promise<unknown>): Promise<number> {
  const times: number[] = []
  for (let round = 0; round < ROUNDS; round++) {
    const start = process.threadCpuUsage()
    await work()
    const { user, system } = process.threadCpuUsage(start)
    times.push((user + system) / 1_000)
  }
  return median(times)
}

/** The slowest and the median of the compared architectures, each built from its settings as the lab does. */
export async function measureArchitectures(): Promise<Figure[]> {
  const files = readArchitectureFiles()
  // Also warms up the simulator.
  const { assumed } = await compareArchitectures()
  const times: number[] = []
  for (const settings of Object.values(COMPARED)) {
    const build = () => architectureWith(composeFile(settings, files), assumed)
    times.push(await cpuMs(async () => measureFailures(await build(), assumed.vmStart)))
  }
  const wholeMs = await cpuMs(compareArchitectures)
  return [
    figure('lab-outcomes', 'ms', Math.max(...times), wholeMs),
    figure('lab-outcomes-median', 'ms', median(times), wholeMs),
  ]
}
