/**
 * Generates seeded random console sessions from commands, common mistakes and faults, to find differences that the
 * written sessions miss. Most faults are followed by enough time for an election. Otherwise several outputs are
 * possible, so `check.ts` tries several simulator seeds.
 *
 * In a line, `{m2}` stands for that member's id and `{lease1}` for the id of the first lease granted. A JSON line is an
 * action on a machine, such as a crash. `setup.quota` is the database's size limit in bytes, or 0 for etcd's default.
 */
import { createRandomChoices, type RandomChoices } from '../../../sim/kernel/random-choices.ts'
import type { ClusterSetup, Transcript } from './transcript.ts'

interface SessionDraft extends RandomChoices {
  readonly setup: ClusterSetup
  readonly lines: string[]
  /** Machines that the session has started and not stopped. */
  readonly up: Set<string>
  readonly paused: Set<string>
  readonly backups: string[]
  leaseCount: number
}

/** Possible numbers of initial members; repeats make three the most likely. */
const INITIAL_MEMBER_COUNTS = [3, 3, 3, 3, 1, 2]
const KEYS = ['a', 'b', 'ab', 'b/1']
/** Minimum number of lines; the last step may add a few more. */
const MIN_LINES = 12
/** Small enough for `fillQuota` to exceed it quickly. */
const SMALL_QUOTA_BYTES = 98_500
const LONG_VALUE = 'v'.repeat(200)

const machines = ({ setup }: SessionDraft) => Array.from({ length: setup.machines }, (_, i) => `m${i + 1}`)
const anyMachine = (draft: SessionDraft) => draft.pick(machines(draft))
const initialMembers = (draft: SessionDraft) => machines(draft).slice(0, draft.setup.members)
const isRunning = ({ up, paused }: SessionDraft, name: string) => up.has(name) && !paused.has(name)
const maybe = ({ chance }: SessionDraft, text: string, probability = 0.2) => (chance(probability) ? text : '')

/** The --endpoints flag: usually a running machine, sometimes any machine, sometimes omitted. */
function endpointsFlag(draft: SessionDraft): string {
  const running = machines(draft).filter(name => isRunning(draft, name))
  if (running.length === 0 || draft.chance(0.1)) return `--endpoints=${anyMachine(draft)}:2379`
  return draft.chance(0.2) && running.length === draft.setup.members ? '' : `--endpoints=${draft.pick(running)}:2379`
}

/** JSON output shows the revision, which is unpredictable once a quota has been filled. */
const maybeJson = (draft: SessionDraft) => (draft.setup.quota === 0 ? maybe(draft, ' -w json') : '')
const etcdctl = (draft: SessionDraft, command: string) =>
  draft.lines.push(['etcdctl', endpointsFlag(draft), command].join(' ').replace(/ +/g, ' ').trim())

/** Usually a lease that the session has granted, otherwise an unknown or malformed id. */
function randomLeaseId(draft: SessionDraft): string {
  return draft.leaseCount > 0 && draft.chance(0.9)
    ? `{lease${1 + draft.below(draft.leaseCount)}}`
    : draft.pick(['7', 'xyz', '0'])
}

const KEY_COMMANDS: readonly ((draft: SessionDraft) => string)[] = [
  draft =>
    `put ${draft.pick(KEYS)} ${draft.below(10)}${maybe(draft, ' --prev-kv')}${draft.leaseCount > 0 ? maybe(draft, ` --lease=${randomLeaseId(draft)}`, 0.4) : ''}`,
  draft =>
    `get ${draft.pick(KEYS)}${maybe(draft, ' --prefix', 0.4)}${maybe(draft, ' --consistency=s')}${maybeJson(draft)}`,
  draft =>
    `get ${draft.pick(KEYS)} ${draft.pick([...KEYS, 'z'])}${maybe(draft, ' --keys-only')}${maybe(draft, ' --limit=1')}`,
  draft => `get ${draft.pick(KEYS)} --rev=${draft.below(12)}${maybe(draft, ' --prefix')}${maybeJson(draft)}`,
  draft => `get ${draft.pick(KEYS)} --from-key${maybe(draft, ' --prefix')}${maybe(draft, ' --print-value-only')}`,
  draft => `get ${draft.pick(['""', 'b'])} --prefix${maybeJson(draft)}`,
  draft =>
    `del ${draft.pick(KEYS)}${maybe(draft, ' --prefix', 0.4)}${maybe(draft, ' --prev-kv')}${maybe(draft, ' --from-key')}`,
  draft =>
    `txn '${draft.pick(['version', 'value', 'mod', 'create'])}("${draft.pick(KEYS)}") ${draft.pick(['=', '>', '<', '!='])} "${draft.below(6)}"' then 'put ${draft.pick(KEYS)} t' 'get ${draft.pick(KEYS)}' else 'del ${draft.pick(KEYS)}'`,
  draft => `compaction ${draft.below(12)}${maybe(draft, ' --physical')}`,
  draft =>
    `watch ${draft.pick(KEYS)} --rev=${1 + draft.below(8)}${maybe(draft, ' --prefix')}${maybe(draft, ' --prev-kv')}`,
]

