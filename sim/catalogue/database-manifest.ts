/** Takes a database's delays from a CloudNativePG manifest, so that a scenario simulates what people download. */
import { isFields, merge } from './merge.ts'

const DELAYS = ['failoverDelay', 'livenessProbeTimeout', 'smartShutdownTimeout']
const LEASE_DELAYS = ['renewDeadline', 'leaseDuration']

interface ScenarioData {
  readonly description?: { readonly database?: { readonly extends?: unknown } }
}

export const MANIFEST_FIELD = ['description', 'database', 'extends']

/** As written in the scenario file; undefined if it names no manifest. */
export const manifestPathOf = (data: unknown) => (data as ScenarioData | null)?.description?.database?.extends

/** The scenario's own values prevail. Null if the manifest is not a Cluster's. */
export function withManifest(data: unknown, manifest: unknown): unknown {
  const { kind, spec } = (manifest ?? {}) as { kind?: unknown; spec?: Readonly<Record<string, unknown>> }
  if (kind !== 'Cluster' || !spec) return null
  const own = (data as ScenarioData).description!.database!
  const delays = durationsOf(DELAYS, name => spec[name])
  // A scenario that sets the probe's delay is about 1.30, whose primary does not stop for its Lease.
  const lease = 'livenessProbeTimeout' in own ? null : spec.primaryLease
  const leaseDelays = isFields(lease) && { primaryLease: durationsOf(LEASE_DELAYS, name => lease[`${name}Seconds`]) }
  const database = merge({ ...delays, ...leaseDelays }, own) as object
  return merge(data, { description: { database: { ...database, extends: null } } })
}

const durationsOf = (names: readonly string[], secondsOf: (name: string) => unknown) =>
  Object.fromEntries(names.filter(name => secondsOf(name) !== undefined).map(name => [name, `${secondsOf(name)}s`]))
