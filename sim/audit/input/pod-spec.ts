/** Reads the parts of a pod's spec that the schemas drop: variables, arguments and the objects that they come from. */
import * as v from 'valibot'
import { SIDECAR_NAME } from '../guesses/names.ts'
import {
  CERTIFICATE_CONFIG_MAP,
  DATA_FOLDER,
  DATA_SETTING,
  SCRATCH_FOLDER,
  TOOL_FOLDER_SETTING,
} from '../guesses/settings.ts'
import { findConstants, withValues } from '../text/scripts.ts'
import { isAgentPath } from './host-paths.ts'
import type { Pod } from './objects.ts'

/** Objects as they were parsed: a pod of each owner by `settingsKeyOf`, and the others by `namespace/name`. */
export interface RawObjects {
  readonly pods: Map<string, { readonly pod: Pod; readonly spec: RawSpec }>
  readonly configMaps: Map<string, unknown>
  /** By namespace. */
  readonly secretNames: Map<string, Set<string>>
  readonly ingressAnnotations: Map<string, unknown>
  readonly middlewares: Map<string, MiddlewareSpec | undefined>
}

interface MiddlewareSpec {
  readonly forwardAuth?: { readonly address?: unknown }
  readonly chain?: {
    readonly middlewares?: readonly ({ readonly name?: unknown; readonly namespace?: unknown } | null)[]
  }
  readonly rateLimit?: { readonly redis?: { readonly endpoints?: readonly unknown[] } }
  readonly plugin?: unknown
}

interface Reference {
  readonly name?: unknown
  readonly secretName?: unknown
  readonly key?: unknown
  readonly optional?: unknown
  readonly readOnly?: unknown
  readonly mountPath?: unknown
  readonly items?: readonly ({ readonly key?: unknown } | null)[]
}

interface Variable {
  readonly name?: unknown
  readonly value?: unknown
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath?: unknown }
    readonly secretKeyRef?: Reference
    readonly configMapKeyRef?: Reference
  }
}

/** A probe or a hook. Without a host, a request goes to the pod itself. */
interface Handler {
  readonly exec?: { readonly command?: readonly unknown[] }
  readonly httpGet?: { readonly host?: string }
  readonly tcpSocket?: { readonly host?: string }
}

interface Container {
  readonly startupProbe?: Handler
  readonly readinessProbe?: Handler
  readonly livenessProbe?: Handler
  readonly lifecycle?: { readonly postStart?: Handler }
  readonly restartPolicy?: unknown
  readonly volumeMounts?: readonly (Reference | null)[]
  readonly image?: unknown
  readonly imagePullPolicy?: unknown
  readonly env?: readonly (Variable | null)[]
  readonly envFrom?: readonly ({ readonly configMapRef?: Reference; readonly secretRef?: Reference } | null)[]
  readonly command?: readonly unknown[]
  readonly args?: readonly unknown[]
  readonly ports?: readonly ({ readonly name?: unknown } | null)[]
}

interface FileSource {
  readonly name?: unknown
  readonly persistentVolumeClaim?: unknown
  readonly hostPath?: { readonly path?: string }
  readonly configMap?: Reference
  readonly secret?: Reference
  readonly projected?: { readonly sources?: readonly (FileSource | null)[] }
}

export interface RawSpec {
  readonly containers?: readonly Container[]
  readonly initContainers?: readonly Container[]
  readonly volumes?: readonly (FileSource | null)[]
  readonly serviceAccountName?: unknown
  readonly automountServiceAccountToken?: unknown
}

