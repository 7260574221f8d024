/** Finds a picture among the modules of an `import.meta.glob`. */
import type { Picture } from '../../core/drawing/picture.ts'

export interface PictureModule {
  /** Missing if a drawing's YAML cannot be read. */
  readonly default?: Picture
  /** Of a drawing, each with its file and line. A build leaves out those that do not prevent drawing it. */
  readonly problems?: readonly string[]
}

/** @param modules by path from the project's folder */
export function moduleOfPicture<Module>(name: string, modules: Record<string, Module>): Module | undefined {
  return modules[`/drawings/${name}.yaml`] ?? modules[`/drawings/${name}.yml`]
}
