/** Connects the fleet scene, panel, menus and descriptions to the run UI. */
import { defineAsyncComponent } from 'vue'
import type { FleetView } from '../../../sim/worlds/fleet/view.ts'
import type { Renderer } from '../../stage/renderer.ts'
import { menuItemsFor, targetsOf, titleOf, type FleetTarget } from './menu-items.ts'
import Scene from './FleetScene.vue'
import { variantsOf } from './comparison.ts'
import { verdictOf } from './verdict.ts'
import { describeScene } from './labels.ts'

const Service = defineAsyncComponent(() => import('../../panel/fleet/FleetService.vue'))

export const renderer: Renderer<FleetView, FleetTarget> = {
  scene: Scene,
  panels: [
    {
      id: 'service',
      title: 'Service et données',
      component: Service,
      propsOf: ({ frame }) => ({ view: frame.view, at: frame.at }),
    },
  ],
  targetsOf,
  titleOf,
  menuItemsFor,
  variantsOf,
  describeScene,
  verdictOf,
}
