import type { PlatformView } from '../../../sim/ui/platform.ts'
import type { PlatformLayout } from './layout.ts'
import { platformMapOf } from './map/layout.ts'
import { phoneLayoutOf } from './phone-layout.ts'

/** Only the map has room for `detail`. */
export const layoutOf = (view: PlatformView, portrait: boolean, detail: boolean, narrow = false): PlatformLayout =>
  portrait || narrow ? phoneLayoutOf(view, portrait, narrow) : platformMapOf(view, detail)
