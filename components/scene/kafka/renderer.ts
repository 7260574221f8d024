/** Plugs the Kafka simulation into the generic player: its drawing, panels, context menus and status texts. */
import { defineAsyncComponent } from 'vue'
import type { KafkaView } from '../../../sim/worlds/kafka/view.ts'
import type { Renderer } from '../../stage/renderer.ts'
import { titleOf } from '../topology/menu-items.ts'
import { menuItemsFor, targetsOf, type Target } from './menu-items.ts'
import { describeScene } from './describe.ts'
import KafkaScene from './KafkaScene.vue'
import { variantsOf } from './comparison.ts'
import { verdictOf } from './verdict.ts'

export const renderer: Renderer<KafkaView, Target> = {
  scene: KafkaScene,
  panels: [
    {
      id: 'messages',
      title: 'Messages',
      component: defineAsyncComponent(() => import('../../panel/kafka/Messages.vue')),
      propsOf: ({ frame }) => ({ view: frame.view }),
    },
    {
      id: 'partitions',
      title: 'Partitions',
      component: defineAsyncComponent(() => import('../../panel/kafka/Partitions.vue')),
      propsOf: ({ frame }) => ({ view: frame.view }),
    },
    {
      id: 'versions',
      title: 'De ZooKeeper à KRaft',
      component: defineAsyncComponent(() => import('../../panel/kafka/Versions.vue')),
      propsOf: () => ({}),
    },
  ],
  targetsOf,
  titleOf,
  menuItemsFor,
  describeScene,
  variantsOf,
  verdictOf,
  noLeaderLabel: 'sans leader',
}
