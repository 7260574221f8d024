/** Combines the steps that the menus offer into repairs to try, the likeliest first. */
import type { Engine } from '../../../sim/ui/run.ts'
import type { Action, AnyRenderer } from '../../scene/renderer.ts'
import { has, stepsAfter, type Repair, type Step } from './steps.ts'

/** The faults of a run so far. */
export interface Faults {
  readonly ofVisitor: readonly Action[]
  /** The visitor's, and the story's accidents. What a story stops once its operator has stepped in is no accident. */
  readonly accidents: readonly Action[]
  readonly all: readonly Action[]
}

/** Each list of candidates is computed as it is read. */
export interface Candidates {
  /** Undoes every one of these faults that can be undone. Tuning is left out: it is tried only if this fails. */
  undoing(faults: readonly Action[]): Repair
  /** Every repair that is offered, whatever has stopped the machine. */
  allRepairs(): Repair
  /** `first`, followed by one more repair, then by two, then by all. */
  repairsAfter(first: Repair): Iterable<Repair>[]
  /** Of two sides that both accept writes, one is switched off. */
  shutdowns(): Iterable<Repair>[]
  /** What changes the system rather than puts it back, such as a failover. */
  administration(): Iterable<Repair>[]
}

export function candidatesOf(renderer: AnyRenderer, origin: Engine, faults: Faults): Candidates {
  const subjectOf = (action: Action) => origin.world.classifyAction(origin.state, action).subject
  const undoesOneOf = (undone: readonly Action[], { kind, undoes = [], action }: Step) =>
    kind === 'repair' && undone.some(fault => undoes.includes(fault.type) && subjectOf(fault) === subjectOf(action))
  const isRepair = (step: Step) => step.kind === 'repair' && (!step.isTuning || undoesOneOf(faults.all, step))
  const isIntervention = (step: Step) => step.kind === 'intervention' && !step.endsSplit
  const endsSplit = (step: Step) => step.endsSplit === true
  const offered = (earlier: Repair, isWanted: (step: Step) => boolean) =>
    stepsAfter(renderer, origin, earlier).filter(isWanted)

  function* singles(first: Repair, isWanted: (step: Step) => boolean): Generator<Repair> {
    for (const step of offered(first, isWanted)) yield [...first, step]
  }

  function* pairs(first: Repair, opens: (step: Step) => boolean, closes: (step: Step) => boolean): Generator<Repair> {
    const openings = offered(first, opens)
    for (const [i, opening] of openings.entries())
      for (const closing of offered([...first, opening], closes))
        if (!has(openings.slice(0, i + 1), closing)) yield [...first, opening, closing]
  }

  /** A step is taken once, even if it fails and is offered again. */
  function everyStep(first: Repair, isWanted: (step: Step) => boolean): Repair {
    const next = offered(first, isWanted).find(step => !has(first, step))
    return next ? everyStep([...first, next], isWanted) : first
  }

  function* longRepair(first: Repair): Generator<Repair> {
    const repair = everyStep(first, isRepair)
    if (repair.length > first.length + 2) yield repair
  }

  return {
    undoing: undone => everyStep([], step => !step.isTuning && undoesOneOf(undone, step)),
    allRepairs: () => everyStep([], isRepair),
    repairsAfter: first => [singles(first, isRepair), pairs(first, isRepair, isRepair), longRepair(first)],
    shutdowns: () => [singles([], endsSplit), pairs([], endsSplit, isRepair)],
    administration: () => [
      singles([], isIntervention),
      pairs([], step => isRepair(step) || isIntervention(step), isIntervention),
    ],
  }
}
