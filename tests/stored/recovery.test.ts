/**
 * Today's `reprise.sh` has the commands of the last release, reads saved settings and accepts saved backups.
 * Restoring one needs a cluster, and is left to the drill of `tests/compare/recovery`.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { describe, expect, it, onTestFinished } from 'vitest'
import { CONTRACT_FOLDER } from '../release/contract.ts'
import { parseArchive } from '../support/text-archive.ts'
import { readStored } from './read.ts'

const [DEFINITIONS] = readFileSync('public/reprise.sh', 'utf8').split(/^main "\$@"$/m)

/** Replaces what looks at the machine or the network. The script can run no program but grep and cat. */
const NEW_MACHINE = `
PATH=/nonexistent
grep() { command -p grep "$@"; }
cat() { command -p cat "$@"; }
etcd() { echo 'etcd Version: 3.6.5'; }
etcdutl() { echo 'etcdutl version: 3.6.5'; }
manifest_of() { echo /nonexistent; }
is_new_machine() { true; }
require_no_quorum() { true; }
require_site_a_off() { true; }
`

const backup = parseArchive(readStored('recovery/backup.txtar'))
const settingsOf = (release: string) => readStored(`recovery/${release}.conf`)

function runInScript(...commands: string[]): string {
  const script = join(temporaryFolder(), 'reprise.sh')
  writeFileSync(script, [DEFINITIONS, NEW_MACHINE, ...commands].join('\n'))
  return execFileSync('bash', [script], { encoding: 'utf8', stdio: 'pipe' }).trim()
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'deck-recovery-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

function runWithSettings(settings: string, ...commands: string[]): string {
  const file = join(temporaryFolder(), 'reprise.conf')
  writeFileSync(file, settings)
  return runInScript(`read_arguments --reglages '${file}'`, 'read_settings', ...commands)
}

/** The backup's shared folder. Its binary files are not in the fixture, so only their names are real. */
function createDepot(): string {
  const depot = temporaryFolder()
  for (const entry of backup['depot.txt'].trim().split('\n')) {
    const [name, target] = entry.split(' -> ')
    const path = join(depot, name)
    mkdirSync(dirname(path), { recursive: true })
    if (target) symlinkSync(target, path)
    else writeFileSync(path, backup[basename(name)] ?? 'binary')
  }
  return depot
}

// The script needs GNU grep and a recent bash, as on a control plane.
describe.runIf(process.platform === 'linux')('reprise.sh', () => {
  it('keeps its commands, its options and the path of its settings', () => {
    const help = readFileSync(`${CONTRACT_FOLDER}/reprise-help.txt`, 'utf8')
    const commands = help.match(/(?<=^ {2}[\dab ]{4})[a-z]+/gm)!.filter(name => name !== 'modele')
    expect(runInScript('echo "${!COMMANDS[@]}"').split(' ')).toEqual(expect.arrayContaining(commands))
    for (const option of new Set(help.match(/--[a-z-]+(?: FICHIER)?/g)))
      expect(() => runInScript(`main ${option} modele`), option).not.toThrow()
    expect(runInScript('echo "$settings_file"')).toBe('/etc/reprise.conf')
  })

  it.each(['aaf31d1a', 'e819cf64'])('reads every setting of %s', release => {
    const print = 'printf "%s\\n" "$backup" "$witness" "${lost_addresses[*]}" "${survivors[*]}" "${final_names[*]}"'
    expect(runWithSettings(settingsOf(release), print, 'echo "${address_of[m5]}"').split('\n')).toEqual([
      '/mnt/sauvegarde/derniere',
      'default/boutique',
      '192.0.2.1 192.0.2.2',
      'm3',
      'm3 m4 m5',
      '192.0.2.5',
    ])
  })

  it('accepts a backup of aaf31d1a, and refuses it without its snapshot', () => {
    const depot = createDepot()
    const settings = `${settingsOf('aaf31d1a')}DEPOT="${depot}"\nSURVIVANTS=""\n`
    const prepare = () =>
      runWithSettings(
        settings,
        'require_usable_new_machine',
        'my_name=m4 my_address=192.0.2.4 print_init_configuration',
      )
    expect(prepare()).toContain(backup['cluster.yaml'])
    rmSync(join(depot, 'derniere/etcd.db'))
    expect(prepare).toThrow('etcd.db')
  })

  it('refuses none of the files in that backup’s archive', () => {
    const files = backup['fichiers.tar.txt'].trim().split('\n')
    const printRefused = files.map(file => `if belongs_to_machine /${file}; then echo ${file}; fi`)
    expect(runInScript('data_folder=/var/lib/etcd', 'belongs_to_machine /etc/hosts', ...printRefused)).toBe('')
  })

  it('gives kubeadm the options of KUBEADM', () => {
    const options = '--cri-socket /run/cri.sock --patches=/etc/patches --ignore-preflight-errors=Swap'
    const settings = settingsOf('e819cf64').replace('KUBEADM=""', `KUBEADM="${options}"`)
    expect(runWithSettings(settings, 'echo "$cri_socket $patches $ignored_checks"')).toBe(
      'unix:///run/cri.sock /etc/patches Swap,',
    )
  })
})
