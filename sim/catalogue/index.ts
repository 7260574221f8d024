/** The built-in scenarios, read from `scenarios/`. A build replaces this module with its values. */
import { findRevision, loadRevisions } from '../formats/revisions.ts'
import { loadCatalogue } from './files.ts'

const catalogue = await loadCatalogue()
const revisions = await loadRevisions()

export const { scenarios } = catalogue
/** One message for each file that is left out because of a mistake. */
export const scenarioErrors = catalogue.errors.map(({ file, line, message }) => `${file}:${line}: ${message}`)
/** The scenarios edited or added since the archive was last updated. */
export const unarchivedIds = scenarios.filter(scenario => !findRevision(revisions, scenario)).map(({ id }) => id)
