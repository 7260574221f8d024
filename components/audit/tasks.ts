/**
 * Web Worker tasks of the audit page: read a user's Kubernetes cluster, simulate the loss of each site, and animate one
 * such loss. The raw kubectl dump is never sent back to the page.
 */
import type { ResultOf } from '../../core/worker-calls.ts'
import {
  animateLoss,
  auditCluster,
  auditSite,
  checkCount,
  collectObjects,
  createExample,
  importCluster,
  LIMITS,
  listSites,
  listSiteSetups,
  listUsefulFixes,
  readCluster,
  adviceOf,
  withSiteLabel,
  type DumpFile,
  type Fix,
  type Setup,
  type WorkloadId,
} from '../../sim/ui/audit.ts'

export type ClusterSource =
  { readonly kind: 'example' } | { readonly kind: 'dump'; readonly files: readonly DumpFile[] }

/** A line of the report: what losing `site` does to an application or, without one, to the Kubernetes API. */
export interface ReportSelection {
  readonly site: string
  readonly siteLabel: string
  readonly application?: WorkloadId
  /** A fix to compare at once. */
  readonly fix?: Fix
}

type OnProgress = (percent: number) => void

/** Replaces the audit's own advice, which names an option of the command. */
const GROUPING_ADVICE = 'Regroupez ses nœuds ci-dessous, dans « Ce que kubectl ne dit pas ».'

/** Turns shares, from 0 to 1, into whole percents, so that a task sends about a hundred messages at most. */
function inPercents(onProgress: OnProgress): (share: number) => void {
  let percent = 0
  return share => {
    if (Math.floor(share * 100) === percent) return
    percent = Math.floor(share * 100)
    onProgress(percent)
  }
}

export const tasks = {
  async read(source: ClusterSource, onProgress: OnProgress) {
    if (source.kind === 'example') return importCluster(collectObjects(createExample()))
    return readCluster(source.files, inPercents(onProgress))
  },
  audit(setup: Setup, onProgress: OnProgress) {
    for (const each of listSiteSetups(setup)) checkCount(listSites(each).length, LIMITS.sites, 'sites', GROUPING_ADVICE)
    return auditCluster(setup, inPercents(onProgress))
  },
  animation({ setup, site, siteLabel, application }: ReportSelection & { setup: Setup }, onProgress: OnProgress) {
    const labelledSetup = withSiteLabel(setup, siteLabel)
    const zoneReport = auditSite(labelledSetup, site, inPercents(onProgress))
    return {
      zoneReport,
      animation: animateLoss(labelledSetup, site, application, zoneReport),
      advice: adviceOf(zoneReport, listSites(labelledSetup).length, application),
      usefulFixes: listUsefulFixes(labelledSetup, zoneReport, application),
    }
  },
}

export type TaskName = keyof typeof tasks
export type TaskResult<N extends TaskName> = ResultOf<(typeof tasks)[N]>
