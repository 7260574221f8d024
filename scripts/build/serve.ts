/** `npm start`: builds the speakers' deck if it has changed, and serves it on this machine. */
import { parseArgs } from 'node:util'
import { exitWithNpm } from '../exit-with-npm.ts'
import { START_OPTIONS } from '../deck/command-help.ts'
import { runCommand } from '../main.ts'
import { applyDeckOptions, commandArguments } from '../deck/options.ts'
import { startupMessage, parsePort, serveDist } from './server.ts'

async function main(): Promise<void> {
  exitWithNpm()
  const args = commandArguments()
  const { values } = parseArgs({ args: applyDeckOptions(args), options: START_OPTIONS })
  const buildOption = args.map(arg => arg.split('=')[0]).find(name => ['--cut', '--public', '--url'].includes(name))
  if (buildOption && values['no-build']) throw new Error(`${buildOption} needs a new build: remove --no-build.`)
  const port = parsePort(values.port ?? '3030')
  console.log('Démarrage…')
  // These load the simulator and the build tools, which takes a while.
  const { missingUrlWarning } = await import('./public-address.ts')
  const { buildOrFallBack, newerBuild } = await import('./start/prepare.ts')
  const { folder, notice } = values['no-build']
    ? await newerBuild()
    : await buildOrFallBack(values.base === undefined ? [] : ['--base', values.base])
  if (notice) console.log(`\n  ${notice}`)
  console.log(startupMessage(await serveDist(folder, { port })))
  const warning = missingUrlWarning()
  if (warning) console.log(`  ${warning}`)
}

if (import.meta.main) await runCommand('start', main)
