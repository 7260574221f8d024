/** Variants of an etcd cluster's configuration, which the lab page runs side by side with the original. */
import type { EtcdDescription } from '../../../sim/ui/etcd.ts'
import type { ComparisonVariant } from '../renderer.ts'
import { variantOf } from '../variant.ts'

const DEFAULT_FSYNC_MICROS = 1_000

/** Versions before 3.5 have no pre-vote unless it is set. */
const hasPreVote = ({ settings }: EtcdDescription) => settings?.preVote ?? !(settings?.version ?? '').startsWith('3.4')

export function variantsOf(description: EtcdDescription): readonly ComparisonVariant<EtcdDescription>[] {
  const { members, sites, clients, settings } = description
  const preVote = hasPreVote(description)
  const initialMembers = members.filter(m => !m.spare)
  const shouldGrow = initialMembers.length <= 3
  const removedMembers = shouldGrow ? [] : initialMembers.slice(3)
  const resizedMembers = shouldGrow
    ? [...members, ...createMembers(description, 5 - initialMembers.length)]
    : members.filter(m => !removedMembers.includes(m))
  const names = resizedMembers.map(m => m.name)
  const addsSite = sites.length < 3
  return [
    variantOf(description, 'pre-vote', preVote ? 'Sans pré-vote' : 'Avec pré-vote', {
      settings: { ...settings, preVote: !preVote },
    }),
    variantOf(description, 'members', shouldGrow ? 'À cinq membres' : 'À trois membres', {
      members: resizedMembers,
      clients: clients
        .map(c => ({ ...c, endpoints: c.endpoints.filter(e => names.includes(e)) }))
        .map(c => (c.endpoints.length > 0 ? c : { ...c, endpoints: names })),
    }),
    {
      id: 'sites',
      title: sites.length === 2 ? 'Sur trois sites' : 'Sur deux sites',
      description: addsSite ? onOneMoreSite(description) : onTwoSites(description),
    },
    variantOf(description, 'disk', 'Disques dix fois plus lents', {
      settings: { ...settings, fsync: 10 * (settings?.fsync ?? DEFAULT_FSYNC_MICROS) },
    }),
  ]
}

function createMembers({ members, sites }: EtcdDescription, count: number) {
  const unusedNames = Array.from({ length: members.length + count }, (_, i) => `m${i + 1}`).filter(
    name => !members.some(m => m.name === name),
  )
  return unusedNames.slice(0, count).map((name, i) => ({ name, site: sites[(members.length + i) % sites.length].name }))
}

export function onOneMoreSite(description: EtcdDescription): EtcdDescription {
  const { sites, links, members } = description
  const initialMembers = members.filter(m => !m.spare)
  const memberCountOf = (site: string) => initialMembers.filter(m => m.site === site).length
  const movedMember = initialMembers.toSorted((a, b) => memberCountOf(a.site) - memberCountOf(b.site)).at(-1)
  const name = ['A', 'B', 'C'].find(n => !sites.some(s => s.name === n)) ?? 'C'
  const interSiteLink = links.find(l => l.between[0] !== l.between[1])
  const newLinks = interSiteLink ? sites.map(s => ({ ...interSiteLink, between: [s.name, name] as const })) : []
  return {
    ...description,
    sites: [...sites, { name }],
    links: [...links, ...newLinks],
    members: members.map(m => (m === movedMember ? { ...m, site: name } : m)),
  }
}

function onTwoSites(description: EtcdDescription): EtcdDescription {
  const remainingSites = description.sites.slice(0, 2)
  const moveToRemainingSite = <T extends { readonly site: string }>(item: T): T =>
    remainingSites.some(s => s.name === item.site) ? item : { ...item, site: remainingSites[1].name }
  return {
    ...description,
    sites: remainingSites,
    links: description.links.filter(l => l.between.every(n => remainingSites.some(s => s.name === n))),
    members: description.members.map(moveToRemainingSite),
    clients: description.clients.map(moveToRemainingSite),
  }
}
