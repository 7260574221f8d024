/** Reads kubectl's output as people save or paste it, and keeps only the scheduling fields. */
import * as v from 'valibot'
import { readJson, readYaml } from './documents.ts'
import { checkCount, checkSize, DUMP_COMMAND, InputError, LIMITS } from './limits.ts'
import { NODE_TABLE_HEADER, readNodeTable } from './node-table.ts'
import { SCHEMAS, toPlainText, type Dump, type Kind } from './objects.ts'

/** Unindented lines that a terminal or a chat adds: code fences, warnings, commands and bare prompts. */
const NOISE_PATTERNS = [
  // Code fences, kubectl warnings and klog lines such as `E0102 15:04`.
  /^(?:```|Warning: |Cluster info dumped to |[EWI]\d{4} \d\d:).*/gm,
  // A `kubectl … get` command after an optional prompt. The lookahead spares lines of JSON and YAML.
  /^(?:(?![\s{"]|- |\[\s*\{).{0,200}?[\s$>#%])?(?:kubectl|oc|k)(?:\.exe)? (?:.{0,200} )?get .*/gm,
  // A prompt with no command.
  /^(?:(?![\s{"]|- |\w+: ).{0,200})?[$>#%❯] *$/gm,
]

/** The containers' logs in the output of `kubectl cluster-info dump`. */
const LOGS_PATTERN = /^==== START logs for (.*) ====$[^]*?(?:==== END logs for \1 ====$|(?![^]))/gm
const REDO_ADVICE = `Refaites l’export : ${DUMP_COMMAND}`

export const readDump = (source: string) => collectObjects(readValues(source))

/** @param onProgress receives the share of the text read so far */
export function* readValues(source: string, onProgress?: (share: number) => void): Generator<unknown> {
  checkSize(source.length)
  const text = removeNoise(source)
  const kubectlError = /^(?:Error from server|error:|Unable to connect|The connection to the server)/m.exec(text)
  if (kubectlError) {
    const line = text.slice(0, kubectlError.index).split('\n').length
    throw new InputError(
      `La ligne ${line} est une erreur de kubectl : l’export est incomplet. Vérifiez vos droits avec kubectl auth can-i --list.`,
    )
  }
  const isJson = /^\s*[[{]/.test(text)
  if (isJson || /^[ -]*(?:apiVersion|kind|items):/m.test(text)) {
    for (const { value, end } of isJson ? readJson(text) : readYaml(text)) {
      yield value
      onProgress?.(end / text.length)
    }
  } else if (NODE_TABLE_HEADER.test(text)) yield readNodeTable(text)
  else if (text.trim() === '') throw new InputError(`Il n’y a rien à lire : le texte est vide. ${REDO_ADVICE}`)
  else
    throw new InputError(
      `Dès la ligne 1, ce texte n’est ni un export JSON ou YAML de kubectl, ni un tableau de nœuds. ${REDO_ADVICE}`,
    )
}

/** Takes objects and lists of objects. Other kinds, such as Secrets, are ignored. */
export function collectObjects(values: Iterable<unknown>): Dump {
  const dump = Object.fromEntries(Object.keys(SCHEMAS).map(kind => [kind, new Map()])) as Dump
  for (const value of values) collect(dump, value, '', 0)
  if (dump.Node.size === 0) throw new InputError(`Cet export ne contient aucun objet Node. ${REDO_ADVICE}`)
  return dump
}

/** Empties lines instead of deleting them, so that errors give the right line numbers. */
function removeNoise(source: string): string {
  const text = source
    .replace(/\uFEFF/g, '')
    .replace(/\r\n?/g, '\n')
    .replace(/\u00A0/g, ' ')
    .replace(LOGS_PATTERN, logs => logs.replace(/[^\n]+/g, ''))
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

/** An unknown value costs a workload its verdict, but not the whole dump. */
function addObject(dump: Dump, kind: Kind, value: object): void {
  const objects: Map<string, unknown> = dump[kind]
  const result = v.safeParse(SCHEMAS[kind], value, { abortEarly: true })
  if (result.success) {
    const { namespace, name } = result.output.metadata
    objects.set(/^(?:Node|Namespace|PersistentVolume)$/.test(kind) ? name : `${namespace}/${name}`, result.output)
    if (kind !== 'Node') return checkCount(objects.size, LIMITS.pods, `objets ${kind}`)
    return checkCount(objects.size, LIMITS.nodes, 'nœuds', 'Choisissez-en avec kubectl get nodes -l LABEL -o json.')
  }
  const path = v.getDotPath(result.issues[0]) ?? ''
  const [section, field] = path.split('.')
  const { spec } = value as { spec?: Record<string, unknown> }
  if ('hasUnreadField' in SCHEMAS[kind].entries && section === 'spec' && spec?.[field] !== undefined)
    return addObject(dump, kind, { ...value, hasUnreadField: true, spec: { ...spec, [field]: undefined } })
  // A workload whose volume or Service is missing gets a caveat.
  if (/^(?:PersistentVolume|Service|Replica)/.test(kind)) return
  throw new InputError(
    `Objet ${kind} numéro ${objects.size + 1} : le champ « ${toPlainText(path).slice(0, 200)} » manque ou est mal formé. ${REDO_ADVICE}`,
  )
}
