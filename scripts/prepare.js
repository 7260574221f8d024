/**
 * npm's `prepare` step. It builds the package when npm is about to pack it: for `npm pack`, or because
 * somebody installs it from a git address or from this folder. In a checkout's own `npm ci` there is nothing to build.
 */
import { execFileSync } from 'node:child_process'
import process from 'node:process'
import './bin/require-node.cjs'

const { npm_command: command, npm_config_global: global } = process.env
// pnpm and Yarn set only the second one.
const installedIn = process.env.npm_config_local_prefix ?? process.env.INIT_CWD
const isOwnInstall =
  !['pack', 'publish', 'run', 'run-script'].includes(command) && global !== 'true' && installedIn === process.cwd()
if (!isOwnInstall) {
  try {
    execFileSync(process.execPath, ['-r', './scripts/ensure-installed.cjs', 'scripts/build/package.ts'], {
      stdio: 'inherit',
    })
  } catch {
    process.exitCode = 1
  }
}
