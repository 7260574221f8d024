/** The deck's own code that loads drawings and scenarios by name. A new loader needs an entry here. */

export const FIGURE_KINDS = ['picture', 'diagram', 'scenario'] as const
export type FigureKind = (typeof FIGURE_KINDS)[number]

export const isFigureKind = (role: string): role is FigureKind => FIGURE_KINDS.some(kind => kind === role)

/** The components of `components/figure/` that bundle every drawing of a kind, and show the one in their `name`. */
export const DRAWING_COMPONENTS: Partial<Record<string, FigureKind>> = { Picture: 'picture', Schema: 'diagram' }

/** The only figure that plays scenarios which no header names. */
export const SCENARIO_CHART = 'components/figure/study/recoveries.ts'

const SCENARIO_MODULE = /\/(?:player|sim\/ui)\//

export const isDrawingLoader = (id: string): boolean =>
  Object.keys(DRAWING_COMPONENTS).some(name => id.includes(`/components/figure/${name}.vue`))

/** It bundles the drawing of the sheet's `<Decision />`. */
export const isDecisionLoader = (id: string): boolean => id.endsWith('/SummaryDecision.vue')

/** The lab bundles the settings files. */
export const isSettingsLoader = (id: string): boolean => id.includes('/components/lab/')

/** What a script can load, under any name, once it has imported this path. */
export function kindLoadedBy(path: string): FigureKind | undefined {
  if (SCENARIO_MODULE.test(path)) return 'scenario'
  return Object.entries(DRAWING_COMPONENTS).find(([name]) => path.endsWith(`/${name}.vue`))?.[1]
}
