/** Reads kubectl's output as people save or paste it, and keeps only the scheduling fields. */
import * as v from 'valibot'
import { readJson, readYaml } from './documents.ts'
import { checkCount, checkSize, InputError, LIMITS } from './limits.ts'
import { NODE_TABLE_HEADER, readNodeTable } from './node-table.ts'
import { SCHEMAS, toPlainText } from './objects.ts'
import type { Dump, Kind } from './objects.ts'

/** Unindented lines that a terminal or a chat adds: code fences, warnings, commands and bare prompts. */
const NOISE_PATTERNS = [
  // Code fences, kubectl warnings and klog lines such as `E0102 15:04`.
  /^(?:```|Warning: |[EWI]\d{4} \d\d:).*/gm,
  // A `kubectl … get` command after an optional prompt. The lookahead spares lines of JSON and YAML.
  /^(?:(?![\s{"]|- |\[\s*\{).{0,200}?[\s$>#%])?(?:kubectl|oc|k)(?:\.exe)? (?:.{0,200} )?get .*/gm,
  // A prompt with no command.
  /^(?:(?![\s{"]|- |\w+: ).{0,200})?[$>#%❯] *$/gm,
]

/** @param onProgress receives the share of the text read so far */
export function readDump(source: string, onProgress?: (share: number) => void): Dump {
  checkSize(source.length)
  const text = removeNoise(source)
  if (text.trim() === '') throw new InputError('Il n’y a rien à lire : le texte est vide.')
  const kubectlError = /^(?:Error from server|error:|Unable to connect|The connection to the server)/m.exec(text)
  if (kubectlError) {
    const line = text.slice(0, kubectlError.index).split('\n').length
    throw new InputError(`La ligne ${line} est une erreur de kubectl : l’export est incomplet.`)
  }
  const isJson = /^\s*[[{]/.test(text)
  if (!isJson && !/^[ -]*(?:apiVersion|kind|items):/m.test(text)) {
    if (NODE_TABLE_HEADER.test(text)) return collectObjects(readNodeTable(text))
    throw new InputError('Dès la ligne 1, ce texte n’est ni un export JSON ou YAML de kubectl, ni un tableau de nœuds.')
  }
  function* values() {
    for (const { value, end } of isJson ? readJson(text) : readYaml(text)) {
      yield value
      onProgress?.(end / text.length)
    }
  }
  return collectObjects(values())
}

/** Takes objects and lists of objects. Other kinds, such as Secrets, are ignored. */
export function collectObjects(values: Iterable<unknown>): Dump {
  const dump = Object.fromEntries(Object.keys(SCHEMAS).map(kind => [kind, new Map()])) as Dump
  for (const value of values) collect(dump, value, '', 0)
  if (dump.Node.size === 0)
    throw new InputError('Ce fichier ne contient aucun objet Node. L’export doit au moins comprendre les nœuds.')
  return dump
}

/** Empties lines instead of deleting them, so that errors give the right line numbers. */
function removeNoise(source: string): string {
  const text = source
    .replace(/\uFEFF/g, '')
    .replace(/\r\n?/g, '\n')
    .replace(/\u00A0/g, ' ')
  return NOISE_PATTERNS.reduce((cleaned, pattern) => cleaned.replace(pattern, ''), text)
}

/** @param listedKind the kind of the items of a typed list, such as a NodeList, in which they omit it */
function collect(dump: Dump, value: unknown, listedKind: string, depth: number): void {
  if (typeof value !== 'object' || value === null) return
  if (depth > LIMITS.depth) throw new InputError(`L’imbrication dépasse ${LIMITS.depth} niveaux.`)
  const { kind = listedKind, items = value } = value as { kind?: unknown; items?: unknown }
  if (typeof kind !== 'string') return
  if (Array.isArray(items)) for (const item of items) collect(dump, item, kind.replace(/List$/, ''), depth + 1)
  else if (Object.hasOwn(SCHEMAS, kind)) addObject(dump, kind as Kind, value)
}

function addObject(dump: Dump, kind: Kind, value: object): void {
  const objects: Map<string, unknown> = dump[kind]
  const result = v.safeParse(SCHEMAS[kind], value, { abortEarly: true })
  if (!result.success) {
    const path = toPlainText(v.getDotPath(result.issues[0]) ?? '').slice(0, 200)
    throw new InputError(`Objet ${kind} numéro ${objects.size + 1} : le champ « ${path} » manque ou est mal formé.`)
  }
  const { namespace, name } = result.output.metadata
  objects.set(kind === 'Node' || kind === 'PersistentVolume' ? name : `${namespace}/${name}`, result.output)
  checkCount(objects.size, kind === 'Node' ? LIMITS.nodes : LIMITS.pods, `objets ${kind}`)
}
