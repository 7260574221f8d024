/** Chooses which rows of the report's table are in view, and folds the others. */
import { difference, partition } from 'es-toolkit/array'
import { isStopped, listStops, qualifiedName, tableOf, type Cell, type Report } from '../../sim/ui/audit.ts'
import { plural } from '../../sim/ui/numbers.ts'

/** What fits on one printed page, with the fixes and the assumptions. */
const MAX_ROWS = 12

/** What a headline names is always in view, even if it is part of the platform, or if many rows are worse. */
export function foldRows(report: Report) {
  const { columns, atRisk, interrupted, holding, platform } = tableOf(report)
  const names = new Set(columns.flatMap(zone => listStops(zone).named).map(qualifiedName))
  const isStoppedService = (cell: Cell) => isStopped(cell) && cell.dependency !== undefined
  const isNamed = (cell: Cell) => cell.kind === 'API' || isStoppedService(cell) || names.has(qualifiedName(cell))
  // Without the API, much of the platform stops for that reason alone.
  const stopsOnItsOwn = (cell: Cell, column: number) => isStopped(cell) && columns[column].api !== 'down'

  const [platformStops, otherPlatform] = partition(platform, row => row.some(isNamed) || row.some(stopsOnItsOwn))
  const [first, doubts] = partition(atRisk, row => row.some(cell => cell.kind === 'API' || isStopped(cell)))
  const risks = [...first, ...platformStops, ...doubts]
  const [named, unnamed] = partition(risks, row => row.some(isNamed))
  const surplus = unnamed.slice(Math.max(0, MAX_ROWS - named.length))

  const stoppedCount = otherPlatform.filter(row => row.some(isStopped)).length
  const stoppedText = stoppedCount > 0 ? `, dont ${stoppedCount} à l’arrêt` : ''
  const folds = [
    { rows: surplus, label: plural(surplus.length, 'autre application à risque', 'autres applications à risque') },
    { rows: interrupted, label: `Coupure passagère : ${interrupted.length}` },
    { rows: holding, label: `Aucun arrêt trouvé : ${holding.length}` },
    { rows: otherPlatform, label: `Plateforme : ${otherPlatform.length}${stoppedText}` },
  ]
  return { columns, rows: difference(risks, surplus), folds: folds.filter(({ rows }) => rows.length > 0) }
}
