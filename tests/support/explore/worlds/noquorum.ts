/** What must hold of the store without a quorum: it may split and lose writes, but the scene must say so. */
import { MS } from '../../../../sim/kernel/time.ts'
import type { EtcdView } from '../../../../sim/worlds/etcd/view/view.ts'
import type { State } from '../../../../sim/worlds/noquorum/state.ts'
import { bannerOf, serviceReturns } from '../properties.ts'
import type { Exploration, Property } from '../types.ts'
import { crownedMembersOf } from './etcd.ts'
import { isEveryClientServed, SCENE_PROPERTIES, type Write } from './shared.ts'

interface Evidence {
  /** Two confirmed writes to one key, neither of which is in the log of the member that confirmed the other. */
  readonly hasConflict: boolean
  readonly writes: readonly Write[]
  /** How many different contents the members' stores have. */
  readonly versionCount: number
}

function evidenceOf({ requests, members }: State): Evidence {
  const confirmed = requests.filter(({ value, answeredAt }) => value !== null && answeredAt >= 0)
  const hasSeen = (memberId: number, id: number) => members[memberId - 1].log.some(entry => entry.requestId === id)
  const contents = members.map(({ store }) => String([...store.values()].map(({ requestId }) => requestId).sort()))
  return {
    hasConflict: confirmed.some(a =>
      confirmed.some(b => a.key === b.key && !hasSeen(a.memberId, b.id) && !hasSeen(b.memberId, a.id)),
    ),
    writes: requests.map(({ sentAt, answeredAt }) => ({ sentAt, isConfirmed: answeredAt >= 0 })),
    versionCount: new Set(contents).size,
  }
}

const twoWritersAreReported: Property<EtcdView, Evidence> = now => {
  if (now.stage === 'changing') return null
  const saysSplit = now.verdict.headline.includes('chacun de leur côté')
  if (saysSplit !== crownedMembersOf(now).length > 1) return `${bannerOf(now)} above [${crownedMembersOf(now)}] crowned`
  return now.evidence.versionCount > 1 && !saysSplit && `the stores differ, under ${bannerOf(now)}`
}

const lossIsReported: Property<EtcdView, Evidence> = (now, past) =>
  now.stage !== 'changing' &&
  now.evidence.versionCount === 1 &&
  past.some(({ evidence }) => evidence.hasConflict) &&
  !/perdue|chacun de leur côté/.test(bannerOf(now)) &&
  `one of two conflicting writes is gone, under ${bannerOf(now)}`

export const noquorum: Exploration<State, EtcdView, Evidence> = {
  lookTimes: [5, 200, 1_500, 5_000].map(ms => ms * MS),
  randomSequences: 100,
  evidenceOf,
  probe: {
    actionsOf: ({ clients }) => clients.map(({ name }) => ({ type: 'write', client: name })),
    answerTime: 2_000 * MS,
  },
  properties: {
    ...SCENE_PROPERTIES,
    'two-writers-are-reported': twoWritersAreReported,
    'loss-is-reported': lossIsReported,
    'service-returns': serviceReturns(isEveryClientServed),
  },
}
