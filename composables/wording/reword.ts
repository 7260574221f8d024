/**
 * The speakers' own words: the application's name, then a slide's `labels`. The kit of shapes rewords its text before
 * fitting it, and `document.ts` rewords all other text once it is in the page.
 */
import { shallowRef } from 'vue'
import { applyLabels, parseLabels } from '../../core/wording/labels.ts'

/** Null if the application keeps its name. `setup/wording.ts` sets it for the current page. */
export const renamedApplication = shallowRef<{ rename: (text: string) => string; icon: string } | null>(null)

export const renameApplication = (text: string): string => renamedApplication.value?.rename(text) ?? text

/** A run rewords its texts on every frame. */
const parsedLabels = new WeakMap<object, ReturnType<typeof parseLabels>>()

/** @param labels as written in a slide's frontmatter */
export function reword(text: string, labels: unknown): string {
  const renamed = renameApplication(text)
  if (typeof labels !== 'object' || labels === null) return renamed
  if (!parsedLabels.has(labels)) parsedLabels.set(labels, parseLabels(labels, renameApplication))
  return applyLabels(renamed, parsedLabels.get(labels)!)
}
