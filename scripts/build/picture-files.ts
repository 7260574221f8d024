/**
 * Finds and loads the file of a `<Picture>`. Release d61fc179 kept the pictures in another folder: a speaker's file
 * that is still there takes precedence, and its imports are resolved as if it had been moved. `rootDirs`, in
 * tsconfig.json, does the same for the type check.
 */
import { existsSync, readdirSync } from 'node:fs'
import { createRequire, registerHooks } from 'node:module'
import { join, parse } from 'node:path'
import type { Plugin } from 'vite'
import type { Picture } from '../../core/drawing/picture.ts'

const FORMER_FOLDER = 'components/figure/pictures'
const FOLDER = 'core/drawing/pictures'

export const isPictureFile = (file: string): boolean => [FORMER_FOLDER, FOLDER].includes(parse(file).dir)

export function pictureNames(root: string): string[] {
  const folders = [FORMER_FOLDER, FOLDER].map(folder => join(root, folder)).filter(existsSync)
  return folders.flatMap(folder => readdirSync(folder).map(file => parse(file).name))
}

/** Relative to `root`. The file may not exist. */
export function pictureFileOf(root: string, name: string): string {
  const formerFile = `${FORMER_FOLDER}/${name}.ts`
  return existsSync(join(root, formerFile)) ? formerFile : `${FOLDER}/${name}.ts`
}

export function loadPicture(path: string): Picture {
  const hooks = registerHooks({
    resolve: (source, context, next) => next(movedImport(source, context.parentURL) ?? source, context),
  })
  try {
    return (createRequire(path)(path) as { default: Picture }).default
  } finally {
    hooks.deregister()
  }
}

export function formerPictureImports(): Plugin {
  return {
    name: 'deck:former-picture-imports',
    resolveId: {
      filter: { id: /^\.\.\/\w+\.ts$/ },
      handler(source, importer) {
        const moved = movedImport(source, importer)
        return moved === null ? null : this.resolve(moved, importer)
      },
    },
  }
}

/** Null unless a picture of the former folder imports a module that has moved with it. */
function movedImport(source: string, importer = ''): string | null {
  const hasMoved = importer.includes(`/${FORMER_FOLDER}/`) && /^\.\.\/(?:orientation|picture|shapes)\.ts$/.test(source)
  return hasMoved ? `../../../${FOLDER}/${source}` : null
}
