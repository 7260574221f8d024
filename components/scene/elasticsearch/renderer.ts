/** Everything that the generic simulation player needs to display Elasticsearch: drawing, panels, menus and texts. */
import { defineAsyncComponent } from 'vue'
import type { ElasticView } from '../../../sim/worlds/elasticsearch/view.ts'
import type { PanelDefinition, Renderer } from '../../stage/renderer.ts'
import { titleOf } from '../topology/menu-items.ts'
import { menuItemsFor, targetsOf, type Target } from './menu-items.ts'
import ElasticScene from './ElasticScene.vue'
import { variantsOf } from './comparison.ts'
import { verdictOf } from './verdict.ts'
import { describeScene } from './labels.ts'

const Cat = defineAsyncComponent(() => import('../../panel/elasticsearch/Cat.vue'))
const catPanel = (which: 'health' | 'nodes' | 'shards'): PanelDefinition<ElasticView> => ({
  id: `cat-${which}`,
  title: `_cat/${which}`,
  component: Cat,
  propsOf: ({ frame }) => ({ view: frame.view, which }),
})

export const renderer: Renderer<ElasticView, Target> = {
  scene: ElasticScene,
  panels: [catPanel('health'), catPanel('nodes'), catPanel('shards')],
  targetsOf,
  titleOf,
  menuItemsFor,
  describeScene,
  variantsOf,
  verdictOf,
  noLeaderLabel: 'sans master',
  // Offers the statistics on how many rounds an election takes.
  hasRounds: true,
}
