/** Step 5 of `reprise.sh` can erase the old primary's volume, so it asks before it deletes a Node. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readScript } from './sources.ts'

const [DEFINITIONS] = readScript().split(/^main "\$@"$/m)

/** Every check passes, m3 is etcd's only member, and the API lists the Nodes of m1, m2 and m3. */
const MOCKS = `
my_name=m3 my_address=192.0.2.3 survivors=(m3) lost_addresses=(192.0.2.1) nodes_in_api="m1 m2 m3"
for name in identify_this_machine require_{first_machine,recovered,valid_certificates,depot,no_alarm,witness} \\
  wait_for write_invitation list_files_unknown_to_kubeadm probe; do
  eval "$name() { true; }"
done
has_running_kubelet() { false; }
list_members() { echo "8e9e05c52164694d, started, m3, https://192.0.2.3:2380"; }
local_kubectl() { if [[ $1 == get ]]; then echo "$nodes_in_api"; else echo "kubectl ran: $*"; fi; }
`

/** @param changes shell code that runs before the step */
function reopen(input: string, changes = '') {
  const cwd = mkdtempSync(join(tmpdir(), 'deck-recovery-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'reprise.sh'), `${DEFINITIONS}${MOCKS}${changes}\nstep_reopen`)
  return spawnSync('bash', ['reprise.sh'], { cwd, input, encoding: 'utf8' })
}

// The script needs GNU grep and a recent bash, as on a control plane.
describe.runIf(process.platform === 'linux')('reprise.sh rouvrir', () => {
  it('says to copy the volume, names the Nodes and asks, then deletes them', () => {
    expect(reopen('m3\n').stdout).toMatch(
      /copiez-le d’abord[^]*m1 m2[^]*Pour confirmer[^]*kubectl ran: delete node m1 m2[^]*OK\n$/,
    )
  })

  it.each(['', '\n', 'oui\n', 'm1\n'])('deletes nothing after the answer %j', answer => {
    const { stdout, stderr } = reopen(answer)
    expect(stdout).not.toContain('delete node')
    expect(stderr).toMatch(/^STOP.*pas confirmé/)
  })

  it('deletes nothing if A comes back during the question', () => {
    const siteAReturns = `read() { builtin read "$@"; probe() { echo "$1 answers"; }; }`
    const { stdout, stderr } = reopen('m3\n', siteAReturns)
    expect(stdout).toContain('Pour confirmer')
    expect(stdout).not.toContain('delete node')
    expect(stderr).toMatch(/^STOP.*pas éteint/)
  })

  it.each([
    ['when it is run again for a new token', 'nodes_in_api=m3'],
    ['with --simuler', 'is_dry_run=true'],
  ])('asks nothing and deletes nothing %s', (_, changes) => {
    const { status, stdout } = reopen('', changes)
    expect(stdout).not.toMatch(/Pour confirmer|kubectl ran/)
    expect(status).toBe(0)
  })
})
