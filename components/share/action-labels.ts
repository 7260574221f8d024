/**
 * Labels the actions that a user applied to a simulation (`run.log`), for the captions of an exported video. Uses the
 * text of the menu item that triggers the action, or else the timeline's description of that instant.
 */
import { lowerFirst } from 'es-toolkit/string'
import { describeInstant } from './clip.ts'
import type { Micros } from '../../sim/ui/numbers.ts'
import { frameAt, type Run, type TimedAction } from '../../sim/ui/run.ts'
import type { AnyRenderer } from '../scene/renderer.ts'

export interface ActionLabel {
  readonly at: Micros
  readonly text: string
}

const MAX_LABELS = 3

export function labelActions(run: Run, renderer: AnyRenderer): readonly ActionLabel[] {
  const instants = [...new Set(run.log.map(a => a.at))].sort((a, b) => a - b)
  return instants
    .map(at => {
      // The state 1 µs before the action, while its menu item still existed.
      const { view } = frameAt(run, Math.max(0, at - 1))
      const texts = run.log
        .filter(a => a.at === at)
        .map(({ action }) => menuLabelOf(renderer, view, action) || describeInstant(run, at))
      return { at, text: [...new Set(texts)].filter(Boolean).slice(-MAX_LABELS).join(' · ') }
    })
    .filter(({ text }) => text !== '')
}

/** Returns the label of the menu item for an action, prefixed with the target's name if the label lacks it. */
function menuLabelOf(
  { targetsOf, titleOf, menuItemsFor }: AnyRenderer,
  view: unknown,
  action: TimedAction['action'],
): string {
  const serialized = serialize(action)
  for (const target of targetsOf(view) as readonly unknown[]) {
    const menuItem = menuItemsFor(view, target).find(item => 'action' in item && serialize(item.action) === serialized)
    if (!menuItem) continue
    const title = titleOf(target)
    return menuItem.label.includes(title) ? menuItem.label : `${title} : ${lowerFirst(menuItem.label)}`
  }
  return ''
}

/** Serializes an action with sorted keys, since decoding a link may reorder them. */
const serialize = (action: TimedAction['action']): string =>
  JSON.stringify(Object.entries(action).sort(([a], [b]) => (a < b ? -1 : 1)))
