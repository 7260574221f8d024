/** Holds the replication settings that the dump shows against what the loss of a site leaves of a known product. */
import { majorityOf } from '../../worlds/platform/rules.ts'
import type { Product } from '../facts/products.ts'
import { SETTING_RULES, type Survivors } from './setting-rules.ts'
import type { ReplicationSetting } from '../types.ts'
import { copiesOf, sum, votersOf, type AssessedWorkload } from './workload-rules.ts'

type Members = readonly AssessedWorkload[]

const sourcesOf = (members: Members) => members.flatMap(({ workload }) => workload.replicationSettings ?? [])
const valueIn = (settings: readonly ReplicationSetting[], name: string) =>
  settings.find(each => each.name === name)?.value

/** How long CloudNativePG waits before it promotes a replica, in seconds. */
export const failoverDelayOf = (members: Members) => valueIn(sourcesOf(members).flat(), 'failoverDelay') || 0

/** A French clause on the first setting that the survivors may not satisfy, or that is not evaluated. */
export function findSettingDoubt(
  product: Product,
  members: Members,
  loss: Pick<Survivors, 'losesPrimary' | 'keepsOperator'>,
): string | undefined {
  const [copies, voters, sources] = [copiesOf(members), votersOf(members), sourcesOf(members)]
  const all = sources.flat()
  const counts = {
    copies: sum(copies, 'afterLoss'),
    lostCopies: sum(copies, 'desired') - sum(copies, 'afterLoss'),
    voters: sum(voters, 'afterLoss'),
  }
  const doubts = sources.flatMap(source => {
    const ownSetting = (name: string) => valueIn(source, name)
    const left = { ...loss, ...counts, ownSetting, setting: (name: string) => ownSetting(name) ?? valueIn(all, name) }
    return source.flatMap(setting => doubtOn(product, setting, left) ?? [])
  })
  return doubts.at(0) ?? doubtOnVoterList(voters)
}

function doubtOn(product: Product, { name, value, isUnknown }: ReplicationSetting, left: Survivors) {
  const unevaluated = `le réglage ${name} n’est pas évalué`
  if (isUnknown) return unevaluated
  const rule = SETTING_RULES[product.name]?.find(each => each.name === name)
  if (!rule || (rule.isAboutFailover && !left.losesPrimary)) return undefined
  if (!rule.holds) return value === 0 ? undefined : unevaluated
  if (rule.holds(value, left)) return undefined
  return `le réglage ${name} peut bloquer ${rule.isAboutFailover ? 'la bascule' : 'les écritures'}`
}

/** A majority of the pods is not enough if the settings list more voters. */
function doubtOnVoterList(voters: Members): string | undefined {
  const listed = Math.max(0, ...voters.map(({ workload }) => workload.listedVoterCount ?? 0))
  const left = sum(voters, 'afterLoss')
  const needsOthers = left >= majorityOf(sum(voters, 'desired')) && left < majorityOf(listed)
  return needsOthers ? 'sa majorité dépend de votants absents de l’export' : undefined
}
