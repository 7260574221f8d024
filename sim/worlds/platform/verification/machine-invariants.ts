/** Invariants of VMs and of the traffic they serve. */
import { VmPhase } from '../state.ts'
import { defineInvariant } from './invariant-helpers.ts'

/** Requests are served only by running pods or VMs, and on time only within their capacity. */
const servedWithinCapacity = defineInvariant('served-within-capacity', () => ({ traffic, description, hosts, vms }) => {
  const { service } = description
  if (service === undefined) return null
  // `rate` is in requests per second; `flow` and the servers count in thousandths of that. A server is a pod or a host.
  const { flow, servers, rate } = traffic
  const total = flow.served + flow.degraded + flow.failed
  if (total !== 0 && total !== rate * 1_000) return `the rates add up to ${total / 1_000}, but users send ${rate}`
  const withinCapacity = servers.reduce((sum, { inflow, capacity }) => sum + (inflow <= capacity ? inflow : 0), 0)
  if (flow.served > withinCapacity)
    return `${flow.served / 1_000} requests/s served on time, but only ${withinCapacity / 1_000} are within capacity`
  const running = vms.filter(vm => vm.phase === VmPhase.Running && hosts[vm.host].up)
  const isUp = (id: number) =>
    running.some(vm => (service.vms ? vm.host === id : vm.containers.some(({ pod, ready }) => pod === id && ready)))
  return servers.some(({ inflow, id }) => inflow > 0 && !isUp(id)) ? 'a stopped pod or VM serves requests' : null
})

/** A VM is never started elsewhere while it runs on a live host: its disk would have two writers. */
const oneWriter = defineInvariant('one-writer', () => {
  /** The host that ran each VM before this event; -1 if none. */
  let previousHosts: readonly number[] = []
  return ({ vms, hosts }) => {
    const previous = previousHosts
    previousHosts = vms.map(vm => (vm.phase === VmPhase.Running ? vm.host : -1))
    const vm = vms.find(
      ({ phase, host }, i) => phase === VmPhase.Booting && previous[i] !== host && hosts[previous[i]]?.up,
    )
    return vm
      ? `${vm.name} is started on ${hosts[vm.host].name} while it runs on ${hosts[previous[vm.index]].name}`
      : null
  }
})

const runsOnHosts = defineInvariant('runs-on-hosts', () => ({ vms, hosts }) => {
  const vm = vms.find(
    ({ host, phase, containers }) => !hosts[host].up && (phase === VmPhase.Running || containers.length > 0),
  )
  return vm ? `${vm.name} runs on a host that is down` : null
})

export const machineInvariants = [servedWithinCapacity, oneWriter, runsOnHosts]
