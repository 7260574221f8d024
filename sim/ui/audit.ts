/** The audit of a user’s cluster. */
export { auditCluster, auditSite } from '../audit/audit.ts'
export { createExample } from '../audit/example.ts'
export { importCluster } from '../audit/import-cluster.ts'
export { rankedSiteNames } from '../audit/model/infrastructure.ts'
export { DUMP_COMMANDS } from '../audit/input/dump-command.ts'
export { checkCount, InputError, isDumpFileName, LIMITS, REDO_ADVICE, TABLE_COMMAND } from '../audit/model/limits.ts'
export { collectObjects } from '../audit/input/read-dump.ts'
export { readCluster, type DumpFile } from '../audit/read-files.ts'
export { isStopped, OUTCOMES } from '../audit/model/outcomes.ts'
export { shareUid } from '../audit/model/same-cluster.ts'
export { animateLoss } from '../audit/scenes/animation.ts'
export { findLabLayout } from '../audit/scenes/lab-layout.ts'
export type { MemberGroup, MembersView } from '../audit/scenes/members.ts'
export { stepAt, type LossAnimation } from '../audit/scenes/steps.ts'
export {
  labelOf,
  listSiteLabels,
  listSites,
  listSiteSetups,
  resolveSite,
  siteOfNode,
  unifySiteNames,
  withSiteLabel,
} from '../audit/model/sites.ts'
export { findMisspeltSites, listNodeSites, listOverriddenLabels } from '../audit/model/typed-sites.ts'
export type {
  Answers,
  ApplicationReport,
  Cluster,
  Fix,
  Outcome,
  Report,
  Setup,
  WorkloadId,
  ZoneReport,
} from '../audit/model/types.ts'
export { listUsefulFixes } from '../audit/useful-fixes.ts'
export { listFixes, adviceOf } from '../audit/wording/advice.ts'
export type { CauseText } from '../audit/wording/causes.ts'
export {
  clusterTitle,
  DUMP_REMINDER,
  keepNamespaces,
  listHeadlines,
  listVerdictDetails,
  overallVerdict,
  scopeText,
  tallyOutcomes,
  unseenText,
} from '../audit/wording/summary.ts'
export { listStops, tableOf, type Cell, type Row } from '../audit/wording/table.ts'
export {
  apiLabel,
  brokenText,
  groupByCause,
  isolationText,
  OUTCOME_LABELS,
  shortListText,
  sitesLike,
} from '../audit/wording/text.ts'
export { withoutSharedCondition } from '../audit/wording/witness.ts'
export { isSameWorkload, qualifiedName } from '../audit/model/workload-id.ts'
