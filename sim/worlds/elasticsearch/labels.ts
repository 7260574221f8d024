/** Request labels and error messages, using Elasticsearch's wording where it exists. */
import type { ElasticState, Request } from './state.ts'
import { EndReason } from './enums.ts'

/** "PUT logs/_doc/3", "GET logs/_count". */
export function requestLabelOf(
  { indices }: ElasticState,
  { id, kind, indexId }: Pick<Request, 'id' | 'kind' | 'indexId'>,
): string {
  return kind === 'index' ? `PUT ${indices[indexId].name}/_doc/${id}` : `GET ${indices[indexId].name}/_count`
}

/** Indexed by `EndReason`. Empty on success. */
export const ERROR_MESSAGES: Readonly<Record<number, string>> = {
  [EndReason.None]: '',
  [EndReason.NoMaster]: 'cluster_block_exception: blocked by: [SERVICE_UNAVAILABLE/2/no master];',
  [EndReason.PrimaryInactive]: 'unavailable_shards_exception: primary shard is not active',
  [EndReason.NotRecovered]:
    'cluster_block_exception: blocked by: [SERVICE_UNAVAILABLE/1/state not recovered / initialized];',
  [EndReason.ConnectionLost]: 'connection closed',
  [EndReason.Timeout]: 'timeout',
  [EndReason.NoShard]: 'no_shard_available_action_exception',
  [EndReason.NoIndex]: 'index_not_found_exception',
}
