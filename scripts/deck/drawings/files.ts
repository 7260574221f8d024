/** Reads the files of `drawings/`. */
import { existsSync, globSync } from 'node:fs'
import { basename, join, parse } from 'node:path'
import { oncePerArguments } from '../once-per-build.ts'
import { readText } from '../read-text.ts'
import { compileDrawing, type CompiledDrawing } from './compile.ts'

export const DRAWINGS_FOLDER = 'drawings'
export const DRAWING_FILE = /(?:^|[\\/])drawings[\\/][^\\/]+\.ya?ml$/

/** The checks, the article and the bundler each ask for every drawing. */
const compileOnce = oncePerArguments(compileDrawing)

export const pictureNames = (root: string): string[] =>
  globSync('*.{yaml,yml}', { cwd: join(root, DRAWINGS_FOLDER) }).map(file => parse(file).name)

/** The pictures and the diagrams, relative to `root`. */
export const drawingFiles = (root: string): string[] =>
  globSync('*.{yaml,yml,mmd}', { cwd: join(root, DRAWINGS_FOLDER) }).map(file => `${DRAWINGS_FOLDER}/${file}`)

/** The source of a `<Picture>`, relative to `root`. It may not exist. */
export function pictureFileOf(root: string, name: string): string {
  const files = ['yaml', 'yml'].map(extension => `${DRAWINGS_FOLDER}/${name}.${extension}`)
  return files.find(file => existsSync(join(root, file))) ?? files[0]
}

export function readDrawing(path: string): CompiledDrawing {
  return compileOnce(readText(path), `${DRAWINGS_FOLDER}/${basename(path)}`)
}
