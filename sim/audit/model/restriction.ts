/** Something on a request's way in that may keep it from reaching a workload. */
export type Restriction = AnnouncingNodes | UnsureTakeover | UnknownFields

interface Sourced {
  /** The objects, fields and labels that it comes from, as the report names them. */
  readonly sources: readonly string[]
}

/** The only nodes that announce its address. */
export interface AnnouncingNodes extends Sourced {
  readonly kind: 'announcement'
  readonly nodes: readonly string[]
  readonly isCertain: boolean
}

/** One of `nodes` may hold its address. If that node is lost, only `successors` are sure to take over. */
export interface UnsureTakeover extends Sourced {
  readonly kind: 'memberlist' | 'interfaces' | 'peers'
  readonly nodes: readonly string[]
  readonly successors: readonly string[]
}

interface UnknownFields extends Sourced {
  readonly kind: 'unknown-field'
}
