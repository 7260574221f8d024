/** Entry point of the etcd simulation. */
import type { Kernel, Refusal, World } from '../../kernel/world.ts'
import { act as applyEtcdAction, actionMethods, actionSchemas, type EtcdAction } from './actions.ts'
import { updateAvailability } from './clients/availability.ts'
import { asksOnlyForHelp } from './console/administration.ts'
import { complete } from './console/console-completion.ts'
import { descriptionSchema, validateDescription, type EtcdDescription } from './description.ts'
import { actionForGoal } from './election-steering.ts'
import { GROUPS } from './events/index.ts'
import { explainRefusal, modelLimits } from './french.ts'
import { inspect } from './view/inspect.ts'
import { applyWaitingFaults } from './member/message-faults.ts'
import type { EtcdState } from './state.ts'
import { clickSlowMotionOf } from './view/notable-messages.ts'
import { view, type EtcdView } from './view/view.ts'
import { bufferWhilePaused } from './dispatch.ts'
import { embeddedEtcd } from './embedded.ts'

export const etcd: World<EtcdDescription, EtcdState, EtcdAction, EtcdView> = {
  id: 'etcd',
  ...embeddedEtcd,
  messageSentEvent: 'message-sent',
  validateDescription,
  ...actionMethods,
  schemas: { description: descriptionSchema, actions: actionSchemas },
  act,
  deferWhilePaused: bufferWhilePaused,
  view,
  clickSlowMotionOf,
  actionForGoal,
  groups: GROUPS,
  inspect,
  complete,
  isHelpRequest: ({ settings }, action) => action.type === 'etcdctl' && asksOnlyForHelp(action.line, settings.version),
  modelLimits,
  explainRefusal,
}
export default etcd

/** Message faults waiting for their message, and write availability, are updated after each action. */
function act(state: EtcdState, kernel: Kernel, action: EtcdAction): Refusal | null {
  const refusal = applyEtcdAction(state, kernel, action)
  if (state.waitingFaults.actions.length > 0) applyWaitingFaults(state, kernel)
  if (refusal === null) updateAvailability(state, kernel)
  return refusal
}
