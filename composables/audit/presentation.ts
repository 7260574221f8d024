/** Re-exports the labels and form of the cluster audit page, because components may import only types from `sim/`. */
export { listFixes } from '../../sim/audit/advice.ts'
export { createForm, SETTING_FIELDS, SITE_FIELDS } from '../../sim/audit/form.ts'
export { DUMP_COMMAND, LIMITS, OPTIONAL_KINDS, TABLE_COMMAND } from '../../sim/audit/input/limits.ts'
export { labelOf, listSiteLabels } from '../../sim/audit/sites.ts'
export * from '../../sim/audit/summary.ts'
export { listCells, tableOf } from '../../sim/audit/table.ts'
export * from '../../sim/audit/wording.ts'
