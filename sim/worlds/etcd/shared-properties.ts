/**
 * Playback saves copies of the simulation's state (keyframes) so that it can rewind. These properties, at any depth of
 * `EtcdState`, are immutable, so the copies share them instead of cloning them. `name`: the whole value is shared;
 * `name[]`: only its items; `name[final]`: only the items whose `final` flag is true.
 */
export const SHARED_PROPERTIES: readonly string[] = [
  'body',
  'messages[]',
  'afterAppend[]',
  'toSelf[]',
  'waitingReads[]',
  // Raft: entries, snapshots, configurations.
  'entries[]',
  'replaced[]',
  'snapshot',
  'pending',
  'conf',
  'incoming',
  'outgoing',
  'lastHardState',
  'lastSoftState',
  'readStates[]',
  // Members, settings and clients.
  'committed[]',
  'hardState',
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
