/** The panels beside the drawing of the etcd cluster, each loaded on first use. */
import type { EtcdView } from '../../../sim/worlds/etcd/view/view.ts'
import { lazyPanel } from '../../stage/lazy-panel.ts'
import type { PanelDefinition } from '../../stage/renderer.ts'

export const panels: readonly PanelDefinition<EtcdView>[] = [
  lazyPanel('logs', 'Journaux répliqués', () => import('../../panel/etcd/LogTable.vue')),
  lazyPanel(
    'clients',
    'Clients',
    () => import('../../panel/etcd/Clients.vue'),
    ({ frame }) => ({ view: frame.view, at: frame.at }),
  ),
  lazyPanel('quorum', 'Quorum', () => import('../../panel/etcd/QuorumGauge.vue')),
  lazyPanel(
    'console',
    'Console',
    () => import('../../panel/etcd/Consoles.vue'),
    ({ frame, controller, interactive }) => ({ view: frame.view, controller, interactive }),
  ),
]

/** One-line versions of the panels, which slides show in place of the timeline. */
export const strips: readonly PanelDefinition<EtcdView>[] = [
  lazyPanel('quorum', 'Quorum', () => import('../../panel/etcd/QuorumStrip.vue')),
  lazyPanel(
    'console',
    'Console',
    () => import('../../panel/etcd/ConsoleStrip.vue'),
    ({ frame }) => ({ consoles: frame.view.consoles }),
  ),
]
