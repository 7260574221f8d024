/** Product logos from Simple Icons. They only identify the product named beside them; see docs/dependencies.md. */
import type { LOGO_NAMES } from '../../core/drawing/logo-names.ts'
import * as FILES from './logo-files.ts'

export type LogoName = (typeof LOGO_NAMES)[number]

export const isLogo = (name: string): name is LogoName => Object.hasOwn(FILES, name)

/** Path data in a square of 24 units. */
export const logoPath = (name: LogoName): string => / d="([^"]+)"/.exec(FILES[name])![1]
