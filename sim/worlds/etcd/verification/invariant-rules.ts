/**
 * Defines and runs etcd's safety invariants incrementally. After each simulated event, `invariant-observer.ts` reports
 * what changed on each member (role, log, commit index…). A rule is an invariant that keeps its own state and runs only
 * for the kinds of change that it subscribes to.
 */
import type { BrokenInvariant, InvariantChecker, Invariant } from '../../../kernel/world.ts'
import { Role } from '../../../raft/index.ts'
import { updateObserver, observerOf } from './invariant-observer.ts'
import {
  CHANGE_KIND_COUNT,
  type ChangeKind,
  type Lineage,
  type Replica,
  type Observer,
  type ObservedMember,
} from './observer-state.ts'
import type { EtcdState } from '../state.ts'

/**
 * Checks a member that changed; returns a violation message or null.
 *
 * @param sinceVersion `Observer.version` at the previous check; higher values in `observed.changeVersions` are new
 */
export type MemberCheck = (
  observed: ObservedMember,
  replica: Replica,
  observer: Observer,
  sinceVersion: number,
) => string | null

/**
 * The members that a rule checks: those for which Raft's assumptions hold (no synced data was lost), the leaders among
 * them, or all members.
 */
type RuleScope = 'in-fault-model' | 'leaders' | 'all'

export interface Rule extends Invariant<EtcdState> {
  /** Bit mask of the kinds of change that trigger the rule. */
  readonly triggerMask: number
  readonly scope: RuleScope
  createCheck(): MemberCheck
}

/** Defines a rule. With the scope 'all', the check must not use its replica argument. */
export function defineRule(
  id: string,
  triggers: readonly ChangeKind[],
  createCheck: () => MemberCheck,
  scope: RuleScope = 'in-fault-model',
): Rule {
  const rule: Rule = {
    id,
    triggerMask: triggers.reduce<number>((bits, kind) => bits | (1 << kind), 0),
    scope,
    createCheck,
    start() {
      const checkRules = combineRules([rule])
      return (state, kernel) => checkRules(state, kernel)[0]?.sentence ?? null
    },
  }
  return rule
}

const NO_VIOLATIONS: readonly BrokenInvariant[] = Object.freeze([])

export function combineChecks(invariants: readonly Invariant<EtcdState>[]): InvariantChecker<EtcdState> {
  const checkRules = combineRules(invariants.filter(isRule))
  const plainInvariants = invariants.filter(i => !isRule(i)).map(({ id, start }) => ({ id, check: start() }))
  if (plainInvariants.length === 0) return checkRules
  return (state, kernel) => {
    let violations = checkRules(state, kernel)
    for (const { id, check } of plainInvariants) {
      const message = check(state, kernel)
      if (message !== null) violations = [...violations, { invariant: id, sentence: message }]
    }
    return violations
  }
}

const isRule = (invariant: Invariant<EtcdState>): invariant is Rule => 'createCheck' in invariant

function combineRules(rules: readonly Rule[]): InvariantChecker<EtcdState> {
  const checkers = rules.map(({ createCheck }) => createCheck())
  const ruleIndexesByMask = (...scopes: RuleScope[]) => {
    const inScope = [...rules.keys()].filter(i => scopes.includes(rules[i].scope))
    return Array.from({ length: 1 << CHANGE_KIND_COUNT }, (_, changeMask) =>
      inScope.filter(i => rules[i].triggerMask & changeMask),
    )
  }
  const leaderRules = ruleIndexesByMask('in-fault-model', 'leaders', 'all')
  const nonLeaderRules = ruleIndexesByMask('in-fault-model', 'all')
  const outsideFaultModelRules = ruleIndexesByMask('all')
  let observer: Observer | null = null
  let previousScan = 0
  let checkedVersion = 0

  function checkMember(
    observed: ObservedMember,
    changeMask: number,
    currentObserver: Observer,
    sinceVersion: number,
    violations: readonly BrokenInvariant[],
  ): readonly BrokenInvariant[] {
    const { replica } = observed
    const isInFaultModel = replica !== null && replica.lineage.inFaultModel
    const ruleIndexes = (
      !isInFaultModel ? outsideFaultModelRules : observed.role === Role.Leader ? leaderRules : nonLeaderRules
    )[changeMask]
    let allViolations = violations
    for (const i of ruleIndexes) {
      const message = checkers[i](observed, replica as Replica, currentObserver, sinceVersion)
      if (message !== null) allViolations = addViolation(allViolations, rules[i].id, message)
    }
    return allViolations
  }

  return (state, kernel) => {
    if (observer === null || observer.state !== state) {
      observer = observerOf(state)
      previousScan = 0
      checkedVersion = 0
    }
    updateObserver(observer, kernel, previousScan)
    previousScan = observer.scanCount
    if (observer.version === checkedVersion) return NO_VIOLATIONS
    const sinceVersion = checkedVersion
    checkedVersion = observer.version
    // Fast path: only one member has changed, in one scan, since the last check.
    if (checkedVersion === sinceVersion + 1 && observer.lastScannedMember !== null)
      return checkMember(observer.lastScannedMember, observer.lastChangeMask, observer, sinceVersion, NO_VIOLATIONS)
    let violations = NO_VIOLATIONS
    for (const observed of observer.observedMembers)
      violations = checkMember(observed, changeMaskSince(observed, sinceVersion), observer, sinceVersion, violations)
    return violations
  }
}

function addViolation(
  violations: readonly BrokenInvariant[],
  invariant: string,
  message: string,
): readonly BrokenInvariant[] {
  return violations.some(violation => violation.invariant === invariant)
    ? violations
    : [...violations, { invariant, sentence: message }]
}

function changeMaskSince({ changeVersions }: ObservedMember, sinceVersion: number): number {
  let changeMask = 0
  for (let kind = 0; kind < CHANGE_KIND_COUNT; kind++) if (changeVersions[kind] > sinceVersion) changeMask |= 1 << kind
  return changeMask
}

/** A rule's state per member or replica, at its `index`. */
export type RuleState<T> = (T | undefined)[]

interface IndexTable<T> {
  baseIndex: number
  readonly items: (T | undefined)[]
}

export function tablesByLineage<T>(): (lineage: Lineage) => IndexTable<T> {
  const tables = new Map<Lineage, IndexTable<T>>()
  return lineage => {
    if (!tables.has(lineage)) tables.set(lineage, { baseIndex: lineage.baseIndex, items: [] })
    const table = tables.get(lineage)!
    if (lineage.baseIndex > table.baseIndex) {
      table.items.splice(0, lineage.baseIndex - table.baseIndex)
      table.baseIndex = lineage.baseIndex
    }
    return table
  }
}

export function getAtLogIndex<T>({ baseIndex, items }: IndexTable<T>, index: number): T | undefined {
  return index > baseIndex ? items[index - baseIndex - 1] : undefined
}

/** Ignores indexes that were already pruned. */
export function setAtLogIndex<T>({ baseIndex, items }: IndexTable<T>, index: number, item: T): void {
  if (index <= baseIndex) return
  while (items.length < index - baseIndex - 1) items.push(undefined)
  items[index - baseIndex - 1] = item
}
