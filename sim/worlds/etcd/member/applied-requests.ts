/** The client requests that a store has applied. etcd keeps no such list: it tells which writes are lost. */

/** A range of consecutive request ids, both included, and the ranges applied before it. Immutable. */
export interface AppliedRequests {
  readonly first: number
  readonly last: number
  readonly previous: AppliedRequests | null
}

export function withRequest(applied: AppliedRequests | null, id: number): AppliedRequests {
  if (applied?.last === id - 1) return { first: applied.first, last: id, previous: applied.previous }
  return { first: id, last: id, previous: applied }
}

/** Sets `marks` to 1 at the id of each request. */
export function markApplied(marks: Uint8Array, applied: AppliedRequests | null): void {
  for (let range = applied; range !== null; range = range.previous) marks.fill(1, range.first, range.last + 1)
}
