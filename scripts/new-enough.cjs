/**
 * Preloaded before each npm script. In a fresh clone, it first installs the dependencies.
 *
 * Under an older Node, which would reject the `.ts` extension or exit without doing anything, it runs the script again
 * with the Node that `npm ci` installed. It does not use `node_modules/.bin/node`, because npm 10 deletes that link.
 * Written in old syntax so that any version can run it.
 */
'use strict'

const childProcess = require('child_process')
const fs = require('fs')
const os = require('os')
const path = require('path')

/** The first version with `import.meta.main`. */
const OLDEST = [24, 2]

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

/** npm installs only the package of this platform, among those that `scripts/node/` lists. */
function findInstalledNode() {
  const program = process.platform === 'win32' ? 'node.exe' : 'node'
  return Object.keys(require('./node/package.json').optionalDependencies)
    .map(name => path.join(MODULES, name, 'bin', program))
    .find(file => fs.existsSync(file))
}

function refuse(advice) {
  console.error(`Node ${OLDEST.join('.')} or later is needed here, and this is ${process.version}. ${advice}`)
  process.exit(1)
}

function restart() {
  const otherwise = 'install the version that .nvmrc names.'
  const node = findInstalledNode()
  if (!node) refuse(`“npm ci” brings one on Linux, on macOS and on Windows (x64); elsewhere, ${otherwise}`)
  if (fs.realpathSync(node) === fs.realpathSync(process.execPath)) refuse('Run “npm ci” again.')
  // For the programs that the script starts by name.
  process.env.PATH = path.dirname(node) + path.delimiter + process.env.PATH
  // This process is blocked until the script ends, so the script watches the shell itself: see `exit-with-npm.ts`.
  process.env.SCRIPT_SHELL_PID = String(process.ppid)
  const result = childProcess.spawnSync(node, process.execArgv.concat(process.argv.slice(1)), { stdio: 'inherit' })
  if (result.error) refuse(`The one that “npm ci” brought does not start (${result.error.code}): ${otherwise}`)
  process.exit(result.signal ? 128 + os.constants.signals[result.signal] : result.status)
}

// Never over an existing folder: `npm ci` deletes it first, and the speaker may be offline.
if (!fs.existsSync(MODULES)) install()
requireFinishedInstallation()

// Spares the script, and those that it starts, from compiling the same files again. Node checks each file's content.
process.env.NODE_COMPILE_CACHE = path.join(MODULES, '.cache', 'compiled')

const found = process.versions.node.split('.').map(Number)
if (found[0] < OLDEST[0] || (found[0] === OLDEST[0] && found[1] < OLDEST[1])) restart()
require('module').enableCompileCache()
process.on('exit', explainMissingPackage)
