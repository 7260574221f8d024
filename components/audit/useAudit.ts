/**
 * State of the audit page, which imports a user's Kubernetes cluster and reports what losing each site would do. It
 * lives in memory only: nothing goes to storage or to the URL.
 */
import { computed, shallowRef } from 'vue'
import { useEventListener } from '@vueuse/core'
import type { Answers, Cluster, Report } from '../../sim/ui/audit.ts'
import {
  findLastAnswered,
  isAnswered,
  openCluster,
  takeBackAnswers,
  withAnswers,
  type ClusterState,
} from './cluster-state.ts'
import type { ClusterSource } from './tasks.ts'
import { useAuditWorker } from './useAuditWorker.ts'

// The cluster outlives the page's component: in the single file, the other pages share its document.
const state = shallowRef<ClusterState | null>(null)

export function useAudit() {
  // Reading has its own worker, so that a wrong file does not interrupt the audit in progress.
  const [reader, worker] = [useAuditWorker(), useAuditWorker()]
  const report = shallowRef<Report | null>(null)
  const current = computed(() => state.value?.current)
  const setup = computed(() => current.value?.setup ?? null)
  /** What « Relancer » reads once its reading was cancelled. */
  let lastSource: ClusterSource = { kind: 'example' }

  /** Resolves to whether the source could be read. Only then does it replace the cluster. */
  async function load(source: ClusterSource): Promise<boolean> {
    lastSource = source
    const cluster = await reader.run('read', source)
    if (cluster === null) return false
    void open(cluster, source)
    return true
  }

  /** Cancelling the audit of another cluster brings back the previous one, if it had answers. */
  async function open(cluster: Cluster, source: ClusterSource): Promise<void> {
    const previous = state.value
    // While an audit runs, the report on the page is that of earlier answers.
    const previousReport = worker.progress.value?.task === 'audit' ? null : report.value
    const next = openCluster(previous, cluster, source.kind)
    report.value = null
    await runAudit(next)
    const isCancelled = worker.isCancelled.value && setup.value === next.current.setup
    const hasSetAnswersAside = previous && isAnswered(previous.current) && previous.questionsKey !== next.questionsKey
    if (!isCancelled || !hasSetAnswersAside) return
    state.value = { ...previous, origin: undefined }
    report.value = previousReport
    if (previousReport) worker.dismiss()
    // The page is then as if the reading had been cancelled.
    lastSource = source
    reader.cancel()
  }

  /** The previous report stays meanwhile, so that the questions below it do not move. */
  async function runAudit(next: ClusterState): Promise<void> {
    state.value = next
    const result = await worker.run('audit', next.current.setup)
    if (setup.value === next.current.setup) report.value = result
  }

  /** Audits again with the user's answers about what a dump cannot tell, such as where etcd runs. */
  function changeAnswers(change: (state: ClusterState) => ClusterState): void {
    if (!state.value) return
    // The user has gone on with this cluster, so a wrong file is no longer the subject.
    reader.dismiss()
    void runAudit(change(state.value))
  }

  // Leaving the document would lose the user's cluster, so the browser asks first.
  useEventListener('beforeunload', event => {
    if (current.value?.sourceKind === 'dump') event.preventDefault()
  })
  const reload = () => load(lastSource)
  const restart = () => (state.value ? runAudit(state.value) : reload())
  void restart()

  /** It heads the printed page. A dump rarely has it, so it can be changed. */
  const clusterName = computed({
    get: () => current.value?.typedName ?? setup.value?.cluster.name ?? '',
    set: typedName => (state.value &&= { ...state.value, current: { ...state.value.current, typedName } }),
  })

  return {
    reader,
    worker,
    sourceKind: computed(() => current.value?.sourceKind ?? 'example'),
    questionsKey: computed(() => state.value?.questionsKey ?? 0),
    setup,
    suspendedAnswers: computed(() => current.value?.suspended ?? []),
    answersOrigin: computed(() => state.value?.origin),
    lastAnswered: computed(() => (state.value ? findLastAnswered(state.value) : undefined)),
    clusterName,
    report,
    load,
    reload,
    restart,
    updateAnswers: (changes: Answers) => changeAnswers(before => withAnswers(before, changes)),
    takeBackAnswers: () => changeAnswers(takeBackAnswers),
  }
}