const LEASE_COMMANDS: readonly ((draft: SessionDraft) => string)[] = [
  draft => {
    draft.leaseCount++
    return `lease grant ${draft.pick([900, 900, 3])}`
  },
  draft => `lease revoke ${randomLeaseId(draft)}`,
  draft => `lease timetolive ${randomLeaseId(draft)}${maybe(draft, ' --keys', 0.5)}`,
  draft => `lease keep-alive --once ${randomLeaseId(draft)}`,
  () => 'lease list',
]

const CLUSTER_COMMANDS: readonly ((draft: SessionDraft) => string)[] = [
  draft => `member list${maybeJson(draft)}`,
  draft => `member remove {${anyMachine(draft)}}`,
  draft => `member update {${anyMachine(draft)}} --peer-urls=http://${anyMachine(draft)}:2380`,
  draft => `member promote {${anyMachine(draft)}}`,
  draft => `move-leader {${anyMachine(draft)}}`,
  draft => `endpoint health${maybe(draft, ' --cluster', 0.4)}`,
  draft => `endpoint status${maybe(draft, ' --cluster', 0.3)}`,
  draft => draft.pick(['alarm list', 'alarm disarm', 'defrag', 'defrag --cluster']),
]

function nextBackupFile(draft: SessionDraft): string {
  const name = `${'abcdef'[draft.backups.length % 6]}.db`
  if (!draft.backups.includes(name)) draft.backups.push(name)
  return name
}

function saveSnapshot(draft: SessionDraft): void {
  const name = nextBackupFile(draft)
  draft.lines.push(`etcdctl --endpoints=${draft.pick([...draft.up, anyMachine(draft)])}:2379 snapshot save ${name}`)
}

function addMember(draft: SessionDraft): void {
  const name = anyMachine(draft)
  etcdctl(draft, `member add ${name} --peer-urls=http://${name}:2380${maybe(draft, ' --learner', 0.4)}`)
  if (draft.chance(0.8)) start(draft, name, ' --initial-cluster-state existing')
  if (draft.chance(0.7)) draft.lines.push('sleep 6')
}

function start(draft: SessionDraft, name: string, flags = ''): void {
  if (draft.up.has(name)) return
  draft.lines.push(`etcd --name ${name}${flags}`)
  draft.up.add(name)
}

const addAction = (draft: SessionDraft, type: string, member: string) =>
  draft.lines.push(JSON.stringify({ type, member }))

function stop(draft: SessionDraft, name: string, type = 'crash'): void {
  if (!isRunning(draft, name)) return
  addAction(draft, type, name)
  draft.up.delete(name)
}

function injectFaultOrRepair(draft: SessionDraft): void {
  const down = initialMembers(draft).filter(name => !draft.up.has(name))
  const [paused] = draft.paused
  if (paused !== undefined && draft.chance(0.6)) {
    addAction(draft, 'resume', paused)
    draft.paused.delete(paused)
  } else if (down.length > 0 && draft.chance(0.6)) {
    const name = draft.pick(down)
    if (draft.chance(0.2)) addAction(draft, 'wipe-disk', name)
    start(draft, name, maybe(draft, ' --force-new-cluster', 0.15))
  } else {
    const name = draft.pick(initialMembers(draft))
    if (draft.chance(0.75)) stop(draft, name, draft.pick(['crash', 'crash', 'terminate']))
    else if (isRunning(draft, name)) {
      addAction(draft, 'pause', name)
      draft.paused.add(name)
    }
  }
  // With a paused member, wait clearly longer than the 5 s stream timeout.
  if (draft.chance(0.85)) draft.lines.push(draft.paused.size > 0 ? 'sleep 7' : 'sleep 4')
}

