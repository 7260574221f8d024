/** Applies `themeConfig.application` and the slides' `labels`. A built deck that has neither does not load it. */
import { watch } from 'vue'
import type { Router } from 'vue-router'
import { configs, slides } from '../composables/slidev.ts'
import { createRenamer, parseApplication } from '../core/wording/application.ts'
import { rewordDocument } from '../composables/wording/document.ts'
import { renamedApplication } from '../composables/wording/reword.ts'

export function applyWording(router: Router): void {
  const application = parseApplication(configs.themeConfig?.application)
  // The build reports a wrong setting.
  if (application && typeof application !== 'string') {
    const renamed = { rename: createRenamer(application), icon: application.icon }
    // That page shows a visitor's own cluster, whose names must stay as they are.
    watch(router.currentRoute, ({ name }) => (renamedApplication.value = name === 'chez-vous' ? null : renamed), {
      immediate: true,
      flush: 'sync',
    })
  }
  const labelsOf = (slideNo: number): unknown => slides.value[slideNo - 1]?.meta.slide.frontmatter.labels
  const { refresh } = rewordDocument(document.body, labelsOf)
  // The development server updates the frontmatter in place.
  watch(() => slides.value.map(({ no }) => labelsOf(no)), refresh, { flush: 'post' })
}
