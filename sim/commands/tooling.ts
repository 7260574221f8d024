/**
 * The invariants, fuzzer and schemas of each world, for the CLI and tests. Separate from `sim/run/worlds.ts`, so that
 * the slides' bundle has no verification code.
 */
import type { WorldTooling } from '../kernel/tooling.ts'
import type { WorldWithInvariants } from '../kernel/world.ts'
import { toWorldId, type WorldId } from '../run/worlds.ts'
import { tooling as elasticsearch } from '../worlds/elasticsearch/tooling.ts'
import { tooling as etcd } from '../worlds/etcd/tooling.ts'
import { tooling as fleet } from '../worlds/fleet/tooling.ts'
import { tooling as kafka } from '../worlds/kafka/tooling.ts'
import { tooling as noquorum } from '../worlds/noquorum/tooling.ts'
import { tooling as platform } from '../worlds/platform/tooling.ts'
import { tooling as platformEtcd } from '../worlds/platform-etcd/tooling.ts'

export const TOOLING: Readonly<Record<WorldId, WorldTooling>> = {
  platform,
  'platform-etcd': platformEtcd,
  etcd,
  noquorum,
  kafka,
  elasticsearch,
  fleet,
}

export async function loadWorldWithInvariants(name: string): Promise<WorldWithInvariants> {
  return (await TOOLING[toWorldId(name)].loadWithInvariants()).default
}
