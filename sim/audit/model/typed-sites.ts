/**
 * Reads the names of sites that a user types. A typing mistake must not make a new site: the machines that it takes
 * from the real one would seem to survive that site's loss.
 */
import editDistance from 'damerau-levenshtein'
import { uniq } from 'es-toolkit/array'
import { nearestName } from '../../kernel/nearest-name.ts'
import { InputError } from './limits.ts'
import { labelOf, listSiteSetups, simplifySiteName, siteOfNode, UNKNOWN_SITE } from './sites.ts'
import type { Setup } from './types.ts'

/** Written before a name, it confirms that the site is none of the others. No label can start with it. */
export const NEW_SITE_MARK = '+'

/** Shorter names differ by one letter without any mistake. */
const MIN_MISSPELT_LENGTH = 4
/** The last character of names such as dc1 and dc2, or zone-a and zone-b. */
const SERIES = ['0123456789', 'abcd']

export const withoutMark = (name: string) => (name.startsWith(NEW_SITE_MARK) ? name.slice(1).trim() : name)

/** The sites that have nodes, under each meaning of "site". */
export function listNodeSites(setup: Setup): string[] {
  const sites = listSiteSetups(setup).flatMap(each => each.cluster.nodes.map(node => siteOfNode(each, node)))
  return uniq(sites)
    .filter(site => site !== UNKNOWN_SITE)
    .sort()
}

/** The nodes that the user has put on another site than their label says. */
export function listOverriddenLabels(setup: Setup): { node: string; site: string; label: string }[] {
  // Zones before regions, since the zone is the label that the questions show.
  const keys = listSiteSetups(setup)
    .map(({ answers }) => answers.siteLabel)
    .reverse()
  return setup.cluster.nodes.flatMap(node => {
    const site = siteOfNode(setup, node)
    const labels = keys.map(key => labelOf(node, key)).filter(Boolean)
    const isTyped = Object.hasOwn(setup.answers.sites ?? {}, node.name) && setup.answers.sites![node.name] !== ''
    const isOverridden = isTyped && labels.length > 0 && !labels.includes(site)
    return isOverridden ? { node: node.name, site, label: labels[0] } : []
  })
}

/** A site given to some nodes whose name is one typing mistake away from that of another site, and that other site. */
export function findMisspeltSites(setup: Setup): { typed: string; meant: string }[] {
  const sites = listNodeSites(setup)
  const labelled = listNodeSites({ ...setup, answers: { ...setup.answers, sites: {} } })
  const typedSites = uniq(Object.values(setup.answers.sites ?? {})).filter(
    site => sites.includes(site) && !labelled.includes(site),
  )
  return typedSites.flatMap((typed, i) => {
    const others = [...labelled.filter(site => sites.includes(site)), ...typedSites.slice(0, i)]
    const meant = others.find(other => isMisspelling(typed, other))
    return meant === undefined ? [] : { typed, meant }
  })
}

/**
 * Reads the site of each member of an external etcd. Some may be in a place that has no node.
 * @param items what commas separate
 * @throws InputError that asks which site was meant, if a name is in doubt
 */
export function parseMemberSites(items: readonly string[], setup: Setup): string[] {
  const nodeSites = listNodeSites(setup)
  const known = uniq([...nodeSites, ...setup.cluster.nodes.map(node => node.zone).filter(Boolean)])
  const names = items.flatMap(item => splitSites(item, known))
  const isVouchedFor = (name: string) => name.startsWith(NEW_SITE_MARK) || isAmong(name, known)
  const isUnlabelledList = known.length === 0 && names.length > 1
  const hasKeyword = names.some(name => !isVouchedFor(name) && /^(?:stacked|managed)$/.test(name))
  if (hasKeyword || (!names.some(isVouchedFor) && !isUnlabelledList)) {
    const sitesText = nodeSites.length > 0 ? ` Vos sites : ${nodeSites.join(', ')}.` : ''
    throw new InputError(
      `--etcd attend stacked, managed, ou le site de chaque membre, séparés par des virgules.${sitesText} Écrivez ${NEW_SITE_MARK} devant le nom d’un lieu qui n’a aucun nœud.`,
    )
  }
  const places = [...known]
  for (const name of names) {
    if (!isVouchedFor(name) && !isAmong(name, places)) checkNewPlace(name, places, setup)
    places.push(withoutMark(name))
  }
  return names.map(withoutMark)
}

/** A name may contain a space or a slash, so these separate only sites that are known or marked. */
function splitSites(text: string, known: readonly string[]): string[] {
  const split = (list: string, separator: RegExp) =>
    list
      .split(separator)
      .map(name => name.trim())
      .filter(name => withoutMark(name) !== '')
  return split(text, /;/).flatMap(item => {
    const parts = split(item, /[\s/|:]/)
    const isList = parts.every(part => isAmong(part, known) || part.startsWith(NEW_SITE_MARK))
    return isList && !isAmong(item, known) ? parts : item
  })
}

function checkNewPlace(name: string, places: readonly string[], setup: Setup): void {
  const node = setup.cluster.nodes.find(each => each.name === name)
  if (!node && places.some(place => areNextInSeries(name, place))) return
  const meant = node ? siteOfNode(setup, node) : findSimilarSite(name, places)
  if (meant === undefined) return
  throw new InputError(
    `--etcd : « ${name} » n’est pas un site du cluster. Vouliez-vous dire « ${meant} » ? Séparez les membres par des virgules. Si c’est bien un autre lieu, écrivez ${NEW_SITE_MARK}${name}.`,
  )
}

/** A site that the name misspells, abbreviates, or has among its words. */
function findSimilarSite(name: string, sites: readonly string[]): string | undefined {
  const simple = simplifySiteName(name)
  const words = simple.split(/[^\p{L}\p{N}]+/u)
  const simpleSites = sites.map(simplifySiteName)
  const similar =
    nearestName(simple, simpleSites) ??
    simpleSites.find(site => words.includes(site) || site.startsWith(simple) || site.endsWith(simple))
  return sites.find(site => simplifySiteName(site) === similar)
}

function isMisspelling(typed: string, site: string): boolean {
  const [a, b] = [typed, site].map(name => simplifySiteName(name).replaceAll('-', ''))
  if (a === b) return true
  // Nodes are commonly spread over sites that are numbered, in any order.
  const [stemA, stemB] = [typed, site].map(name => simplifySiteName(name).replace(/\d+|(?<=[\d-])[a-z]$|-/g, ''))
  if (stemA === stemB || areNextInSeries(typed, site)) return false
  return Math.max(a.length, b.length) >= MIN_MISSPELT_LENGTH && editDistance(a, b).steps === 1
}

function areNextInSeries(first: string, second: string): boolean {
  const [a, b] = [first, second].map(simplifySiteName)
  const [endA, endB] = [a.slice(-1), b.slice(-1)]
  const areEndsAdjacent = SERIES.some(series => series.includes(endA + endB) || series.includes(endB + endA))
  return a.slice(0, -1) === b.slice(0, -1) && areEndsAdjacent
}

const isAmong = (name: string, sites: readonly string[]) =>
  sites.some(site => simplifySiteName(site) === simplifySiteName(name))
