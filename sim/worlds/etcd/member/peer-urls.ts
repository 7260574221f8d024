/** A runbook gives real hosts. Each is taken to lead to its member's machine, but the port must be right. */
import { hostOf, peerUrl, toAddress, type StartFlags } from '../operator/operation.ts'
import { machineIdOf, type EtcdState } from '../state.ts'
import type { MemberLocation } from './types.ts'

type Typed = Pick<MemberLocation, 'peerUrls'>

const LOOPBACK_URL = /\/\/(?:localhost:|127\.|0\.0\.0\.0|\[::1?\])/

/** Beside members that go by their machine's name, a host without a dot is a typing error. */
export function hasRealHost(state: EtcdState, { peerUrls }: Typed, members: readonly Typed[] = []): boolean {
  if (!peerUrls || machineIdOf(state, hostOf(peerUrls)) > 0 || LOOPBACK_URL.test(peerUrls)) return false
  return /[.[]/.test(peerUrls) || members.every(member => hasRealHost(state, member))
}

/** --initial-cluster, with the member's name in place of each real host. */
export function resolveHosts(state: EtcdState, { initialCluster, peerUrls = {} }: StartFlags): string[] | undefined {
  const members = initialCluster?.map(address => {
    const [name, urls] =
      Object.entries(peerUrls).find(([, all]) => all.split(',').map(toAddress).includes(address)) ?? []
    return { name, address, peerUrls: urls }
  })
  return members?.map(member => (hasRealHost(state, member, members) ? member.name! : member.address))
}

/** Without --listen-peer-urls, a member is taken to listen on the ports of its URLs, except that of its clients. */
export function hasWrongUrl({ members }: EtcdState, { machineId, address, peerUrls }: MemberLocation): boolean {
  if (address !== undefined || peerUrls === undefined) return address !== undefined
  const { listenUrls } = members[machineId - 1]
  return !portsOf(peerUrls).some(port => (listenUrls ? portsOf(listenUrls).includes(port) : port !== '2379'))
}

/** etcd compares the text of each URL (ValidateConfigurationChange), so one in common is enough. */
export function sharesUrl(state: EtcdState, a: MemberLocation, b: MemberLocation): boolean {
  const taken = urlsOf(state, a)
  return urlsOf(state, b).some(url => taken.includes(url))
}

/** A machine's own URL is shortened to its name, since it is the same over http and https. */
function urlsOf(state: EtcdState, { machineId, address, peerUrls }: MemberLocation): string[] {
  return (peerUrls ?? address ?? state.members[machineId - 1].name)
    .split(',')
    .map(each => (each.includes('://') ? each : peerUrl(each)))
    .map(url => (machineIdOf(state, toAddress(url)) > 0 ? toAddress(url) : url))
}

const portsOf = (urls: string) => urls.split(',').map(url => url.split(':').at(-1))
