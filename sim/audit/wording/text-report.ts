/** The report as `sim audit` prints it: what is affected and what to do, then on request each verdict's reason. */
import { plural } from '../../kernel/plural.ts'
import { groupBy } from '../model/group-by.ts'
import { isSafe } from '../model/outcomes.ts'
import type { Report, ZoneReport } from '../model/types.ts'
import { qualifiedName } from '../model/workload-id.ts'
import { listFixes } from './advice.ts'
import { clusterTitle, DUMP_REMINDER, findsNoStop, listHeadlines, scopeText, unseenText } from './summary.ts'
import { isProminent, tableOf, type Row } from './table.ts'
import {
  apiLabel,
  brokenText,
  groupByCause,
  hasOutage,
  isolationText,
  listText,
  OUTCOME_LABELS,
  sitesLike,
} from './text.ts'
import { withoutSharedCondition } from './witness.ts'

const indent = (line: string) => `  ${line}`
const titled = (title: string, lines: readonly string[]) => (lines.length > 0 ? [title, ...lines] : [])

/**
 * @param hints the options that would answer the report's open questions
 * @param hasDetails adds every verdict, by site and by cause
 */
export function formatReport(fullReport: Report, hints: readonly string[], hasDetails = false): string {
  const report = withoutSharedCondition(fullReport)
  const { columns, atRisk, interrupted, holding, platform } = tableOf(report)
  /** One for each distinct verdict. The API always has its own, and an application only where it is affected. */
  function remarksOf(row: Row): string[] {
    const cells = row.flatMap((line, i) =>
      line.outcome === 'serving' && line.kind !== 'API' ? [] : { site: columns[i].zone, text: line.summary },
    )
    return [...groupBy(cells, ({ text }) => text)].map(([text, alike]) => {
      const sites = alike.map(({ site }) => site)
      return `sans ${listText(sites, 'ou')} : ${text}`
    })
  }
  const formatRow = (row: Row) => [
    `${qualifiedName(row[0])}  ${row[0].description}`.trim(),
    ...remarksOf(row).map(indent),
  ]
  const safePlatform = platform.filter(row => row.every(isSafe))
  const withOutage = [...interrupted, ...safePlatform.filter(row => row.some(hasOutage))]
  const outages = [
    ...groupBy(
      withOutage.filter(row => row.every(isSafe)),
      row => remarksOf(row).join(' ; '),
    ),
  ].map(([text, alike]) => `${alike.map(([line]) => qualifiedName(line)).join(', ')}  ${text}`)
  const reduced = [...interrupted, ...holding].filter(row => !row.every(isSafe))
  const untouchedCount = [...holding, ...platform].filter(row => row.every(line => line.outcome === 'serving')).length
  const fixes = listFixes(report, Infinity).flatMap(({ title, advice, names, plan }, i) => [
    `  ${i + 1}. ${title && `${title}. `}${advice}${names && ` (${names})`}`,
    ...(plan ? [`     Le plan complet, sur le site de la présentation : /lire#${plan}`] : []),
  ])
  const sections = [
    [
      `${[clusterTitle(report), scopeText(report)].filter(Boolean).join(' : ')}.`,
      ...listHeadlines(report),
      ...(findsNoStop(report) ? [DUMP_REMINDER] : []),
      unseenText(report),
    ],
    [...atRisk, ...reduced].flatMap(formatRow),
    titled('Plateforme', platform.filter(row => !row.every(isSafe)).flatMap(formatRow)),
    titled('Coupures passagères', outages.map(indent)),
    untouchedCount > 0
      ? [`Aucun arrêt trouvé pour ${plural(untouchedCount, 'application ou composant', 'applications ou composants')}.`]
      : [],
    titled('À faire d’abord', fixes),
    titled('Déjà en panne', report.alreadyBroken.map(brokenText).map(indent)),
    ...(hasDetails ? report.zones.map(zone => formatZone(zone, sitesLike(zone, report).length)) : []),
    report.cuts.map(isolationText),
    report.notes,
    titled('Pour préciser ce rapport', hints.map(indent)),
  ]
  const paragraphs = sections.filter(lines => lines.length > 0).map(lines => lines.join('\n'))
  return `${paragraphs.join('\n\n')}\n`
}

/** Platform components that are safe are left out. */
function formatZone(report: ZoneReport, siteCount: number): string[] {
  const { zone, apiReason, applications } = report
  return [
    `Perte du site ${zone}. ${apiLabel(report)}. ${apiReason}`,
    ...groupByCause(
      applications.filter(line => isProminent(line) || !isSafe(line)),
      siteCount,
    ).flatMap(({ title, advice, lines }) => [
      `  ${[`${title}.`, advice].filter(Boolean).join(' ')}`,
      ...lines.map(line => `    [${OUTCOME_LABELS[line.outcome]}] ${line.kind} ${qualifiedName(line)}. ${line.reason}`),
    ]),
  ]
}
