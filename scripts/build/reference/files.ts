/** The files of `docs/reference/`: the French reference pages, and the editors' JSON Schemas. */
import { auditPage } from '../../../sim/audit/wording/reference.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { loadWorld, worldNames } from '../../../sim/run/worlds.ts'
import { drawingEditorSchema } from '../../deck/drawings/schema.ts'
import { commandsPage } from './commands-page.ts'
import { editorSchema } from './editor-schema.ts'
import { drawingPage, frontmatterPage } from './key-pages.ts'
import { worldPage } from './world-page.ts'

/** Each file's text, by name. The pages take their examples from `scenarios`. */
export async function referenceFiles(scenarios: readonly Scenario[]): Promise<Record<string, string>> {
  const files: Record<string, string> = {
    'audit.md': auditPage(),
    'commands.md': commandsPage(),
    'scenario.schema.json': `${JSON.stringify(editorSchema())}\n`,
    'drawing.md': drawingPage(),
    'frontmatter.md': frontmatterPage(),
    'drawing.schema.json': `${JSON.stringify(drawingEditorSchema())}\n`,
  }
  for (const world of worldNames) {
    const examples = scenarios.filter(scenario => scenario.world === world)
    files[`${world}.md`] = worldPage(await loadWorld(world), examples)
  }
  return files
}
