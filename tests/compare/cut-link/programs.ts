/** The programs that this check adds to those of a kubeadm cluster, and how it runs its own scripts on a host. */
import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync, readFileSync, realpathSync } from 'node:fs'
import { dirname } from 'node:path'
import process from 'node:process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { userPath } from '../command.ts'
import type { Host } from '../hosts/host.ts'
import { findPrograms, versionOf } from '../programs.ts'

const ADVICE = 'Install the programs listed in tests/compare/cut-link/README.md.'
const PROJECT = fileURLToPath(new URL('../../..', import.meta.url))
/** As in CloudNativePG's images. */
export const POSTGRES_UID = 26

const OPERATOR_ADVICE = `This check needs CloudNativePG's programs "manager" and "kubectl-cnpg" in KUBE_BIN or on PATH, and the path of its manifest in CNPG_MANIFEST. See tests/compare/cut-link/README.md.`

/** @throws Error if a part is missing, or if the manifest installs another version than the program's */
export function findOperator({ KUBE_BIN, CNPG_MANIFEST } = process.env) {
  const programs = findPrograms(['manager', 'kubectl-cnpg'], KUBE_BIN, OPERATOR_ADVICE)
  if (!CNPG_MANIFEST || !existsSync(userPath(CNPG_MANIFEST)))
    throw new Error(`Cannot find ${CNPG_MANIFEST || 'the manifest'}. ${OPERATOR_ADVICE}`)
  const manifest = readFileSync(userPath(CNPG_MANIFEST), 'utf8')
  const version = versionOf(programs.manager, 'version')
  if (!manifest.includes(`/cloudnative-pg:${version}`))
    throw new Error(`${programs.manager} is version ${version}, which ${CNPG_MANIFEST} does not install.`)
  return { programs, manifest, version }
}

export function findExtras() {
  const operator = findOperator()
  const names = ['kube-proxy', 'coredns', 'keepalived', 'nft', 'curl', 'setpriv', 'pg_config'] as const
  const found = findPrograms(names, process.env.KUBE_BIN, ADVICE)
  const binFolder = execFileSync(found.pg_config, ['--bindir'], { encoding: 'utf8' }).trim()
  const { postgres } = findPrograms(['postgres'], binFolder, ADVICE)
  return {
    programs: {
      ...operator.programs,
      'kube-proxy': found['kube-proxy'],
      'coredns': found.coredns,
      'node': realpathSync(process.execPath),
    },
    folders: [PROJECT, dirname(dirname(postgres))],
    manifest: operator.manifest,
    postgresFolder: dirname(postgres),
    versions: {
      cloudnativepg: operator.version,
      keepalived: versionOf('sh', '-c', '"$0" --version 2>&1', found.keepalived),
      coredns: versionOf(found.coredns, '-version'),
      postgresql: /\d+\.\d+/.exec(execFileSync(postgres, ['--version'], { encoding: 'utf8' }))![0],
    },
  }
}

export const scriptCommand = (name: string, ...args: string[]) => [
  'node',
  fileURLToPath(new URL(`on-hosts/${name}.ts`, import.meta.url)),
  ...args,
]

/** HAProxy, keepalived's probes and PostgreSQL do not run as root. */
export function addUsers(host: Host): void {
  const users = { nobody: 65534, haproxy: 998, postgres: POSTGRES_UID }
  const lines = Object.entries(users).map(([name, id]) => `${name}:x:${id}:${id}::/:/bin/sh\n`)
  host.write('/etc/passwd', host.read('/etc/passwd') + lines.join(''))
  host.write('/etc/group', `${host.read('/etc/group')}haproxy:x:${users.haproxy}:\n`)
  for (const file of ['/etc/passwd', '/etc/group', '/etc/hosts']) chmodSync(host.path(file), 0o644)
}

/** Calls `onLine` with each line that a command prints, until `signal` aborts. */
export function follow(host: Host, command: readonly string[], signal: AbortSignal, onLine: (line: string) => void) {
  const child = host.spawn(command)
  child.stderr.resume()
  createInterface({ input: child.stdout, signal }).on('line', onLine)
  signal.addEventListener(
    'abort',
    () => (child.exitCode ?? child.signalCode) === null && process.kill(-child.pid!, 'SIGKILL'),
  )
}
