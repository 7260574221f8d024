/**
 * Loads a scenario file from disk, built in or not: merges it into the file that it `extends`, fills in the project's
 * assumed durations, and validates it.
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { causeOfFileError } from '../formats/file-error.ts'
import { parseJson } from '../formats/json-file.ts'
import { validateFileSize } from '../formats/json.ts'
import { bareDurationsOf, describeMissingUnit, toScenario, YAML_FILE } from '../formats/scenario-file.ts'
import { decodeText } from '../formats/decode-text.ts'
import { formatPosition, type FileError, type ParsedData, type Path } from '../formats/text-file.ts'
import { parseYaml } from '../formats/yaml-file.ts'
import { normalize, type Finding } from '../kernel/normalize.ts'
import { firstValidationErrorWithPath } from '../kernel/schema.ts'
import type { Scenario } from '../run/scenario.ts'
import { MANIFEST_FIELD, manifestPathOf, withManifest } from './database-manifest.ts'
import { DEFAULT_DURATIONS, durationsSchema, fillData, withVmStart, type Durations } from './durations.ts'
import { findInSource, isFields, merge } from './merge.ts'

const DURATIONS_FILE = 'scenarios/durees.yaml'

/** `path` is the file with the mistake, which may be one that the scenario depends on. */
export type LoadError = FileError & { readonly path: string }
export type LoadedScenario =
  { readonly ok: true; readonly scenario: Scenario; readonly warnings: readonly LoadError[] } | LoadError

export interface LocatedError {
  readonly file: string
  readonly line: number
  readonly message: string
}

type DataFile = ParsedData & { readonly path: string }

/** By path. A deck is read again at every edit, and many scenarios extend the same file. */
const parsedFiles = new Map<string, { text: string; file: DataFile | LoadError }>()
const loadedScenarios = new Map<string, { inputs: string; result: LoadedScenario }>()

/** @param play also plays the scenario, to report a step whose event never comes or whose action is refused */
export async function loadScenarioFile(path: string, { play = false } = {}): Promise<LoadedScenario> {
  const files = readWithBases(resolve(path))
  if (!Array.isArray(files)) return files
  const durations = loadDurations(dirname(resolve(path)))
  if (durations && 'ok' in durations) return durations
  const merged = files.map(({ value }) => value).reduceRight(merge)
  const value = durations ? fillData(merged, durations) : merged

  const inputs = JSON.stringify([value, durations])
  const cacheKey = `${play} ${path}`
  const cached = loadedScenarios.get(cacheKey)
  if (cached?.inputs === inputs && cached.result.ok) return cached.result

  let [faultyFile] = files
  const locate = (fieldPath: Path) => {
    const source = sourceOf(files, value, fieldPath)
    faultyFile = source.file
    return source.file.locate(source.fieldPath)
  }
  const isFromYaml = (fieldPath: Path) => YAML_FILE.test(sourceOf(files, value, fieldPath).file.path)
  const read = await toScenario({ ok: true, value, locate }, { fileName: path, isFromYaml })
  const warnings = ((read.ok && read.warnings) || []).map(({ path: fieldPath, cause }) => {
    const source = sourceOf(files, value, fieldPath)
    return errorAt(source.file, source.fieldPath, cause)
  })
  let result: LoadedScenario = read.ok
    ? { ok: true, scenario: durations ? withVmStart(read.scenario, durations) : read.scenario, warnings }
    : { ...read, path: faultyFile.path }
  if (result.ok && play) {
    const played = await toScenario({ ok: true, value: result.scenario, locate }, { play })
    // A duration without its unit often explains why a step fails.
    const hint = warnings[0] ? ` Voir aussi ${warnings[0].error}.` : ''
    if (!played.ok) result = { ...played, cause: `${played.cause}${hint}`, path: faultyFile.path }
  }
  loadedScenarios.set(cacheKey, { inputs, result })
  return result
}

/** A file's data merged into that of its bases, before durations are filled in. It is not validated. */
export function readMergedFile(path: string): { readonly ok: true; readonly value: unknown } | LoadError {
  const files = readWithBases(resolve(path))
  return Array.isArray(files) ? { ok: true, value: files.map(({ value }) => value).reduceRight(merge) } : files
}

/** The assumed durations of the project that contains `folder`; null outside one. */
export function loadDurations(folder: string): Durations | LoadError | null {
  const path = join(folder, DURATIONS_FILE)
  if (!existsSync(path)) return dirname(folder) === folder ? null : loadDurations(dirname(folder))
  const file = readDataFile(path)
  if (!file.ok) return file
  const findings: Finding[] = []
  const durations = normalize(durationsSchema, file.value, { findings })
  const [bare] = bareDurationsOf(findings)
  if (bare) return errorAt(file, bare.path, describeMissingUnit(bare, ['s', 'min']).cause)
  const issue = firstValidationErrorWithPath(durationsSchema, durations, 'le fichier des durées')
  return issue
    ? errorAt(file, [String(issue.path[0]?.key)], issue.message)
    : { ...DEFAULT_DURATIONS, ...(durations as Durations) }
}

