/** Everything that the generic simulation player needs to display Elasticsearch: drawing, panels, menus and texts. */
import type { ElasticAction, ElasticView } from '../../../sim/ui/elasticsearch.ts'
import { lazyPanel } from '../panels/lazy-panel.ts'
import type { Renderer } from '../renderer.ts'
import { titleOf } from '../topology/menu-items.ts'
import { menuItemsFor, targetsOf, type Target } from './menu-items.ts'
import ElasticScene from './ElasticScene.vue'
import { variantsOf } from './comparison.ts'
import { isRuledOut, verdictOf } from './verdict.ts'
import { describeScene } from './labels.ts'

const catPanel = (which: string) =>
  lazyPanel<ElasticView>(
    `cat-${which}`,
    `_cat/${which}`,
    () => import('./panels/Cat.vue'),
    ({ frame }) => ({ view: frame.view, which }),
  )

export const renderer: Renderer<ElasticView, Target, ElasticAction> = {
  scene: ElasticScene,
  panels: ['health', 'nodes', 'shards'].map(catPanel),
  targetsOf,
  titleOf,
  menuItemsFor,
  describeScene,
  variantsOf,
  verdictOf,
  // No menu item promotes a stale copy.
  lossOf: () => ({ count: 0, erasedCount: 0, text: '' }),
  isRuledOut,
  noLeaderLabel: 'sans master',
}
