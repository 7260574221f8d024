/** Plugs the Kafka simulation into the generic player: its drawing, panels, context menus and status texts. */
import type { KafkaAction, KafkaView } from '../../../sim/ui/kafka.ts'
import { lazyPanel } from '../panels/lazy-panel.ts'
import type { Renderer } from '../renderer.ts'
import { titleOf } from '../topology/menu-items.ts'
import { menuItemsFor, targetsOf, type Target } from './menu-items.ts'
import { describeScene } from './describe.ts'
import KafkaScene from './KafkaScene.vue'
import { variantsOf } from './comparison.ts'
import { isRuledOut, lastResortOf, losesFutureWrites, lossOf, verdictOf } from './verdict.ts'

export const renderer: Renderer<KafkaView, Target, KafkaAction> = {
  scene: KafkaScene,
  panels: [
    lazyPanel('messages', 'Messages', () => import('./panels/Messages.vue')),
    lazyPanel('partitions', 'Partitions', () => import('./panels/Partitions.vue')),
  ],
  targetsOf,
  titleOf,
  menuItemsFor,
  describeScene,
  variantsOf,
  verdictOf,
  lossOf,
  losesFutureWrites,
  writeNoun: ['message confirmé', 'messages confirmés'],
  isRuledOut,
  lastResortOf,
  noLeaderLabel: 'sans leader',
}
