/**
 * Random faults and repairs for a fuzz case: crashes, pauses, slow disks, link cuts, message faults, leadership
 * transfers and (sometimes invalid) membership changes. Actions that destroy data (wipe, rollback, --force-new-cluster,
 * restore) are outside Raft's fault model and are excluded.
 */
import type { EtcdAction } from '../actions.ts'
import type { RandomChoices } from '../../../kernel/random-choices.ts'
import { MESSAGES } from '../member/message-faults.ts'
import type { FuzzTargets, ScheduledAction } from './fuzz-types.ts'

type FaultGenerator = (
  random: RandomChoices,
  targets: FuzzTargets,
) => { readonly inject: readonly EtcdAction[]; readonly repair: readonly EtcdAction[] }

const allMembers = ({ initialMembers, spares }: FuzzTargets) => [...initialMembers, ...spares]

function pickAffectedMembers(random: RandomChoices, targets: FuzzTargets): readonly string[] {
  const members = allMembers(targets)
  const roll = random.between(1, 10)
  if (roll > 8) {
    const site = random.between(0, targets.sites.length - 1)
    return members.filter((_, i) => i % targets.sites.length === site)
  }
  return random.shuffle(members).slice(0, roll > 6 ? 2 : 1)
}

const memberFault =
  (type: 'crash' | 'pause' | 'isolate', repair: (member: string) => EtcdAction): FaultGenerator =>
  (random, targets) => {
    const names = pickAffectedMembers(random, targets)
    return { inject: names.map(member => ({ type, member })), repair: names.map(repair) }
  }

function randomCut(
  random: RandomChoices,
  names: readonly string[],
  oneWayProbability: number,
): ReturnType<FaultGenerator> {
  const [from, to = from] = random.shuffle(names)
  const link = { from, to, oneWay: random.chance(oneWayProbability) }
  return { inject: [{ type: 'cut', ...link }], repair: [{ type: 'heal', ...link }] }
}

/** Restarts a member from its data; a spare that was never added fails to start. */
const startAction = (member: string): EtcdAction => ({ type: 'start', member, state: 'existing' })

const faultGenerators: readonly FaultGenerator[] = [
  memberFault('crash', startAction),
  memberFault('pause', member => ({ type: 'resume', member })),
  memberFault('isolate', member => ({ type: 'rejoin', member })),
  (random, targets) => randomCut(random, allMembers(targets), 0.6),
  (random, targets) => randomCut(random, targets.sites, 0.5),
  (random, targets) => {
    const member = random.pick(allMembers(targets))
    const slowDisk: EtcdAction = {
      type: 'slow-disk',
      member,
      fsync: random.pick([50_000, 200_000, 1_000_000]),
      jitter: random.pick([0, 500_000]),
    }
    return { inject: [slowDisk], repair: [{ type: 'slow-disk', member, fsync: 1_000, jitter: 1_000 }] }
  },
  (random, targets) => {
    const [from, to = from] = random.shuffle(allMembers(targets))
    const oneWay = random.chance(0.5)
    const degradeLink: EtcdAction = {
      type: 'delay',
      from,
      to,
      oneWay,
      latency: random.pick([1_000, 100_000, 700_000]),
      jitter: 50_000,
      loss: random.between(0, 30) / 100,
    }
    return { inject: [degradeLink], repair: [{ type: 'delay', from, to, oneWay, latency: 1_000 }] }
  },
  (random, targets) => {
    const name = random.pick(allMembers(targets))
    // Only the leader accepts this, and it is not known in advance, so ask every initial member.
    return {
      inject: targets.initialMembers.map(member => ({
        type: 'ask',
        client: random.pick(targets.clients),
        member,
        call: { kind: 'move-leader', name },
      })),
      repair: [],
    }
  },
  // An immediate restart loses unsynced writes without the peers noticing.
  (random, targets) => {
    const member = random.pick(allMembers(targets))
    return { inject: [{ type: 'crash', member }, startAction(member)], repair: [] }
  },
]

function* randomTimes(random: RandomChoices, intervalUs: number, durationUs: number): Generator<number> {
  for (
    let at = random.between(0, 2 * intervalUs);
    at < durationUs;
    at += random.between(intervalUs / 4, 2 * intervalUs)
  )
    yield at
}

