/** The deck's changes to Slidev's client. Add one only where no setting, style, alias or hook does the job. */
import type { SlidevConfig } from '@slidev/types'
import type { Plugin } from 'vite'
import { appearancePatches } from './appearance.ts'
import { editorPatches } from './editors.ts'
import { lazyDrawing, lazyPopUps, loadingPatches } from './loading.ts'
import { navigationPatches } from './navigation.ts'
import { notePatches } from './notes.ts'
import { printPatches } from './print.ts'
import { bugPatches } from './slidev-bugs.ts'

/** @param mode `dev`, `build` or `export` */
export function slidevPatches({ presenter, twoslash, drawings }: SlidevConfig, mode: string): Plugin[] {
  const isOn = (setting: unknown) => setting === true || setting === mode
  return [
    ...navigationPatches(),
    ...appearancePatches(),
    ...printPatches(),
    ...loadingPatches(mode),
    ...bugPatches(),
    ...editorPatches(),
    ...(isOn(presenter) ? notePatches() : []),
    ...(isOn(twoslash) ? [] : [lazyPopUps()]),
    ...(isOn(drawings.enabled) ? [lazyDrawing()] : []),
  ]
}
