/** Turns the verdicts of one site into the lines of the report. */
import { plural } from '../../kernel/plural.ts'
import { groupBy } from '../model/group-by.ts'
import { isStopped, sortWorstFirst } from '../model/outcomes.ts'
import type { ApplicationReport, WorkloadReport, ZoneReport } from '../model/types.ts'
import { keyOf, toWorkloadId } from '../model/workload-id.ts'
import { createDependantCounter } from '../rules/dependants.ts'
import {
  outageOf,
  type Application,
  type Conclusion,
  type JudgedApplication,
  type JudgedSite,
  type JudgedWorkload,
  type SiteFacts,
} from '../rules/findings.ts'
import { podsOf, sum } from '../rules/members.ts'
import { describeApi } from './api.ts'
import { CAVEATS } from './caveats.ts'
import { describeInstallation } from './products.ts'
import { countBySiteText, openClassesOf } from './text.ts'
import { describeApplication, withOutage } from './verdicts.ts'
import { servesWhileReplaced } from './workloads.ts'

const SERVICE_NAMES = { dns: 'le DNS', ingress: 'l’ingress', webhook: 'un webhook d’admission', storage: 'le stockage' }

export function describeSite({ site, api, applications }: JudgedSite, siteLabel: string): ZoneReport {
  const controlPlane = describeApi(api)
  const countDependants = createDependantCounter(site.all)
  const lines = applications.map(each => ({
    ...toLine(each, site),
    dependantCount: each.verdict.outcome === 'serving' ? undefined : countDependants(each),
  }))
  const workloads = applications.flatMap((each, i) =>
    each.members.map(member => toWorkloadLine(each, member, lines[i])),
  )
  return {
    zone: site.site,
    siteLabel,
    api: api.status,
    apiReason: controlPlane.reason,
    controlPlane,
    // Programs still find what is already down among the workloads.
    applications: sortWorstFirst(lines.filter((_, i) => !applications[i].isAlreadyDown)),
    workloads: sortWorstFirst(workloads),
  }
}

const assumptionOf = ({ assumed }: Conclusion) => assumed && CAVEATS[assumed].assumption

function toLine(application: JudgedApplication, { siteOfPod }: SiteFacts): ApplicationReport {
  const { id, members, verdict, installation, whole, service } = application
  const [{ workload }] = members
  const sites = countBySiteText(podsOf(members).map(siteOfPod))
  const { summary, reason } = describeApplication(application)
  const outageSeconds = isStopped(verdict) ? undefined : application.certainOutageSeconds
  return {
    ...toWorkloadId(id),
    isPlatform: installation ? installation.product.csiDriver !== undefined : workload.role !== 'application',
    description: installation
      ? describeInstallation(installation)
      : `${plural(sum(members, 'desired'), 'pod', 'pods')}${sites && ` (${sites})`}`,
    outcome: verdict.outcome,
    cause: verdict.cause,
    caveats: verdict.caveats,
    reason,
    assumption: assumptionOf(verdict),
    summary: withOutage(summary, verdict, outageSeconds),
    outageSeconds,
    servesWhileReplaced: (whole && servesWhileReplaced(whole)) || undefined,
    dependency: service && SERVICE_NAMES[service],
    dependsOn: [...groupBy(verdict.dependsOn, keyOf).values()].map(([provider]) => provider),
    release: workload.release,
    workloads: members.map(member => member.workload.name),
  }
}

/** A workload has its own counts, and the verdict of its application. */
function toWorkloadLine(application: Application, member: JudgedWorkload, line: ApplicationReport): WorkloadReport {
  const { workload, facts, counts, verdict } = member
  const isSimulated = verdict.outcome !== 'unknown'
  // A known product counts its survivors even if the return of the others could not be simulated.
  const isCounted = isSimulated || (application.installation && application.findings[0].kind !== 'not-evaluated')
  const afterLoss = application.whole ? facts.worst.servingAfterLoss : counts.afterLoss
  const best = isSimulated ? Math.max(...facts.results.map(result => result.servingAtEnd)) : counts.atEnd
  return {
    ...toWorkloadId(workload),
    desired: workload.desired,
    lostPods: facts.lostPods,
    lostVolumes: facts.lostVolumes,
    caveats: line.caveats,
    storageClasses: openClassesOf([member]),
    nodeFolders: facts.needsNodeFolder ? workload.nodeFolders : undefined,
    readyAfterLoss: isCounted ? afterLoss : null,
    readyAtEnd: isCounted ? counts.atEnd : null,
    readyAtBest: isCounted ? best : null,
    outageSeconds: outageOf(application, member),
    assumption: assumptionOf(verdict),
    outcome: line.outcome,
    cause: line.cause,
    reason: line.reason,
  }
}
