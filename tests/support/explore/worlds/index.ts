import type { WorldId } from '../../../../sim/run/worlds.ts'
import type { AnyExploration } from '../types.ts'
import { elasticsearch } from './elasticsearch.ts'
import { etcd } from './etcd.ts'
import { fleet } from './fleet.ts'
import { kafka } from './kafka.ts'
import { noquorum } from './noquorum.ts'
import { platform } from './platform.ts'

export const EXPLORATIONS: Readonly<Record<WorldId, AnyExploration>> = {
  platform,
  'platform-etcd': platform,
  etcd,
  noquorum,
  kafka,
  elasticsearch,
  fleet,
}
