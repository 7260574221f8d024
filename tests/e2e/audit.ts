/** Runs the axe accessibility audit on a page. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { AxeResults, RunOptions } from 'axe-core'
import type { Page } from 'playwright-chromium'

/** To pass to `addInitScript`. */
export const AXE_SOURCE = readFileSync(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8')

/** Enables the opt-in target size rule. Disables `region`, which is slow and only of moderate impact. */
const OPTIONS: RunOptions = {
  resultTypes: ['violations'],
  rules: { 'target-size': { enabled: true }, 'region': { enabled: false } },
}

/** Mounted but hidden slides. They are detached during the audit, because axe would spend time on them. */
const HIDDEN_SLIDES = '.slidev-page[style*="display: none"]'

/** Hides Slidev's empty drawing layer, which stops axe from measuring the contrast of what is under it. */
const HIDE_DRAWING_LAYER_CSS = '.slidev-slide-content > svg.pointer-events-none { display: none }'

/** axe ignores the top layer, and would not measure a dialog's text over the controls that the dialog covers. */
const RAISE_DIALOGS_CSS = 'dialog:modal { z-index: 9999 }'

/** Slidev's controls fade out after a resize, and axe would measure their contrast halfway. Runs in the browser. */
async function waitForTransitions(): Promise<void> {
  const transitions = document.getAnimations().filter(animation => animation instanceof CSSTransition)
  await Promise.allSettled(transitions.map(({ finished }) => finished))
}

/** Lists serious and critical violations with their rule, element and reason. The page must have loaded axe. */
export async function audit(page: Page): Promise<string[]> {
  await page.addStyleTag({ content: HIDE_DRAWING_LAYER_CSS + RAISE_DIALOGS_CSS })
  await page.evaluate(waitForTransitions)
  const { violations, passes } = await page.evaluate(
    async ([options, hidden]) => {
      const { axe } = window as unknown as { axe: { run: (context: unknown, options: unknown) => Promise<AxeResults> } }
      const detached = [...document.querySelectorAll(hidden)].map(slide => {
        const placeholder = document.createComment('')
        slide.replaceWith(placeholder)
        return { slide, placeholder }
      })
      try {
        return await axe.run(document, options)
      } finally {
        for (const { slide, placeholder } of detached) placeholder.replaceWith(slide)
      }
    },
    [OPTIONS, HIDDEN_SLIDES] as const,
  )
  return violations
    .filter(v => v.impact === 'serious' || v.impact === 'critical')
    .flatMap(v => v.nodes.map(n => `${v.id}: ${n.html.slice(0, 160)} (${n.failureSummary?.replaceAll(/\s+/g, ' ')})`))
    .concat(passes.some(p => p.id === 'color-contrast') ? [] : ['color-contrast: axe measured no contrast at all'])
}