export function randomClusterFaults(random: RandomChoices, targets: FuzzTargets): ScheduledAction[] {
  const scheduled: ScheduledAction[] = []
  for (const generate of faultGenerators) {
    if (random.chance(0.5)) continue
    // Each kind of fault gets its own frequency and duration.
    const intervalUs = random.pick([2_000_000, 6_000_000, 20_000_000])
    const faultDurationUs = random.pick([300_000, 3_000_000, 15_000_000])
    for (const at of randomTimes(random, intervalUs, targets.durationUs)) {
      const { inject, repair } = generate(random, targets)
      for (const action of inject) scheduled.push({ at, action })
      // Some faults last until the recovery phase.
      if (random.chance(0.05)) continue
      const repairAt = at + random.between(faultDurationUs / 10, 2 * faultDurationUs)
      if (repairAt < targets.durationUs) for (const action of repair) scheduled.push({ at: repairAt, action })
    }
  }
  if (targets.spares.length > 0 || random.chance(0.3)) scheduled.push(...randomMembershipChanges(random, targets))
  return scheduled
}

/** Stops a client, possibly in mid-request, and restarts it so that it lists and watches again. */
export function randomClientStops(random: RandomChoices, { clients, durationUs }: FuzzTargets): ScheduledAction[] {
  if (random.chance(0.4)) return []
  const client = random.pick(clients)
  const scheduled: ScheduledAction[] = []
  const intervalUs = random.pick([5_000_000, 20_000_000])
  for (const at of randomTimes(random, intervalUs, durationUs)) {
    scheduled.push(
      { at, action: { type: 'stop-client', client } },
      { at: at + random.between(0, 3_000_000), action: { type: 'start-client', client } },
    )
  }
  return scheduled
}

/** Drops, duplicates or delays single messages, sometimes for longer than an election. */
export function randomMessageFaults(random: RandomChoices, targets: FuzzTargets): ScheduledAction[] {
  if (random.chance(0.4)) return []
  const processNames = [...allMembers(targets), ...targets.clients]
  const intervalUs = random.pick([500_000, 2_000_000, 10_000_000])
  const scheduled: ScheduledAction[] = []
  for (const at of randomTimes(random, intervalUs, targets.durationUs)) {
    const messageFilter = {
      from: random.pick(processNames),
      ...(random.chance(0.5) ? { message: random.pick(MESSAGES) } : {}),
      ...(random.chance(0.3) ? { to: random.pick(processNames) } : {}),
    }
    const type = random.pick(['lose-message', 'double-message', 'delay-message'] as const)
    scheduled.push({
      at,
      action:
        type === 'delay-message'
          ? { type, ...messageFilter, by: random.pick([5_000, 300_000, 3_000_000, 12_000_000]) }
          : { type, ...messageFilter },
    })
  }
  return scheduled
}

function randomMembershipChanges(random: RandomChoices, targets: FuzzTargets): ScheduledAction[] {
  const scheduled: ScheduledAction[] = []
  const members = allMembers(targets)
  const unusedSpares = [...targets.spares]
  const scheduleChange = (
    at: number,
    kind: 'member-add' | 'member-promote' | 'member-remove',
    name: string,
    learner = false,
  ) => {
    const call = kind === 'member-add' ? { kind, name, learner } : { kind, name }
    scheduled.push({
      at,
      action: { type: 'ask', client: random.pick(targets.clients), member: random.pick(targets.initialMembers), call },
    })
  }
  const intervalUs = random.pick([4_000_000, 8_000_000, 15_000_000])
  for (
    let at = random.between(5_000_000, 5_000_000 + intervalUs);
    at < targets.durationUs;
    at += random.between(intervalUs / 4, intervalUs)
  ) {
    const roll = random.between(1, 10)
    if (roll <= 5 && unusedSpares.length > 0) {
      const name = random.chance(0.7) ? (unusedSpares.shift() as string) : unusedSpares[0]
      const learner = random.chance(0.5)
      scheduleChange(at, 'member-add', name, learner)
      for (const maxDelayUs of [300_000, 2_000_000, 6_000_000])
        scheduled.push({ at: at + random.between(maxDelayUs / 3, maxDelayUs), action: startAction(name) })
      if (learner)
        for (const maxDelayUs of [3_000_000, 7_000_000])
          scheduleChange(at + random.between(maxDelayUs / 3, maxDelayUs), 'member-promote', name)
    } else if (roll <= 7) {
      scheduleChange(at, 'member-remove', random.pick(members))
    } else {
      scheduleChange(
        at,
        random.pick(['member-add', 'member-promote', 'member-remove'] as const),
        random.pick(members),
        random.chance(0.3),
      )
    }
  }
  return scheduled.filter(({ at }) => at < targets.durationUs)
}
