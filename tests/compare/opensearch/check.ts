/**
 * `npm run check:opensearch [-- --record]` plays the allocation cases on a real OpenSearch 3 cluster (a fork of
 * Elasticsearch) and on the simulator, and prints the differences. `--record` rewrites `recording.json`, which
 * CI compares with the simulator. `--summary` checks the blocks of the article instead.
 *
 * The binary is `OPENSEARCH_BIN`, or `opensearch` on the PATH. OpenSearch does not run as root.
 */
import { writeFileSync } from 'node:fs'
import process from 'node:process'
import { parseArgs } from 'node:util'
import { saveRun } from '../summary/record.ts'
import { runCheck } from '../command.ts'
import { CASES, summarize, type Allocation } from './cases.ts'
import { OpenSearchCluster } from './cluster.ts'
import { checkSheet } from './sheet.ts'
import { simulate } from './simulate.ts'

async function main(): Promise<number> {
  const { values } = parseArgs({ options: { record: { type: 'boolean' }, summary: { type: 'boolean' } } })
  const binary = process.env.OPENSEARCH_BIN || 'opensearch'
  if (values.summary) {
    const run = await checkSheet(binary)
    console.log(`As the sheet says, on ${JSON.stringify(run.versions)}: ${JSON.stringify(run.findings)}`)
    if (values.record) saveRun('opensearch', run)
    return 0
  }
  const cluster = new OpenSearchCluster(binary)
  const version = await cluster.start()
  const allocationsByCase: Record<string, Allocation[]> = {}
  let differenceCount = 0
  for (const testCase of CASES) {
    allocationsByCase[testCase.name] = await cluster.play(testCase)
    const results = [allocationsByCase[testCase.name], simulate(testCase, 1)]
    for (const [step, nodes] of testCase.steps.entries()) {
      const [real, simulated] = results.map(result => JSON.stringify(summarize(testCase, result[step])))
      console.log(`${testCase.name} with ${nodes}: ${real === simulated ? 'same' : 'different'}`)
      if (real === simulated) continue
      differenceCount++
      console.log(`  OpenSearch ${real}\n  simulator  ${simulated}`)
    }
  }
  if (values.record)
    writeFileSync(
      new URL('recording.json', import.meta.url),
      `${JSON.stringify({ version, cases: allocationsByCase }, null, 2)}\n`,
    )
  console.log(`OpenSearch ${version}: ${differenceCount} steps differ.`)
  return differenceCount === 0 ? 0 : 1
}

runCheck(() => main().then(process.exit))
