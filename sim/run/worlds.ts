/**
 * The list of worlds. Each loads on demand, so that a slide downloads only its own. Every other per-world table is
 * keyed by `WorldId`, so it fails to compile until it has an entry for a world added here.
 */
import type { AnyWorld } from '../kernel/world.ts'

const LOADERS = {
  'platform': () => import('../worlds/platform/world.ts'),
  'platform-etcd': () => import('../worlds/platform-etcd/world.ts'),
  'etcd': () => import('../worlds/etcd/world.ts'),
  'noquorum': () => import('../worlds/noquorum/world.ts'),
  'kafka': () => import('../worlds/kafka/world.ts'),
  'elasticsearch': () => import('../worlds/elasticsearch/world.ts'),
  'fleet': () => import('../worlds/fleet/world.ts'),
} satisfies Record<string, () => Promise<{ default: AnyWorld }>>

export type WorldId = keyof typeof LOADERS

export const worldNames = Object.keys(LOADERS) as readonly WorldId[]

export function isWorldId(name: string): name is WorldId {
  return Object.hasOwn(LOADERS, name)
}

/** Throws for an unknown name, listing the known ones. */
export function toWorldId(name: string): WorldId {
  if (isWorldId(name)) return name
  throw new Error(`Monde inconnu : « ${name} ». Mondes connus : ${worldNames.join(', ')}.`)
}

/** Rejects for an unknown name. */
export async function loadWorld(name: string): Promise<AnyWorld> {
  return (await LOADERS[toWorldId(name)]()).default
}
