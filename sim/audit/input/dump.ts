/** What is kept of a dump once it has been read. */
import type { ReplicationSetting } from '../types.ts'
import type { Kind, ObjectOf } from './objects.ts'
import type { PodSettings } from './settings.ts'

export interface ServiceAddress {
  /** `namespace/name`. One that the dump lacks ends with a star, after what is known of those two. */
  readonly service: string
  /** Set for a name such as `db-0.db`, which leads to one pod of a headless Service. */
  readonly pod?: string
}

export interface NamedService extends ServiceAddress {
  readonly isCertain: boolean
  /** It is named in a file, or by the public host name of its Ingress. */
  readonly isMentioned?: boolean
  /** It is plainly a host, and the dump lacks it: an ExternalName of that name could lead to any Service. */
  readonly mayBeAlias?: boolean
  /** The position of the variable, the command line or the file that names it. */
  readonly setting: number
}

export interface StartService extends NamedService {
  /** Set for a registry: whether it is reached through the proxies that publish it. */
  readonly isPublic?: boolean
}

/** Objects by kind, then by `namespace/name`. Those that have no namespace are keyed by name. */
export type Dump = { readonly [K in Kind]: Map<string, ObjectOf<K>> } & {
  /** By `settingsKeyOf`. */
  readonly settings: Map<string, PodSettings>
  /** Those of each resource of an operator, by `namespace/name` of installation. */
  readonly resourceSettings: Map<string, ReplicationSetting[][]>
  /** The uid of each object that was read, if it has one, by `kind/namespace/name`. Pods are left out. */
  readonly uids: Map<string, unknown>
  /** The Services that the annotations of an Ingress name, by `namespace/name` of Ingress. */
  readonly gates: Map<string, readonly Omit<NamedService, 'setting'>[]>
}