function restore(draft: SessionDraft): void {
  if (draft.backups.length === 0) return saveSnapshot(draft)
  const hosts = draft.chance(0.6) ? initialMembers(draft) : [draft.pick(initialMembers(draft))]
  if (hosts.some(name => draft.paused.has(name))) return
  const initialCluster = initialMembers(draft)
    .map(name => `${name}=http://${name}:2380`)
    .join(',')
  const token = maybe(draft, ' --initial-cluster-token new', 0.5)
  for (const name of hosts) stop(draft, name)
  for (const name of hosts) {
    if (draft.chance(0.95)) addAction(draft, 'wipe-disk', name)
    draft.lines.push(
      `etcdctl snapshot restore ${draft.pick(draft.backups)} --name ${name} --initial-cluster ${initialCluster} --initial-advertise-peer-urls http://${name}:2380 --data-dir ${name}.etcd${token}`,
    )
  }
  for (const name of hosts) start(draft, name)
  draft.lines.push('sleep 5')
}

function fillQuota(draft: SessionDraft): void {
  if (draft.setup.quota === 0) return
  draft.lines.push(`while etcdctl --endpoints=m1:2379 put x ${LONG_VALUE}; do :; done`)
}

/** Sends a few commands of any kind to one machine, and sometimes forces a new cluster from it. */
function operateOn(draft: SessionDraft, name: string): void {
  const saveBackup = () => `snapshot save ${nextBackupFile(draft)}`
  const commands = [...KEY_COMMANDS, ...LEASE_COMMANDS, ...CLUSTER_COMMANDS, saveBackup]
  for (let i = 0; i < 3; i++) draft.lines.push(`etcdctl --endpoints=${name}:2379 ${draft.pick(commands)(draft)}`)
  if (!draft.chance(0.3)) return
  stop(draft, name)
  start(draft, name, ' --force-new-cluster')
  draft.lines.push('sleep 4')
}

function crashAllExcept(draft: SessionDraft, survivor: string): void {
  for (const name of machines(draft)) if (name !== survivor) stop(draft, name)
  draft.lines.push('sleep 4')
}

/** Adds the spare machine as a learner and operates on it, half of the time after losing every voter. */
function operateOnLearner(draft: SessionDraft): void {
  const name = machines(draft)[draft.setup.members]
  etcdctl(draft, `member add ${name} --peer-urls=http://${name}:2380 --learner`)
  start(draft, name, ' --initial-cluster-state existing')
  draft.lines.push('sleep 6')
  if (draft.chance(0.5)) crashAllExcept(draft, name)
  operateOn(draft, name)
}

function operateWithoutQuorum(draft: SessionDraft): void {
  const running = initialMembers(draft).filter(name => isRunning(draft, name))
  if (draft.setup.members < 2 || running.length === 0) return
  const survivor = draft.pick(running)
  crashAllExcept(draft, survivor)
  operateOn(draft, survivor)
}

const STEPS: readonly (readonly [number, (draft: SessionDraft) => void])[] = [
  [10, draft => etcdctl(draft, draft.pick(KEY_COMMANDS)(draft))],
  [4, draft => etcdctl(draft, draft.pick(LEASE_COMMANDS)(draft))],
  [6, draft => etcdctl(draft, draft.pick(CLUSTER_COMMANDS)(draft))],
  [5, injectFaultOrRepair],
  [2, addMember],
  [2, saveSnapshot],
  [2, restore],
  [2, fillQuota],
  [3, operateOnLearner],
  [3, operateWithoutQuorum],
]
const TOTAL_WEIGHT = STEPS.reduce((sum, [weight]) => sum + weight, 0)

export function generateSession(seed: number, version: string): Transcript {
  const random = createRandomChoices(seed, 'session')
  const members = random.pick(INITIAL_MEMBER_COUNTS)
  const setup = { version, members, machines: members + 1, quota: random.chance(0.15) ? SMALL_QUOTA_BYTES : 0 }
  const draft: SessionDraft = {
    ...random,
    setup,
    lines: [],
    up: new Set(),
    paused: new Set(),
    backups: [],
    leaseCount: 0,
  }
  for (const name of initialMembers(draft)) draft.up.add(name)
  for (const command of [KEY_COMMANDS[0], draft.pick(KEY_COMMANDS), LEASE_COMMANDS[0]]) etcdctl(draft, command(draft))
  while (draft.lines.length < MIN_LINES) {
    let roll = random.below(TOTAL_WEIGHT)
    STEPS.find(([weight]) => (roll -= weight) < 0)![1](draft)
  }
  // Finally, dump every running member's store.
  for (const name of draft.up)
    if (!draft.paused.has(name))
      draft.lines.push(
        `etcdctl --endpoints=${name}:2379 get "" --prefix --consistency=s${setup.quota === 0 ? ' -w json' : ''}`,
      )
  return { title: `Drawn from seed ${seed}.`, setup, exchanges: draft.lines.map(command => ({ command, output: [] })) }
}
