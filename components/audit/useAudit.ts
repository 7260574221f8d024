/**
 * State of the audit page, which imports a user's Kubernetes cluster and reports what losing each site would do. It
 * lives in memory only: nothing goes to storage or to the URL.
 */
import { ref, shallowRef } from 'vue'
import { useEventListener } from '@vueuse/core'
import type { Answers, Report, Setup } from '../../sim/ui/audit.ts'
import { followSites, type SiteAnswer } from './follow-sites.ts'
import type { ClusterSource } from './tasks.ts'
import { useAuditWorker } from './useAuditWorker.ts'

// The cluster outlives the page's component: in the single file, the other pages share its document.
const sourceKind = ref<ClusterSource['kind']>('example')
const setup = shallowRef<Setup | null>(null)
const suspendedAnswers = shallowRef<readonly SiteAnswer[]>([])

export function useAudit() {
  // Reading has its own worker, so that a wrong file does not interrupt the audit in progress.
  const [reader, worker] = [useAuditWorker(), useAuditWorker()]
  const report = shallowRef<Report | null>(null)
  /** A key for the questions, which start afresh with each cluster. */
  const clusterCount = ref(0)

  /** Resolves to whether the source could be read. Only then does it replace the cluster and its answers. */
  async function load(source: ClusterSource): Promise<boolean> {
    const cluster = await reader.run('read', source)
    if (cluster === null) return false
    sourceKind.value = source.kind
    clusterCount.value++
    report.value = null
    suspendedAnswers.value = []
    void runAudit({ cluster, answers: {} })
    return true
  }

  /** The previous report stays meanwhile, so that the questions below it do not move. */
  async function runAudit(nextSetup: Setup): Promise<void> {
    setup.value = nextSetup
    const result = await worker.run('audit', nextSetup)
    if (setup.value === nextSetup) report.value = result
  }

  /** Audits again with the user's answers about what a dump cannot tell, such as where etcd runs. */
  function updateAnswers(changes: Answers): void {
    if (!setup.value) return
    const { answers, suspended } = followSites(setup.value, changes, suspendedAnswers.value)
    suspendedAnswers.value = suspended
    void runAudit({ cluster: setup.value.cluster, answers })
  }

  // Leaving the document would lose the user's cluster, so the browser asks first.
  useEventListener('beforeunload', event => {
    if (sourceKind.value === 'dump' && setup.value) event.preventDefault()
  })
  const restart = () => (setup.value ? runAudit(setup.value) : load({ kind: 'example' }))
  void restart()

  return { reader, worker, sourceKind, clusterCount, setup, suspendedAnswers, report, load, restart, updateAnswers }
}
