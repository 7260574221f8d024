/**
 * Reads the environment and the arguments of pods, once the whole dump is known. Values may be secrets, so none leaves
 * this module: it returns only the names of objects of the dump, and counts.
 */
import * as v from 'valibot'
import { createResolver, findAddresses, type Address } from './addresses.ts'
import type { Dump, Pod } from './objects.ts'

/** Objects as they were parsed: a pod of each owner by `settingsKeyOf`, and ConfigMaps by `namespace/name`. */
export interface RawObjects {
  readonly pods: Map<string, { readonly pod: Pod; readonly spec: unknown }>
  readonly configMaps: Map<string, unknown>
}

interface Variable {
  readonly name?: unknown
  readonly value?: unknown
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath?: unknown }
    readonly secretKeyRef?: { readonly name?: unknown }
    readonly configMapKeyRef?: { readonly name?: unknown; readonly key?: unknown }
  }
}

interface Container {
  readonly env?: readonly (Variable | null)[]
  readonly envFrom?: readonly ({ configMapRef?: { name?: unknown }; secretRef?: { name?: unknown } } | null)[]
  readonly command?: readonly unknown[]
  readonly args?: readonly unknown[]
}

const VOTER_LIST_VARIABLE = /^(?:ETCD_INITIAL_CLUSTER|ZOO(?:KEEPER)?_SERVERS|\w*QUORUM_VOTERS|\w*CLUSTER_ADDRESS)$/
const HIDDEN_ADDRESS_VARIABLE = /host|addr|server|ur[il]|dsn|endpoint|connection|database|(?:^|_)db(?:_|$)/i
/** `$(NAME)` as Kubernetes expands it, or `${NAME}` and `$NAME` as a shell does. */
const REFERENCE_PATTERN = /\$(?:\(([\w.-]+)\)|\{(\w+)\}|(\w+))/g
/** Variables that repeat each other could otherwise grow exponentially. */
const MAX_EXPANDED_CHARACTERS = 2_000

/** The pods of one owner have the same settings. */
export const settingsKeyOf = ({ metadata: { namespace, name, ownerReferences } }: Pod) =>
  `${namespace}/${ownerReferences.at(0)?.kind}/${ownerReferences.find(({ kind }) => kind !== 'Node')?.name ?? name}`

export function readSettings(dump: Dump, { pods, configMaps }: RawObjects): void {
  const resolve = createResolver(dump)
  // Many workloads have the same variables.
  const addressesBySetting = new Map<string, Address[]>()
  function addressesOf(name: string, value: string): Address[] {
    const key = `${name}=${value}`
    if (!addressesBySetting.has(key)) addressesBySetting.set(key, findAddresses(name, value))
    return addressesBySetting.get(key)!
  }
  const classes = new Set([...dump.Ingress.values()].map(ingress => ingress.className))
  for (const [key, { pod, spec }] of pods) {
    const { namespace } = pod.metadata
    const { containers, initContainers } = spec as Record<string, readonly Container[] | undefined>
    const environments = [...listOf(containers), ...listOf(initContainers)].map(container =>
      readEnvironment(container, namespace, configMaps),
    )
    const values = environments.flatMap(({ values }, i) => {
      // An init container runs only when the pod starts, unless it is a sidecar.
      const init =
        i < pod.spec.containers.length ? undefined : pod.spec.initContainers.at(i - pod.spec.containers.length)
      return [...values].map(([name, value]) => ({ name, value, isRunning: !init || init.restartPolicy === 'Always' }))
    })
    const services = (dump.Service.size > 0 ? values : []).flatMap(({ name, value, isRunning }, setting) =>
      addressesOf(name, value).flatMap(({ host, isCertain }) => {
        const address = resolve(host, namespace)
        if (address === undefined) return []
        const isPodKnown = dump.Pod.has(`${address.service.split('/')[0]}/${address.pod}`)
        return { ...address, pod: isPodKnown ? address.pod : undefined, isCertain: isCertain && isRunning, setting }
      }),
    )
    const voterLists = values.filter(({ name }) => VOTER_LIST_VARIABLE.test(name))
    dump.settings.set(key, {
      services,
      secrets: environments.flatMap(({ secrets }) => secrets),
      hasHiddenAddresses: environments.some(({ hasHiddenAddresses }) => hasHiddenAddresses),
      listedVoterCount: Math.max(0, ...voterLists.map(({ value }) => countVoters(value))),
      ingressClasses: values
        .flatMap(({ name, value }) => (name === '' ? (/ingress[.-]?class[= ]([\w.-]+)/i.exec(value)?.[1] ?? []) : []))
        .filter(name => classes.has(name)),
    })
  }
}

/** ZooKeeper separates its servers with spaces or with semicolons, which may also precede a client port. */
const countVoters = (list: string) => list.split(/[\s,;]+/).filter(entry => /[a-z]|\d\.\d/i.test(entry)).length

const listOf = <T>(items: readonly T[] | undefined): readonly T[] => (Array.isArray(items) ? (items as T[]) : [])

const CONFIG_MAP_DATA = v.record(v.string(), v.string())

/** `values` holds the expanded variables by name, and the command line under an empty name. */
function readEnvironment(container: Container, namespace: string, configMaps: RawObjects['configMaps']) {
  const values = new Map<string, string>()
  const secrets: string[] = []
  let hasHiddenAddresses = false
  function dataOf(name: unknown): Record<string, string> | undefined {
    const data = configMaps.get(`${namespace}/${String(name)}`)
    return v.is(CONFIG_MAP_DATA, data) ? data : undefined
  }
  // Kubernetes gives each pod a variable with the address of each Service of its namespace.
  const valueOf = (name: string) =>
    values.get(name)?.slice(0, MAX_EXPANDED_CHARACTERS) ??
    /^(\w+)_SERVICE_HOST$/.exec(name)?.[1].replaceAll('_', '-').concat(`.${namespace}`) ??
    (name.endsWith('PORT') ? '0' : undefined)
  const expand = (text: string) =>
    text.replace(
      REFERENCE_PATTERN,
      (_, ...names: (string | undefined)[]) => valueOf(names[0] ?? names[1] ?? names[2]!) ?? '*',
    )

  for (const source of listOf(container.envFrom)) {
    const data = source?.configMapRef && dataOf(source.configMapRef.name)
    for (const [name, value] of Object.entries(data ?? {})) values.set(name, value)
    if (source?.secretRef) secrets.push(String(source.secretRef.name))
    hasHiddenAddresses ||= !data
  }
  for (const variable of listOf(container.env)) {
    const name = String(variable?.name)
    const { fieldRef, secretKeyRef, configMapKeyRef } = variable?.valueFrom ?? {}
    const value = configMapKeyRef ? dataOf(configMapKeyRef.name)?.[String(configMapKeyRef.key)] : variable?.value
    if (typeof value === 'string') values.set(name, value.includes('$') ? expand(value) : value)
    else if (fieldRef?.fieldPath === 'metadata.namespace') values.set(name, namespace)
    else if (secretKeyRef ?? configMapKeyRef) hasHiddenAddresses ||= HIDDEN_ADDRESS_VARIABLE.test(name)
    if (secretKeyRef) secrets.push(String(secretKeyRef.name))
  }
  values.set('', expand([...listOf(container.command), ...listOf(container.args)].join(' ')))
  return { values, secrets, hasHiddenAddresses }
}
