/** Reads kubectl's output as people save or paste it, and keeps only the scheduling fields. */
import * as v from 'valibot'
import { checkCount, checkSize, InputError, LIMITS, REDO_ADVICE } from '../model/limits.ts'
import { readJson, readYaml } from './documents.ts'
import type { Dump, GatedRoute } from './dump.ts'
import { recordUnknownFields } from './known-fields.ts'
import { checkKubectlErrors, KUBECTL_ERROR_PATTERN } from './kubectl-errors.ts'
import { checkNodeLists, toNodeList, type NodeOrPod } from './node-lists.ts'
import { NODE_TABLE_HEADER, readNodeTables } from './node-table.ts'
import { SCHEMAS, settingsKeyOf, toPlainText, type Kind, type ObjectOf, type Pod } from './objects.ts'
import { listOf, type RawObjects } from './pod-spec.ts'
import { readResource } from './replication-settings.ts'
import { readSettings } from './settings.ts'

/** Unindented lines that a terminal or a chat adds: code fences, warnings, commands and bare prompts. */
const NOISE_PATTERNS = [
  // Code fences, kubectl warnings and klog lines such as `E0102 15:04`.
  /^(?:```|Warning: |Cluster info dumped to |[EWI]\d{4} \d\d:).*/,
  // A `kubectl … get` command after an optional prompt. The lookahead spares lines of JSON and YAML.
  /^(?:(?![\s{"]|- |\[\s*\{).{0,200}?[\s$>#%])?(?:kubectl|oc|k)(?:\.exe)? (?:.{0,200} )?get .*/,
  // A prompt with no command.
  /^(?:(?![\s{"]|- |\w+: ).{0,200})?[$>#%❯] *$/,
]

/** The containers' logs in the output of `kubectl cluster-info dump`. */
const LOGS_PATTERN = /^==== START logs for (.*) ====$[^]*?(?:==== END logs for \1 ====$|(?![^]))/gm
/** The audit's own report, as it is saved or printed. */
const JSON_REPORT = v.object({ survives: v.boolean(), zones: v.array(v.unknown()) })
const TEXT_REPORT_PATTERN = /^Hors de vue : /m
const REPORT_MESSAGE = `C’est un rapport de l’audit, et non un export de kubectl. ${REDO_ADVICE}`
/** A workload whose volume or Service is missing gets a caveat, and other projects reuse the names of these kinds. */
const SKIPPABLE_KIND =
  /^(?:PersistentVolume|Service|Endpoint|Middleware|TraefikService|IPAddressPool|\w*Advertisement|Cluster|Pooler|Replica|Setting|Ingress|Gateway|CSIDriver|\w*Route)/
/** Clusters share the names of these objects, and seldom create them anew. */
const LASTING_OBJECT = /^(?:cluster|Node|Namespace|Service|Deployment|StatefulSet|DaemonSet)\/|\/kube-root-ca\.crt$/

export const readDump = (source: string) => collectObjects(readValues(source))

/** @param onProgress receives the share of the text read so far */
export function* readValues(source: string, onProgress?: (share: number) => void): Generator<unknown> {
  checkSize(source.length)
  const text = removeNoise(source)
  checkKubectlErrors(text)
  const isJson = /^\s*[[{]/.test(text)
  if (!isJson && TEXT_REPORT_PATTERN.test(text)) throw new InputError(REPORT_MESSAGE)
  if (isJson || /^[ -]*(?:apiVersion|kind|items):/m.test(text)) {
    for (const { value, end } of isJson ? readJson(text) : readYaml(text)) {
      if (v.is(JSON_REPORT, value)) throw new InputError(REPORT_MESSAGE)
      yield value
      onProgress?.(end / text.length)
    }
  } else if (NODE_TABLE_HEADER.test(text)) yield* readNodeTables(text)
  else if (text.trim() === '') throw new InputError(`Il n’y a rien à lire : le texte est vide. ${REDO_ADVICE}`)
  else
    throw new InputError(
      `Dès la ligne 1, ce texte n’est ni un export JSON ou YAML de kubectl, ni un tableau de nœuds. ${REDO_ADVICE}`,
    )
}

/** Whether a text that cannot be read was meant to be kubectl's output, unlike a Helm template. */
export const resemblesDump = (text: string) =>
  KUBECTL_ERROR_PATTERN.test(text) || /"items"\s*:\s*\[|^items:|\bresourceVersion"?:|"apiVersion"\s*:/m.test(text)

/** Takes objects and lists of objects. Of a Secret only the name is read, and of other kinds their replication. */
export function collectObjects(values: Iterable<unknown>): Dump {
  const indexes = ['settings', 'uids', 'unknownFields', 'resourceSettings']
  const maps = Object.fromEntries([...Object.keys(SCHEMAS), ...indexes].map(kind => [kind, new Map()]))
  const dump = { ...maps, gatedRoutes: [] as GatedRoute[] } as Dump
  const raw: RawObjects = {
    pods: new Map(),
    configMaps: new Map(),
    secretNames: new Map(),
    ingressAnnotations: new Map(),
    middlewares: new Map(),
  }
  const lists = Array.from(values, value => toNodeList(collect(dump, raw, value, '', 0)))
  if (dump.Node.size === 0) throw new InputError(`Cet export ne contient aucun objet Node. ${REDO_ADVICE}`)
  checkNodeLists(lists.filter(nodes => nodes.length > 0))
  readSettings(dump, raw)
  return dump
}

/** Empties lines instead of deleting them, so that errors give the right line numbers. */
function removeNoise(source: string): string {
  const text = source
    .replaceAll('\uFEFF', '')
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/[\u00A0\u202F]/g, ' ')
  const withoutLogs = text.includes('==== START')
    ? text.replace(LOGS_PATTERN, logs => logs.replace(/[^\n]+/g, ''))
    : text
  // Nearly every line of a dump is indented, so one pass finds the few that are worth testing.
  return withoutLogs.replace(/(^|\n)([^\s{}\]"].*)/g, (match, lineBreak: string, line: string) =>
    NOISE_PATTERNS.some(pattern => pattern.test(line)) ? lineBreak : match,
  )
}

/**
 * @param listedKind the kind of the items of a typed list, such as a NodeList, in which they omit it
 * @returns the nodes and the pods that the value holds
 */
function collect(dump: Dump, raw: RawObjects, value: unknown, listedKind: string, depth: number): NodeOrPod[] {
  if (typeof value !== 'object' || value === null) return []
  if (depth > LIMITS.depth) throw new InputError(`L’imbrication dépasse ${LIMITS.depth} niveaux.`)
  const { kind = listedKind, items = value } = value as { kind?: unknown; items?: unknown }
  if (typeof kind !== 'string') return []
  if (Array.isArray(items)) return items.flatMap(item => collect(dump, raw, item, kind.replace(/List$/, ''), depth + 1))
  if (!/^(?:Secret|.*List)$/.test(kind)) recordIdentity(dump, kind, value)
  const object = Object.hasOwn(SCHEMAS, kind) ? addObject(dump, raw, kind as Kind, value) : undefined
  // These two also hold replication settings.
  if (!Object.hasOwn(SCHEMAS, kind) || kind === 'Cluster' || kind === 'Endpoints')
    addOtherObject(dump, raw, kind, value)
  return kind === 'Node' || kind === 'Pod' ? [object as NodeOrPod] : []
}

interface Identity {
  readonly metadata?: Partial<Record<'namespace' | 'name' | 'uid' | 'deletionTimestamp', string>> & {
    readonly ownerReferences?: readonly (Partial<Record<'kind' | 'name' | 'uid', string>> | null)[]
  }
  readonly spec?: Partial<Record<'podCIDR' | 'clusterIP', string>>
  readonly data?: Partial<Record<'ca.crt', string>>
}

/** A cluster has one uid for each name, one node for each range of pods, one address for its API and one authority. */
function recordIdentity({ uids }: Dump, kind: string, { metadata, spec, data }: Identity): void {
  function record(key: string, uid: string | undefined) {
    const known = uids.get(key)
    if (known && uid && known !== uid && LASTING_OBJECT.test(key))
      throw new InputError(
        'Cet export mêle plusieurs clusters : il a deux tableaux de nœuds différents, deux uid pour un objet, deux nœuds pour un podCIDR, deux adresses de l’API ou deux certificats racines. Auditez chaque cluster à part.',
      )
    uids.set(key, uid ?? known)
  }
  const { namespace = '', name, uid, ownerReferences, deletionTimestamp } = metadata ?? {}
  const owner = deletionTimestamp ? undefined : listOf(ownerReferences).at(0)
  if (kind !== 'Pod') record(`${kind}/${namespace}/${name}`, uid)
  else if (owner?.kind === 'DaemonSet') record(`DaemonSet/${namespace}/${owner.name}`, owner.uid)
  if (kind === 'Node' && spec?.podCIDR) record(`cluster/podCIDR/${spec.podCIDR}`, name)
  if (kind === 'Service' && `${namespace}/${name}` === 'default/kubernetes') record('cluster/api', spec?.clusterIP)
  if (kind === 'ConfigMap' && name === 'kube-root-ca.crt') record('cluster/authority', data?.['ca.crt'])
}

function addOtherObject({ resourceSettings }: Dump, raw: RawObjects, kind: string, value: object): void {
  const { metadata, data } = value as { metadata?: { namespace?: string; name?: string }; data?: unknown }
  const { namespace = '', name = '' } = metadata ?? {}
  if (kind === 'Secret') {
    raw.secretNames.set(namespace, (raw.secretNames.get(namespace) ?? new Set<string>()).add(name))
    return
  }
  if (kind === 'ConfigMap') raw.configMaps.set(`${namespace}/${name}`, data)
  const { installation, settings } = readResource(kind, value)
  if (settings.length === 0) return
  if (!resourceSettings.has(installation)) resourceSettings.set(installation, [])
  resourceSettings.get(installation)!.push(settings)
}

/** An unknown value costs a workload its verdict, but not the whole dump. */
function addObject(dump: Dump, raw: RawObjects, kind: Kind, value: object): ObjectOf<Kind> | undefined {
  const objects: Map<string, unknown> = dump[kind]
  const { spec, metadata } = value as { spec?: Record<string, unknown>; metadata?: { annotations?: unknown } }
  const result = v.safeParse(SCHEMAS[kind], value, { abortEarly: true })
  if (result.success) {
    const { namespace, name } = result.output.metadata
    const key = /^(?:Node|Namespace|PersistentVolume|CSIDriver)$/.test(kind) ? name : `${namespace}/${name}`
    objects.set(key, result.output)
    recordUnknownFields(dump, kind, key, spec)
    if (kind === 'Pod') raw.pods.set(settingsKeyOf(result.output as Pod), { pod: result.output as Pod, spec: spec! })
    if (kind === 'Ingress') raw.ingressAnnotations.set(key, metadata?.annotations)
    if (kind === 'Middleware') raw.middlewares.set(key, spec)
    if (kind !== 'Node') checkCount(objects.size, LIMITS.pods, `objets ${kind}`)
    else checkCount(objects.size, LIMITS.nodes, 'nœuds', 'Choisissez-en avec kubectl get nodes -l LABEL -o json.')
    return result.output
  }
  const path = v.getDotPath(result.issues[0]) ?? ''
  const [section, field] = path.split('.')
  if ('hasUnreadField' in SCHEMAS[kind].entries && section === 'spec' && spec?.[field] !== undefined)
    return addObject(dump, raw, kind, { ...value, hasUnreadField: true, spec: { ...spec, [field]: undefined } })
  if (SKIPPABLE_KIND.test(kind)) return undefined
  throw new InputError(
    `Objet ${kind} numéro ${objects.size + 1} : le champ « ${toPlainText(path).slice(0, 200)} » manque ou est mal formé. ${REDO_ADVICE}`,
  )
}
