/** The panels beside the drawing of the etcd cluster, each loaded on first use. */
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import { lazyPanel, viewAndTime } from '../panels/lazy-panel.ts'
import type { PanelDefinition } from '../renderer.ts'

export const panels: readonly PanelDefinition<EtcdView>[] = [
  lazyPanel('logs', 'Journaux répliqués', () => import('./panels/LogTable.vue')),
  lazyPanel('clients', 'Clients', () => import('./panels/Clients.vue'), viewAndTime),
  lazyPanel('quorum', 'Quorum', () => import('./panels/QuorumGauge.vue')),
  lazyPanel(
    'console',
    'Console',
    () => import('./panels/Consoles.vue'),
    ({ frame, controller, interactive }) => ({ view: frame.view, controller, interactive }),
  ),
]

/** One-line versions of the panels, which slides show in place of the timeline. */
export const strips: readonly PanelDefinition<EtcdView>[] = [
  lazyPanel('quorum', 'Quorum', () => import('./panels/QuorumStrip.vue')),
  lazyPanel('console', 'Console', () => import('./panels/ConsoleStrip.vue')),
]