const TEXT_RECORD = v.record(v.string(), v.string())
/** `$(NAME)` as Kubernetes expands it, or `${NAME}` and `$NAME` as a shell does. */
const REFERENCE_PATTERN = /\$(?:\(([\w.-]+)\)|\{(\w+)\}|(\w+))/g
/** Alone, in a list, or in the URL of a file. */
const PATH = /(?<=^|[,;"']|(?:sqlite3?|file):\/{0,3})\/[^/,;"'][^,;"']*/g
const PATH_OPTION = /(--?[\w.-]{1,80})[= ](["']?\/\S+)/g
/** Variables that repeat each other could otherwise grow exponentially. */
const MAX_EXPANDED_CHARACTERS = 2_000

export const listOf = <T>(items: readonly T[] | undefined): readonly T[] => (Array.isArray(items) ? (items as T[]) : [])

/** The data of a ConfigMap, or annotations. Undefined for anything else. */
export const textsIn = (value: unknown) => (v.is(TEXT_RECORD, value) ? value : undefined)

/** Its init containers come last. */
export const containersOf = (spec: RawSpec) => [...listOf(spec.containers), ...listOf(spec.initContainers)]

const fileSourcesOf = ({ volumes }: RawSpec) =>
  listOf(volumes).flatMap(volume => [volume, ...listOf(volume?.projected?.sources)])

const mounts = ({ volumeMounts }: Container, volume: FileSource | null) =>
  listOf(volumeMounts).some(mount => mount?.name === volume?.name)

/** The position of the container that holds the pod's data, or -1 if several programs may. */
export function findMainContainer({ metadata, spec: { containers } }: Pod, spec: RawSpec): number {
  const claims = listOf(spec.volumes).filter(volume => volume?.persistentVolumeClaim)
  const signs: ((i: number) => boolean)[] = [
    i => claims.some(claim => mounts(listOf(spec.containers)[i], claim)),
    i => !SIDECAR_NAME.test(`${containers[i].name} ${containers[i].image}`),
    i => Object.values(metadata.labels).includes(containers[i].name),
  ]
  const left = signs.reduce((all, sign) => (all.some(sign) ? all.filter(sign) : all), [...containers.keys()])
  return new Set(left.map(i => containers[i].image)).size === 1 ? left[0] : -1
}

/** Without the volumes that only sidecars mount. An init container often copies the files of the main one. */
export function withoutSidecarVolumes(spec: RawSpec, main: number): RawSpec {
  const isOwn = (each: Container, i: number) => (i < listOf(spec.containers).length ? i === main : !each.restartPolicy)
  const [all, own] = [containersOf(spec), containersOf(spec).filter(isOwn)]
  const isKept = (volume: FileSource | null) =>
    own.some(each => mounts(each, volume)) || !all.some(each => mounts(each, volume))
  return { volumes: listOf(spec.volumes).filter(isKept) }
}

/** One of its containers writes in a folder of the node, and is no node agent, whose files matter only on that node. */
export function keepsFilesOnNode({ metadata, spec: { volumes } }: Pod, spec: RawSpec): boolean {
  const isPerNode = metadata.ownerReferences.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node')
  const folders = listOf(spec.volumes).filter((_, i) => volumes[i]?.nodeFolder !== undefined)
  return listOf(spec.containers).some(container => {
    const own = listOf(spec.volumes).filter(volume => !container.volumeMounts || mounts(container, volume))
    if (isPerNode && own.some(volume => isAgentPath(volume?.hostPath?.path ?? ''))) return false
    const readOnly = listOf(container.volumeMounts).flatMap(mount => (mount?.readOnly ? mount.name : []))
    return folders.some(folder => own.includes(folder) && !readOnly.includes(folder?.name))
  })
}

/** Whether a container writes its data in a volume that is deleted with its pod. */
export function keepsDataInScratch(pod: Pod, spec: RawSpec, { container, command, values }: ReadContainer) {
  const options = Array.from(command.matchAll(PATH_OPTION), ([, name, path]) => [name, path])
  const paths = [...values, ...options].flatMap(([name, value]) =>
    DATA_SETTING.test(name) && !SCRATCH_FOLDER.test(name) && !TOOL_FOLDER_SETTING.test(name)
      ? (value.match(PATH) ?? []).map(path => `${path}/`)
      : [],
  )
  const scratch = listOf(spec.volumes).filter((_, i) => /^(?:emptyDir|ephemeral)$/.test(pod.spec.volumes[i]?.type))
  const folders = listOf(container.volumeMounts).map(mount => `${String(mount?.mountPath).replace(/\/$/, '')}/`)
  // A path belongs to the deepest mount above it.
  const named = paths.map(path => folders.toSorted().findLast(folder => path.startsWith(folder)))
  return listOf(container.volumeMounts).some((mount, i) => {
    if (mount?.readOnly || !scratch.some(volume => volume?.name === mount?.name)) return false
    const isScratch = [folders[i], String(mount?.name)].some(text => SCRATCH_FOLDER.test(text))
    return named.includes(folders[i]) || (DATA_FOLDER.test(folders[i]) && !isScratch)
  })
}

export const listMountedSecrets = (spec: RawSpec) =>
  fileSourcesOf(spec).flatMap(source => (source?.secret ? String(source.secret.secretName ?? source.secret.name) : []))

export interface MountedFile {
  readonly name: string
  readonly content: string
}

/** The files of the ConfigMaps that a pod mounts. */
export function readFiles(spec: RawSpec, namespace: string, configMaps: RawObjects['configMaps']): MountedFile[] {
  return fileSourcesOf(spec)
    .flatMap(source => source?.configMap ?? [])
    .filter(({ name }) => !CERTIFICATE_CONFIG_MAP.test(String(name)))
    .flatMap(({ name, items }) =>
      Object.entries(textsIn(configMaps.get(`${namespace}/${String(name)}`)) ?? {})
        .filter(([file]) => listOf(items).length === 0 || listOf(items).some(item => item?.key === file))
        .map(([file, content]) => ({ name: file, content })),
    )
}

/** Every namespace has this ConfigMap, so it shows that the others were exported too. */
const hasAllConfigMaps = (namespace: string, configMaps: RawObjects['configMaps']) =>
  [namespace, 'kube-public'].some(each => configMaps.has(`${each}/kube-root-ca.crt`))

/** An optional ConfigMap that does not exist gives a pod no variable and no file. */
function givesNothing(configMap: Reference | undefined, namespace: string, configMaps: RawObjects['configMaps']) {
  if (configMap?.optional !== true) return false
  return !configMaps.has(`${namespace}/${String(configMap.name)}`) && hasAllConfigMaps(namespace, configMaps)
}

/** Whether one of its volumes is a Secret or a ConfigMap, whose files may hold an address. */
export const mountsSettings = ({ volumes }: RawSpec, namespace: string, configMaps: RawObjects['configMaps']) =>
  listOf(volumes).some(
    each => each?.secret ?? (each?.configMap && !givesNothing(each.configMap, namespace, configMaps)),
  )

/** Tells a ConfigMap that was not exported from a ConfigMap or a Secret that no longer exists. */
export function findAbsentObjects(spec: RawSpec, namespace: string, { configMaps, secretNames }: RawObjects) {
  const references = [
    ...fileSourcesOf(spec).map(source => [source?.configMap, source?.secret]),
    ...containersOf(spec).flatMap(({ env, envFrom }) => [
      ...listOf(envFrom).map(source => [source?.configMapRef, source?.secretRef]),
      ...listOf(env).map(variable => [variable?.valueFrom?.configMapKeyRef, variable?.valueFrom?.secretKeyRef]),
    ]),
  ]
  const absentConfigMaps = references
    .flatMap(([configMap]) => configMap ?? [])
    .filter(({ name }) => !configMaps.has(`${namespace}/${String(name)}`))
  const absentSecrets = references
    .flatMap(([, secret]) => secret ?? [])
    .filter(({ name, secretName }) => secretNames.get(namespace)?.has(String(secretName ?? name)) === false)
  const hasAll = hasAllConfigMaps(namespace, configMaps)
  const absentSettings = absentConfigMaps.filter(({ name }) => !CERTIFICATE_CONFIG_MAP.test(String(name)))
  return {
    lacksConfigMaps: !hasAll && absentSettings.some(({ optional }) => optional !== true),
    usesAbsentConfigMap: absentSettings.some(each => !givesNothing(each, namespace, configMaps)),
    hasMissingConfig: [...(hasAll ? absentConfigMaps : []), ...absentSecrets].some(({ optional }) => optional !== true),
  }
}

export type ReadContainer = ReturnType<typeof readContainers>[number]

/** An init container is not `isRunning` once its pod has started, unless it is a sidecar. */
export function readContainers(spec: RawSpec, namespace: string, configMaps: RawObjects['configMaps']) {
  return containersOf(spec).map((container, i) => {
    const isInit = i >= listOf(spec.containers).length
    const isRunning = !isInit || container.restartPolicy === 'Always'
    return { ...readEnvironment(container, namespace, configMaps), container, isInit, isRunning }
  })
}

/** `values` has the expanded variables by name, and the command line under an empty name. `script` is not expanded. */
function readEnvironment(container: Container, namespace: string, configMaps: RawObjects['configMaps']) {
  const values = new Map<string, string>()
  const secrets: string[] = []
  const hiddenNames: string[] = []
  let hasHiddenSource = false
  const dataOf = (name: unknown) => textsIn(configMaps.get(`${namespace}/${String(name)}`))
  const hasConfigMap = (name: unknown) => configMaps.has(`${namespace}/${String(name)}`)
  // Kubernetes gives each pod a variable with the address of each Service of its namespace.
  const valueOf = (name: string) =>
    values.get(name)?.slice(0, MAX_EXPANDED_CHARACTERS) ??
    /^(\w+)_(?:SERVICE_HOST|PORT_\d+_TCP_ADDR)$/.exec(name)?.[1].replaceAll('_', '-').concat(`.${namespace}`) ??
    (name.endsWith('PORT') ? '0' : undefined)
  const expand = (text: string) =>
    text.replace(
      REFERENCE_PATTERN,
      (_, ...names: (string | undefined)[]) => valueOf(names[0] ?? names[1] ?? names[2]!) ?? '*',
    )

  for (const source of listOf(container.envFrom)) {
    if (givesNothing(source?.configMapRef, namespace, configMaps)) continue
    const data = source?.configMapRef && dataOf(source.configMapRef.name)
    for (const [name, value] of Object.entries(data ?? {})) values.set(name, value)
    if (source?.secretRef) secrets.push(String(source.secretRef.name))
    hasHiddenSource ||= !data
  }
  for (const variable of listOf(container.env)) {
    const name = String(variable?.name)
    const { fieldRef, secretKeyRef, configMapKeyRef } = variable?.valueFrom ?? {}
    if (givesNothing(configMapKeyRef, namespace, configMaps)) continue
    const value = configMapKeyRef ? dataOf(configMapKeyRef.name)?.[String(configMapKeyRef.key)] : variable?.value
    if (typeof value === 'string') values.set(name, value.includes('$') ? expand(value) : value)
    else if (fieldRef?.fieldPath === 'metadata.namespace') values.set(name, namespace)
    // An optional key that its ConfigMap lacks leaves the variable unset.
    else if (secretKeyRef ?? (configMapKeyRef && !(configMapKeyRef.optional && hasConfigMap(configMapKeyRef.name))))
      hiddenNames.push(name)
    if (secretKeyRef) secrets.push(String(secretKeyRef.name))
  }
  const script = [...listOf(container.command), ...listOf(container.args)].join(' ')
  const command = expand(script.includes('$') ? withValues(script, findConstants(script)) : script)
  values.set('', command)
  const startChecks = [container.startupProbe, container.lifecycle?.postStart].flatMap(toCommandLine).map(expand)
  const healthChecks = [container.readinessProbe, container.livenessProbe].flatMap(toCommandLine).map(expand)
  return { values, script, command, startChecks, healthChecks, secrets, hiddenNames, hasHiddenSource }
}

/** Empty if the handler can call nothing but its own pod. */
function toCommandLine(handler: Handler | undefined): string[] {
  const host = handler?.httpGet?.host ?? handler?.tcpSocket?.host
  if (host) return [`probe --host=${host}`]
  return handler?.exec ? [listOf(handler.exec.command).join(' ')] : []
}
