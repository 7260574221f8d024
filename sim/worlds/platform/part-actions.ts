/** Stops and starts one part of a platform, and nothing around it. */
import { defineActions } from '../../kernel/action-table.ts'
import { refuse } from '../../kernel/refusals.ts'
import { text } from '../../kernel/schema.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { setStopped, type NamedPart } from '../../topology/stopped-parts.ts'
import { LIMITS } from './description.ts'
import { PARTS, type Part } from './enums.ts'
import { Code } from './events/index.ts'
import { reactToTopologyChange, switchOffVm } from './hypervisor.ts'
import { oneOf } from './kubernetes/api-schema.ts'
import { resetContainer } from './kubernetes/kubelet.ts'
import type { PlatformState } from './state.ts'

// A pod's name adds a suffix to its workload's.
const fields = { part: oneOf(PARTS), name: text(2 * LIMITS.name) }

export const partActions = defineActions<PlatformState>()({
  'stop-part': {
    fields,
    subject: ['part', 'name'],
    kind: 'fault',
    description:
      'Arrête un seul élément, que rien ne relance : une VM, un pod ou, par le nom de leur site, un load balancer, le témoin, les disques étirés.',
    apply: (state, kernel, part) => changePart(state, kernel, part, true),
  },
  'start-part': {
    fields,
    subject: ['part', 'name'],
    kind: 'repair',
    asRepair: { undoes: ['stop-part'] },
    description: 'Annule `stop-part`.',
    apply: (state, kernel, part) => changePart(state, kernel, part, false),
  },
})

function changePart(state: PlatformState, kernel: Kernel, target: NamedPart<Part>, stops: boolean): Refusal | null {
  const { part, name } = target
  const index = findPart(state, target)
  const refusal = index < 0 ? refuse('unknown-part', `${part} ${name}`) : setStopped(state, target, stops)
  if (refusal) return refusal
  recordEvent(kernel, stops ? Code.PartStopped : Code.PartStarted, PARTS.indexOf(part), index)
  if (part === 'vm' && stops) switchOffVm(state, kernel, state.vms[index])
  if (part === 'pod') resetPod(state, kernel, name)
  reactToTopologyChange(state, kernel)
  return null
}

/** The index of the VM, of the pod, or of the site that has the part; -1 if there is none. */
function findPart(state: PlatformState, { part, name }: NamedPart<Part>): number {
  if (part === 'vm') return state.vms.findIndex(vm => vm.name === name)
  if (part === 'pod') return state.podNames.lastIndexOf(name)
  const site = state.sites.indexOf(name)
  const { witness, dataSites, isInUse } = state.stretchedStorage
  const isOnSite = {
    'load-balancer': state.description.entryPoint?.sites.includes(name),
    'witness': site === witness,
    'disks': isInUse && dataSites.includes(site),
  }
  return isOnSite[part] ? site : -1
}

function resetPod(state: PlatformState, kernel: Kernel, name: string): void {
  for (const vm of state.vms) {
    const container = vm.containers.find(({ pod }) => state.podNames[pod] === name)
    if (container) resetContainer(state, kernel, vm, container)
  }
}
