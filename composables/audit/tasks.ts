/**
 * Web Worker tasks of the audit page: read a user's Kubernetes cluster, simulate the loss of each site, and replay one
 * such loss. The raw kubectl dump is never sent back to the page.
 */
import { auditCluster, auditSite } from '../../sim/audit/audit.ts'
import { createExample } from '../../sim/audit/example.ts'
import { importForm } from '../../sim/audit/form.ts'
import type { Form } from '../../sim/audit/form.ts'
import { importCluster } from '../../sim/audit/input/import-cluster.ts'
import { checkSize } from '../../sim/audit/input/limits.ts'
import { collectObjects, readDump } from '../../sim/audit/input/read-dump.ts'
import { replayLoss } from '../../sim/audit/replay.ts'
import type { Setup, WorkloadId } from '../../sim/audit/types.ts'
import { decodeText } from '../../sim/formats/text-file.ts'

export type ClusterSource =
  | { readonly kind: 'example' }
  | { readonly kind: 'dump'; readonly files: readonly Blob[] }
  | { readonly kind: 'form'; readonly form: Form }

/** A line of the report: what losing `site` does to a workload or, without `workload`, to the Kubernetes API. */
export interface ReportSelection {
  readonly site: string
  readonly workload?: WorkloadId
}

type OnProgress = (share: number) => void

export const tasks = {
  async read(source: ClusterSource, onProgress: OnProgress) {
    if (source.kind === 'example') return importCluster(collectObjects(createExample()))
    if (source.kind === 'form') return importForm(source.form)
    checkSize(source.files.reduce((sum, file) => sum + file.size, 0))
    const texts = await Promise.all(
      source.files.map(async file => decodeText(new Uint8Array(await file.arrayBuffer()))),
    )
    return importCluster(readDump(texts.join('\n'), onProgress))
  },
  audit: auditCluster,
  replay: ({ setup, site, workload }: ReportSelection & { setup: Setup }, onProgress: OnProgress) => ({
    zoneReport: auditSite(setup, site, onProgress),
    replay: replayLoss(setup, site, workload),
  }),
}

export type TaskName = keyof typeof tasks
export type TaskInput<N extends TaskName> = Parameters<(typeof tasks)[N]>[0]
export type TaskResult<N extends TaskName> = Awaited<ReturnType<(typeof tasks)[N]>>
export type WorkerReply = { readonly percent: number } | { readonly result: unknown } | { readonly error: string }
