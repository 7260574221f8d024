/** The menu items that the card may advise, with what their world says of each. */
import { sortBy, uniqBy } from 'es-toolkit/array'
import { engineAfter, viewOf, type ActionKind, type Engine, type RepairTraits } from '../../../sim/ui/run.ts'
import type { Action, AnyRenderer } from '../../scene/renderer.ts'

export interface Step extends RepairTraits {
  /** It names its target, since it is read away from its menu. */
  readonly label: string
  readonly action: Action
  readonly kind: ActionKind
}

/** Steps to apply together, in this order. */
export type Repair = readonly Step[]

type Target = { readonly kind: string } & ({ readonly name: string } | { readonly from: string; readonly to: string })

export const actionsOf = (repair: Repair): Action[] => repair.map(({ action }) => action)

const keyOf = ({ action }: Step) => JSON.stringify(action)
export const has = (steps: readonly Step[], step: Step) => steps.some(other => keyOf(other) === keyOf(step))

/** What the menus offer once `earlier` has been applied: sites, their links, machines, then the links of machines. */
export function stepsAfter(renderer: AnyRenderer, origin: Engine, earlier: Repair): Step[] {
  const engine = earlier.length > 0 ? engineAfter(origin, actionsOf(earlier)) : origin
  if (!engine) return []
  const { world, state } = engine
  const view = viewOf(engine)
  const targets: readonly Target[] = renderer.targetsOf(view)
  const siteNames = targets.flatMap(target => (target.kind === 'site' && 'name' in target ? target.name : []))
  function rankOf(target: Target): number {
    if ('from' in target) return siteNames.includes(target.from) ? 1 : 3
    return target.kind === 'site' ? 0 : 2
  }
  const items = sortBy(targets, [rankOf])
    .flatMap(target => renderer.menuItemsFor(view, target))
    .filter(item => 'action' in item)
    .filter(({ action }) => !renderer.isRuledOut?.(view, action))
  // Secondary items are the less likely repairs.
  const steps = sortBy(items, [item => Number(item.more ?? false)]).flatMap(({ label, fullLabel, action }): Step[] => {
    const traits = world.asRepair?.(state, action)
    if (!traits || traits.isForbidden) return []
    return [{ ...traits, label: fullLabel ?? label, action, kind: world.classifyAction(state, action).kind }]
  })
  // Several menus may offer the same action.
  return uniqBy(steps, keyOf)
}
