import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { LayoutOptions } from '../../kit/props.ts'
import { bandsLayoutOf } from './bands/layout.ts'
import { podGroupingOf } from '../contents.ts'
import type { PlatformLayout } from './layout.ts'
import { platformMapOf } from './map/layout.ts'
import { phoneLayoutOf } from './phone-layout.ts'

export function layoutOf(view: PlatformView, { mode, detail = false }: LayoutOptions): PlatformLayout {
  if (podGroupingOf(view) === 'workload' && !(detail && mode === 'wide')) return bandsLayoutOf(view, mode)
  return mode === 'wide' ? platformMapOf(view, { detail }) : phoneLayoutOf(view, mode)
}
