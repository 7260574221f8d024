import { defineAsyncComponent, type AsyncComponentLoader } from 'vue'
import type { PanelDefinition } from '../renderer.ts'

/** The props of a panel that also needs the view's time. */
export const viewAndTime: PanelDefinition<unknown>['propsOf'] = ({ frame }) => ({ view: frame.view, at: frame.at })

/** A panel that is loaded on first use. By default, its only prop is the current `view`. */
export function lazyPanel<V>(
  id: string,
  title: string,
  load: AsyncComponentLoader,
  propsOf: PanelDefinition<V>['propsOf'] = ({ frame }) => ({ view: frame.view }),
): PanelDefinition<V> {
  return { id, title, component: defineAsyncComponent(load), propsOf }
}
