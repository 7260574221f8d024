/** Connects the platform scene, panels, menus and descriptions to the simulation player. */
import type { PlatformAction, PlatformView } from '../../../sim/ui/platform.ts'
import { lazyPanel } from '../panels/lazy-panel.ts'
import type { Renderer } from '../renderer.ts'
import { titleOf } from '../topology/menu-items.ts'
import { countText } from './labels.ts'
import { menuItemsFor, targetsOf, type Target } from './menu-items.ts'
import { describeScene } from './describe.ts'
import PlatformScene from './PlatformScene.vue'
import { variantsOf } from './comparison.ts'
import { hasUncopiedWrites, lastResortOf, losesFutureWrites, lossOf, verdictOf } from './verdict.ts'

export const renderer: Renderer<PlatformView, Target, PlatformAction> = {
  scene: PlatformScene,
  panels: [
    lazyPanel('pods', 'Pods', () => import('./panels/Pods.vue')),
    lazyPanel('nodes', 'Nœuds', () => import('./panels/Nodes.vue')),
    lazyPanel('events', 'Événements', () => import('./panels/Events.vue')),
    lazyPanel('figures', 'Mesures', () => import('./panels/Figures.vue')),
  ],
  strips: [
    lazyPanel(
      'recovery',
      'Perte et arrêt',
      () => import('./panels/RecoveryStrip.vue'),
      ({ frame, controller }) => ({ frame, cueTimes: controller.cueTimes() }),
    ),
  ],
  targetsOf,
  titleOf,
  menuItemsFor,
  describeScene,
  variantsOf,
  verdictOf,
  lossOf,
  hasUncopiedWrites,
  losesFutureWrites,
  countText,
  lastResortOf,
}
