/** Reads the state of the metadata quorum: who leads it, and the newest image. */
import { ProcessStatus } from '../../kernel/process.ts'
import type { Kernel } from '../../kernel/world.ts'
import type { RaftNode } from '../../raft/index.ts'
import type { Image } from './image.ts'
import type { ActiveControllerState, Controller, KafkaState, Machine, MetadataNode } from './state.ts'

/** Process index of the active controller according to this machine, or -1. */
export function controllerKnownTo({ metadata }: Machine): number {
  return metadata.node === null ? -1 : metadata.node.lead - 1
}

/** Whether the broker's own metadata holds the registration of its current process. */
export function isRegistered(kernel: Kernel, { metadata, index }: Machine): boolean {
  return metadata.image.brokers[index]?.incarnation === kernel.processes[index].incarnation
}

export function nodeOf({ metadata, name }: Machine): RaftNode {
  if (metadata.node === null) throw new Error(`invariant machine/up: ${name} is down and was asked to act`)
  return metadata.node
}

/** The running active controller with the highest term, or null. */
export function activeControllerOf(
  state: KafkaState,
  kernel: Kernel,
  cluster: number,
): (Controller & { readonly active: ActiveControllerState }) | null {
  const isActive = (c: Controller): c is Controller & { readonly active: ActiveControllerState } => c.active !== null
  const active = state.controllers
    .filter(isActive)
    .filter(c => c.cluster === cluster && kernel.processes[c.index].status === ProcessStatus.Up)
  return active.sort((a, b) => nodeOf(b).term - nodeOf(a).term).at(0) ?? null
}

/** The most recent metadata image on any machine of the cluster that was not destroyed. */
export function newestImage(state: KafkaState, cluster: number): Image {
  let newest: MetadataNode | null = null
  for (const machines of [state.controllers, state.brokers]) {
    for (const { cluster: machineCluster, metadata, isDestroyed } of machines) {
      if (
        machineCluster === cluster &&
        !isDestroyed &&
        (newest === null || metadata.appliedIndex > newest.appliedIndex)
      )
        newest = metadata
    }
  }
  return newest?.image ?? (state.clusters[cluster].initialSnapshot.data as Image)
}
