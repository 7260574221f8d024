/** What is kept of a dump once it has been read. */
import type { ReplicationSetting } from '../model/types.ts'
import type { HiddenTarget } from '../products/protocols.ts'
import type { Kind, ObjectOf } from './objects.ts'

export interface ServiceAddress {
  /** `namespace/name`. If the dump lacks both it and its Endpoints, a star follows what is known of that name. */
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
  /** Set if its address names a namespace of which the dump has no object. */
  readonly absentNamespace?: string
  /** The position of the variable, the command line or the file that names it. */
  readonly setting: number
}

export interface StartService extends NamedService {
  /** Set for a registry: whether it is reached through the proxies that publish it. */
  readonly isPublic?: boolean
}

/** A Service that a proxy calls before it passes a request on. */
export interface Gate extends Omit<NamedService, 'setting'> {
  /** Set for an object that the route names and the dump lacks, as the report names it. `service` is then empty. */
  readonly absentObject?: string
  /** Set for a field that the audit does not know, and that may call anything. `service` is then empty. */
  readonly unknownField?: string
}

/** An Ingress, or one rule of another kind of route. */
export interface GatedRoute {
  /** Those that it publishes. */
  readonly services: readonly string[]
  readonly gates: readonly Gate[]
  /** It turns down the `sharedGates` of its proxy. */
  readonly skipsSharedGates?: boolean
  /** Set if it leads to this object, which the dump lacks. `services` are then all those that it may publish. */
  readonly absentBackend?: string
}

/** The nodes that one setting names, which stand in for each other, with the ports that it may call there. */
export interface NodeCall {
  readonly targets: readonly { readonly node: string; readonly ports: readonly number[] }[]
}

/** What is left of the environment and the arguments of a pod, once `settings.ts` has read them. */
export interface PodSettings {
  readonly services: readonly NamedService[]
  /** What its init containers, probes and start hooks call, and the registries of its images. */
  readonly startServices: readonly StartService[]
  /** One of those calls goes to a host that is no Service of the dump. */
  readonly callsOutsideAtStart: boolean
  /** It requires a ConfigMap or a Secret that is not among those of its namespace. */
  readonly hasMissingConfig: boolean
  /** The Secrets from which its variables come. */
  readonly secrets: readonly string[]
  /** An address may come from a Secret or a ConfigMap that the audit does not see. */
  readonly hasHiddenAddresses: boolean
  /** The kinds of store that the names of its hidden variables suggest. */
  readonly hiddenTargets: readonly HiddenTarget[]
  /** One of its volumes is a Secret, or a ConfigMap that may exist. */
  readonly mountsSettings: boolean
  /** It mounts a Secret that may be a configuration file. */
  readonly hasSecretFiles: boolean
  readonly nodeCalls: readonly NodeCall[]
  /** What it calls for all its routes, if it is a proxy. */
  readonly sharedGates: readonly Gate[]
  readonly lacksConfigMaps: boolean
  /** Whether it was not exported or no longer exists, running pods still have its settings. */
  readonly usesAbsentConfigMap: boolean
  readonly hasScratchData: boolean
  /** MetalLB's speaker announces even from the nodes that a label excludes from load balancers. */
  readonly ignoresExclusionLabel: boolean
  /** If it is MetalLB's speaker, it does not notice that another node is dead. */
  readonly lacksMemberlist: boolean
  readonly electsLeaderInApi: boolean
  /** Its command line says which objects of the API it reads, or how to reach them. */
  readonly readsApi: boolean
  /** It has a ServiceAccount of its own, and does not turn down the token. */
  readonly hasOwnToken: boolean
  readonly traits: Readonly<Record<'$program' | '$server' | '$replication' | '$replicaSet' | '$storage', string>>
  readonly keepsFilesOnNode: boolean
  /** What each row of `PROOFS` reads in the settings of its main container. */
  readonly lossesByProof: readonly (number | undefined)[]
  readonly primaryNode?: string
  readonly replicationSettings: readonly ReplicationSetting[]
  /** The length of its list of voters, or 0. */
  readonly listedVoterCount: number
  /** The classes of the dump's Ingresses that its arguments claim. */
  readonly ingressClasses: readonly string[]
}

/** Objects by kind, then by `namespace/name`. Those that have no namespace are keyed by name. */
export type Dump = { readonly [K in Kind]: Map<string, ObjectOf<K>> } & {
  /** By `settingsKeyOf`. */
  readonly settings: Map<string, PodSettings>
  /** Those of each resource of an operator, by `namespace/name` of installation. */
  readonly resourceSettings: Map<string, ReplicationSetting[][]>
  /** The uid of each object that was read, if it has one, by `kind/namespace/name`. Pods are left out. */
  readonly uids: Map<string, unknown>
  /** See `known-fields.ts`. By `kind/namespace/name`. */
  readonly unknownFields: Map<string, string[]>
  readonly gatedRoutes: GatedRoute[]
}
