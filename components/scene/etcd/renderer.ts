/** Plugs the etcd simulation into the generic player: its drawing, panels, context menus and status texts. */
import { describeEtcdScene } from './describe.ts'
import { variantsOf } from './comparison.ts'
import type { EtcdAction, EtcdView } from '../../../sim/ui/etcd.ts'
import type { Renderer } from '../renderer.ts'
import { menuItemsFor, targetsOf, titleOf } from './menu-items.ts'
import { adviceOf } from './advice.ts'
import { panels, strips } from './panels.ts'
import Scene from './EtcdScene.vue'
import { lossOf } from './responses.ts'
import { isRuledOut, lastResortOf, verdictOf } from './verdict.ts'
import type { Target } from './target.ts'

export const renderer: Renderer<EtcdView, Target, EtcdAction> = {
  scene: Scene,
  halfWidthProps: { half: true },
  panels,
  strips,
  targetsOf,
  titleOf,
  menuItemsFor,
  variantsOf,
  describeScene: describeEtcdScene,
  verdictOf,
  lossOf,
  isRuledOut,
  lastResortOf,
  adviceOf,
  goalItems: [{ label: 'Provoquer un vote partagé', goal: { verb: 'split' } }],
  isTransient: target => target.kind === 'message',
  noLeaderLabel: 'sans leader',
  hasProtocol: true,
  hasTimings: true,
}
