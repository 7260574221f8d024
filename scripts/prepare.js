/**
 * npm's `prepare` step. It builds the package when npm is about to pack it: for `npm pack`, or because
 * somebody installs it from a git address or from this folder. In a checkout's own `npm ci` there is nothing to build.
 */
import { execFileSync } from 'node:child_process'
import process from 'node:process'

// Under any other version, npm silently skips the native packages of Rolldown and Oxc, without which Vite cannot load.
// `engines` cannot say so, because it also applies to the built package, which needs neither.
// This script may already run under the Node of `node_modules`: the version that counts is npm's own.
const version = /\bnode\/v(\S+)/.exec(process.env.npm_config_user_agent ?? '')?.[1] ?? process.versions.node
const [major, minor] = version.split('.').map(Number)
if (!(major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19))) {
  console.error(
    `This project installs under Node 20.19 or a later 20, or 22.12 or later, and this is v${version}. ` +
      'Install Node 24, then run “npm ci” again.',
  )
  process.exit(1)
}

const { npm_command: command, npm_config_global: global } = process.env
// pnpm and Yarn set only the second one.
const installedIn = process.env.npm_config_local_prefix ?? process.env.INIT_CWD
const isOwnInstall =
  !['pack', 'publish', 'run', 'run-script'].includes(command) && global !== 'true' && installedIn === process.cwd()
if (!isOwnInstall) {
  try {
    execFileSync(process.execPath, ['-r', './scripts/new-enough.cjs', 'scripts/build/package.ts'], { stdio: 'inherit' })
  } catch {
    process.exitCode = 1
  }
}