export function locateError({ path, line = 1, cause, error }: LoadError, root: string): LocatedError {
  return { file: relative(root, path).replaceAll(sep, '/').normalize(), line, message: cause ?? error }
}

/**
 * The file and line that write a field of a scenario, which may be in a file that it extends.
 *
 * @param fieldPathIn gives the field's path in the merged data
 */
export function locateScenarioField(
  path: string,
  root: string,
  fieldPathIn: (data: unknown) => Path,
): Omit<LocatedError, 'message'> {
  const files = readWithBases(resolve(path))
  if (!Array.isArray(files)) return locateError(files, root)
  const merged = files.map(({ value }) => value).reduceRight(merge)
  const source = sourceOf(files, merged, fieldPathIn(merged))
  return locateError(errorAt(source.file, source.fieldPath, ''), root)
}

/** A file, then the one that it extends, and so on. Neither `extends` nor a base's `id` is left in their data. */
function readWithBases(path: string, descendants: readonly string[] = []): DataFile[] | LoadError {
  const file = readWithManifest(path)
  if (!file.ok) return file
  if (!isFields(file.value)) return [file]
  const { extends: reference, ...value }: Record<string, unknown> = file.value
  if (descendants.length > 0) delete value.id
  if (reference === undefined) return [{ ...file, value }]
  const fail = (cause: string) => errorAt(file, ['extends'], `« extends » ${cause}`)
  if (typeof reference !== 'string') return fail('doit être le chemin d’un fichier, comme « ../commun/boutique.yaml »')
  const basePath = resolve(dirname(path), reference.replaceAll('\\', '/'))
  if (!existsSync(basePath)) return fail(`cite un fichier introuvable depuis ce dossier : ${reference}`)
  if ([...descendants, path].includes(basePath)) return fail(`tourne en rond : ${reference} ramène à ce fichier`)
  const bases = readWithBases(basePath, [...descendants, path])
  if (!Array.isArray(bases)) return bases
  return [{ ...file, value }, ...('story' in value ? bases.map(withoutChoices) : bases)]
}

function readWithManifest(path: string): DataFile | LoadError {
  const file = readDataFile(path)
  if (!file.ok || manifestPathOf(file.value) === undefined) return file
  const reference = String(manifestPathOf(file.value))
  const fail = (cause: string) => errorAt(file, MANIFEST_FIELD, `«\u00A0extends\u00A0» ${cause}\u00A0: ${reference}`)
  const manifestPath = resolve(dirname(path), reference.replaceAll('\\', '/'))
  if (!existsSync(manifestPath)) return fail('cite un fichier introuvable depuis ce dossier')
  const manifest = readDataFile(manifestPath)
  if (!manifest.ok) return manifest
  const value = withManifest(file.value, manifest.value)
  return value === null ? fail('doit citer un Cluster de CloudNativePG') : { ...file, value }
}

/** A base's choices branch off its own story, so they go when that story is replaced. */
function withoutChoices(file: DataFile): DataFile {
  if (!isFields(file.value)) return file
  const { choices: _choices, ...value } = file.value
  return { ...file, value }
}

function readDataFile(path: string): DataFile | LoadError {
  try {
    const sizeError = validateFileSize(statSync(path).size)
    if (sizeError) return { ok: false, error: sizeError, path }
    const text = decodeText(readFileSync(path))
    const cached = parsedFiles.get(path)
    if (cached?.text === text) return cached.file
    const file = { ...(YAML_FILE.test(path) ? parseYaml(text) : parseJson(text)), path }
    parsedFiles.set(path, { text, file })
    return file
  } catch (error) {
    return { ok: false, error: causeOfFileError(error as Error), path }
  }
}

function errorAt({ path, locate }: DataFile, fieldPath: Path, cause: string): LoadError {
  const position = locate(fieldPath)
  return { ok: false, error: `${formatPosition(position)} : ${cause}`, line: position.line, cause, path }
}

/** The first file that writes a field of the merged data, and the field's path in it. By default, the first file. */
function sourceOf(files: readonly DataFile[], merged: unknown, fieldPath: Path): { file: DataFile; fieldPath: Path } {
  const sources = files.map(file => ({ file, ...findInSource(file.value, merged, fieldPath) }))
  return sources.find(({ isWritten }) => isWritten) ?? sources[0]
}
