/**
 * Audits a user's cluster: simulates the loss of each site, then its isolation, in the Kubernetes model (`platform`).
 * The report's fields call a site a `zone`. `import-cluster.ts` has run the stages up to `graph/`, and `judge-site.ts`
 * runs the next ones. `docs/code.md` gives their order.
 */
import { uniq } from 'es-toolkit/array'
import { ZONE_LABEL } from '../worlds/platform/kubernetes/node-spec.ts'
import { judgeSite } from './judge-site.ts'
import { checkCount, LIMITS } from './model/limits.ts'
import { countUnplacedNodes, listSites, listSiteSetups, nodeNamesOn, UNKNOWN_SITE } from './model/sites.ts'
import type { Report, Setup, ZoneReport } from './model/types.ts'
import { toWorkloadId } from './model/workload-id.ts'
import { auditIsolation } from './rules/control-plane.ts'
import { describeSite } from './wording/lines.ts'
import { listNotes, listUnseen } from './wording/notes.ts'
import { listFindings, sortZones } from './wording/summary.ts'
import { listCells } from './wording/table.ts'

/** @param onProgress receives the share of the simulations done so far */
export function auditCluster(setup: Setup, onProgress?: (share: number) => void): Report {
  const { missing, workloads, absentNodes } = setup.cluster
  const setups = listSiteSetups(setup)
  for (const each of setups)
    checkCount(listSites(each).length, LIMITS.sites, 'sites', 'Choisissez un autre label avec --site-label.')
  const losses = setups.flatMap(each => listSites(each).map(site => [each, site] as const))
  const zones = losses.map((loss, i) => auditSite(...loss, share => onProgress?.((i + share) / losses.length)))
  const isComplete = canClearCluster(setup) && missing === undefined
  const unplacedNodes = uniq(setups.flatMap(each => [...nodeNamesOn(each, UNKNOWN_SITE)]))
  const openClasses = uniq(zones.flatMap(zone => zone.workloads.flatMap(each => each.storageClasses ?? []))).sort()
  return {
    clusterName: setup.cluster.name,
    survives: isComplete && listFindings(zones).length === 0,
    isComplete,
    missing,
    absentNodes: absentNodes.length > 0 ? absentNodes : undefined,
    unplacedNodes: unplacedNodes.length > 0 ? unplacedNodes : undefined,
    unjudged: zones.length === 0 ? listRows(setups[0], onProgress) : undefined,
    zones: sortZones(zones),
    alreadyBroken: workloads
      .filter(({ pods, desired, signs }) => pods.length < desired && !signs.lacksPods)
      .map(({ namespace, kind, name, pods, desired }) => ({ namespace, kind, name, ready: pods.length, desired })),
    cuts: setups.flatMap(each => {
      const sites = listSites(each)
      // Two sites have only one link.
      return (sites.length > 2 ? sites : sites.slice(0, -1)).map(site => auditIsolation(each, site))
    }),
    storageClasses: [...new Set([...openClasses, ...Object.keys(setup.answers.storageClasses ?? {})])].sort(),
    unseen: listUnseen(setups[0], openClasses),
    notes: listNotes(setups, zones),
  }
}

/** Whether the input has pods, their nodes, and a site for each node. No acknowledgement can replace these. */
export const canClearCluster = (setup: Setup) =>
  setup.cluster.workloads.some(({ pods }) => pods.length > 0) &&
  setup.cluster.absentNodes.length === 0 &&
  listSiteSetups(setup).every(each => countUnplacedNodes(each) === 0)

export function auditSite(setup: Setup, site: string, onProgress?: (share: number) => void): ZoneReport {
  return describeSite(judgeSite(setup, site, onProgress), setup.answers.siteLabel ?? ZONE_LABEL)
}

/** Workloads become applications while a site is judged, so this judges the one that stands for all unplaced nodes. */
function listRows(setup: Setup, onProgress?: (share: number) => void): Report['unjudged'] {
  const cells = listCells(auditSite(setup, UNKNOWN_SITE, onProgress))
  return cells.map(cell => ({ ...toWorkloadId(cell), isPlatform: cell.isPlatform }))
}
