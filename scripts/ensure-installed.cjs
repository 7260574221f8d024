/**
 * Preloaded before `npm test` and the speakers' commands: in a fresh clone, it installs the dependencies.
 * It first refuses an older Node, whose npm may be too old to read `devEngines`, so it is written in old syntax.
 */
'use strict'

require('./bin/require-node.cjs')

const childProcess = require('child_process')
const fs = require('fs')
const path = require('path')

const MODULES = path.join(__dirname, '..', 'node_modules')

function install() {
  console.error('Nothing is installed yet: running “npm ci”, which needs the network this once.')
  // Ctrl+C then stops only npm, and this process can clean up.
  const ignore = () => {}
  process.on('SIGINT', ignore)
  // Windows starts npm only through a shell. The standard input and output are the script's, and may carry JSON.
  const options = { cwd: path.dirname(MODULES), shell: true, stdio: ['ignore', process.stderr, process.stderr] }
  // Without a level, it would inherit the silence of `npm run --silent`.
  if (childProcess.spawnSync('npm ci --loglevel=error', options).status !== 0) {
    // Without the folder, the next command installs again.
    fs.rmSync(MODULES, { recursive: true, force: true })
    console.error('“npm ci” did not finish. Check its message and the network, then run this command again.')
    process.exit(1)
  }
  process.removeListener('SIGINT', ignore)
}

/** npm writes these two once every package is unpacked. Other package managers write only `.bin`. */
function requireFinishedInstallation() {
  if (['.package-lock.json', '.bin'].some(name => fs.existsSync(path.join(MODULES, name)))) return
  console.error('The last installation did not finish: node_modules is incomplete. Run “npm ci”, with a network.')
  process.exit(1)
}

/** After a `git pull`, Node's own error names a package, but not what to do. */
function explainMissingPackage(exitCode) {
  if (exitCode === 0) return
  const names = Object.keys(require('../package.json').devDependencies || {})
  const missing = names.find(name => !fs.existsSync(path.join(MODULES, name)))
  if (missing) console.error(`The package ${missing} is not installed: run “npm ci”, with a network.`)
}

// Never over an existing folder: `npm ci` deletes it first, and the speaker may be offline.
if (!fs.existsSync(MODULES)) install()
requireFinishedInstallation()

// Spares the script, and those that it starts, from compiling the same files again. Node checks each file's content.
process.env.NODE_COMPILE_CACHE = path.join(MODULES, '.cache', 'compiled')
require('module').enableCompileCache()
process.on('exit', explainMissingPackage)
