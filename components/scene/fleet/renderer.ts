/** Connects the fleet scene, panel, menus and descriptions to the run UI. */
import type { FleetAction, FleetView } from '../../../sim/ui/fleet.ts'
import { lazyPanel, viewAndTime } from '../panels/lazy-panel.ts'
import type { Renderer } from '../renderer.ts'
import { menuItemsFor, targetsOf, titleOf, type FleetTarget } from './menu-items.ts'
import Scene from './FleetScene.vue'
import { variantsOf } from './comparison.ts'
import { losesFutureWrites, lossOf, verdictOf } from './verdict.ts'
import { describeScene } from './labels.ts'

export const renderer: Renderer<FleetView, FleetTarget, FleetAction> = {
  scene: Scene,
  panels: [lazyPanel('service', 'Service et données', () => import('./panels/FleetService.vue'), viewAndTime)],
  targetsOf,
  titleOf,
  menuItemsFor,
  variantsOf,
  describeScene,
  verdictOf,
  lossOf,
  losesFutureWrites,
  writeNoun: ['achat confirmé', 'achats confirmés'],
}
