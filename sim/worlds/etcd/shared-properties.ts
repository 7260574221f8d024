import { IMMUTABLE_RAFT_PROPERTIES } from '../../raft/immutable.ts'

/**
 * Playback saves copies of the simulation's state (keyframes) so that it can rewind. These properties, at any depth of
 * `EtcdState`, are immutable, so the copies share them instead of cloning them. `name`: the whole value is shared;
 * `name[]`: only its items; `name[final]`: only the items whose `final` flag is true.
 */
export const SHARED_PROPERTIES: readonly string[] = [
  'body',
  'messages[]',
  'waitingReads[]',
  // Raft: entries, snapshots, configurations.
  ...IMMUTABLE_RAFT_PROPERTIES,
  'replaced[]',
  // Members, settings and clients.
  'committed[]',
  'softState',
  'records[]',
  'newest[]',
  'leases[]',
  'membership',
  'appliedRequests',
  'data',
  'diskChange',
  'panic',
  'transfer',
  'waitingFaults',
  'settings',
  'rules',
  'tokens',
  'description',
  'requests[final]',
  'clusters[]',
  'backups[]',
  'commands[]',
  'call',
  'range',
  'received',
  'cachedRanges',
]
