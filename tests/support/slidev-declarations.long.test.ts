import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { findMismatches } from './slidev-declarations.ts'

const declarations = readFileSync('setup/types/slidev-client.d.ts', 'utf8')

it('our declarations of Slidev’s client match its installed source', () => {
  expect(findMismatches(declarations)).toEqual([])
})

/** Changes that an upgrade could make to the client, each with a part of the line that must report it. */
const UPGRADES: [file: string, before: string, after: string, reported: string][] = [
  ['logic/contextMenu.ts', 'function closeContextMenu', 'function closeMenu', 'closeContextMenu: does not exist'],
  ['state/shared.ts', 'startedAt: number', 'startedAt: string', 'timer.startedAt: declared as number'],
  ['state/shared.ts', 'lastUpdate?:', 'latestUpdate?:', 'lastUpdate: does not exist'],
  ['state/shared.ts', 'page: number', 'page: any', 'page: declared as number, but is any'],
  ['state/storage.ts', 'showOverview = ref(false)', 'showOverview = computed(() => false)', 'value: is read-only'],
  ['composables/useNav.ts', ', force?: boolean', '', 'go: takes fewer parameters'],
  ['composables/useNav.ts', 'nextSlide: (lastClicks?: boolean', 'nextSlide: (clicks?: number', 'nextSlide: declared'],
  ['composables/useDrawings.ts', 'loadCanvas: ()', 'showCanvas: ()', 'loadCanvas: does not exist'],
  ['shim-vue.d.ts', 'noteHTML: string', 'notes: string', 'noteHTML: declared as string'],
  ['internals/SlideWrapper.vue', 'renderContext: {', 'context: {', 'has no prop renderContext'],
  ['pages/print.vue', '</script>', 'defineProps<{ range: string }>()\n</script>', 'does not accept the declared props'],
]

it('reports each kind of change to the client', () => {
  const upgrade = (path: string, code: string) =>
    UPGRADES.filter(([file]) => path.endsWith(`@slidev/client/${file}`)).reduce(
      (text, [, before, after]) => text.replace(before, after),
      code,
    )
  const withMovedModule = `${declarations}\ndeclare module '@slidev/client/moved.ts' { export const moved: Gone }`
  const report = findMismatches(withMovedModule, upgrade).join('\n')
  for (const [, , , reported] of UPGRADES) expect(report).toContain(reported)
  expect(report).toContain('moved.ts: no such module')
  expect(report).toContain("Cannot find name 'Gone'")
})
