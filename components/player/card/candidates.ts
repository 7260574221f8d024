/** Lists the repairs that the scene's menus offer, the likeliest first. */
import { sortBy, uniqBy } from 'es-toolkit/array'
import { engineAfter, viewOf, type ActionKind, type Engine } from '../../../sim/ui/run.ts'
import type { Action, ActionItem, AnyRenderer } from '../../scene/renderer.ts'

/** A menu item whose label names its target. */
interface Step extends ActionItem {
  readonly kind: ActionKind
}

/** Steps to apply together, in this order. */
export type Repair = readonly Step[]

interface Group {
  readonly candidates: Iterable<Repair>
  /** It is only tried if nothing can simply be put back. */
  readonly isAdministration?: true
}

type Target = { readonly kind: string } & ({ readonly name: string } | { readonly from: string; readonly to: string })

export const actionsOf = (repair: Repair): Action[] => repair.map(({ action }) => action)

/**
 * Putting back what broke, the latest first, comes before administration, such as a failover. Single steps come before
 * pairs.
 */
export function* candidateGroups(renderer: AnyRenderer, origin: Engine, lastFault?: Action): Generator<Group> {
  function stepsAfter(earlier: Repair, kind: ActionKind): Step[] {
    const engine = engineAfter(origin, actionsOf(earlier))
    return engine ? stepsOf(renderer, engine).filter(step => step.kind === kind) : []
  }
  function* pairsOf(firstSteps: readonly Step[], kind: ActionKind): Generator<Repair> {
    for (const [i, first] of firstSteps.entries())
      for (const second of stepsAfter([first], kind))
        if (!has(firstSteps.slice(0, i + 1), second)) yield [first, second]
  }
  const undoesLastFault = ({ action }: Step) =>
    Object.entries(action).every(([field, value]) => field === 'type' || lastFault?.[field] === value)
  const repairs = sortBy(stepsAfter([], 'repair'), [step => Number(!undoesLastFault(step))])
  yield { candidates: repairs.map(step => [step]) }
  yield { candidates: pairsOf(repairs, 'repair') }
  // After three failures or more, only repairing everything may help.
  const everything: Step[] = []
  for (const step of repairs) if (has(stepsAfter(everything, 'repair'), step)) everything.push(step)
  if (everything.length > 2) yield { candidates: [everything] }
  // Of two clusters, one has to be switched off.
  if (renderer.verdictOf(viewOf(origin), origin.kernel.now).isSplit) {
    const shutdowns = stepsAfter([], 'fault').filter(({ action }) => action.type === 'lose-site')
    yield { candidates: shutdowns.map(step => [step]) }
    yield { candidates: pairsOf(shutdowns, 'repair') }
  }
  const interventions = stepsAfter([], 'intervention')
  yield { candidates: interventions.map(step => [step]), isAdministration: true }
  yield { candidates: pairsOf([...repairs, ...interventions], 'intervention'), isAdministration: true }
}

function stepsOf(renderer: AnyRenderer, engine: Engine): Step[] {
  const view = viewOf(engine)
  const targets: readonly Target[] = renderer.targetsOf(view)
  const siteNames = targets.flatMap(target => (target.kind === 'site' && 'name' in target ? target.name : []))
  /** Sites, then their links, then machines, then the links between machines. */
  function rankOf(target: Target): number {
    if ('from' in target) return siteNames.includes(target.from) ? 1 : 3
    return target.kind === 'site' ? 0 : 2
  }
  const steps = sortBy(targets, [rankOf])
    .flatMap(target =>
      renderer
        .menuItemsFor(view, target)
        .filter(item => 'action' in item)
        .filter(({ action }) => !renderer.isRuledOut?.(view, action))
        .map(item => ({
          ...item,
          label: labelOf(item, target),
          kind: engine.world.classifyAction(engine.state, item.action).kind,
        })),
    )
    // Secondary administration, such as forcing a new cluster, needs precautions that one tap cannot take.
    .filter(({ kind, more }) => kind === 'repair' || !more)
  // Several menus may offer the same action.
  return uniqBy(sortBy(steps, [step => Number(step.more ?? false)]), keyOf)
}

/** Away from its menu, « Rétablir le lien » must say which one. */
function labelOf({ label }: ActionItem, target: Target): string {
  if ('from' in target) return label.replace(/lien$/, `lien ${target.from}–${target.to}`)
  return label.includes(target.name) ? label : `${label} (${target.name})`
}

const keyOf = ({ action }: Step) => JSON.stringify(action)
const has = (steps: readonly Step[], step: Step) => steps.some(other => keyOf(other) === keyOf(step))
