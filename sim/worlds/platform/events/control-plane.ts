/** Simulator events about the Kubernetes API, leader election and kubectl. */
import { defineEvents, requestLandmark } from '../../../kernel/event-table.ts'
import { plural } from '../../../kernel/plural.ts'
import { COMMAND_ANIMATION } from '../constants.ts'
import type { Names } from '../french.ts'
import { ElectedComponent } from '../kubernetes/controller-state.ts'
import { RequestOutcome } from '../state.ts'
import { VM } from './fields.ts'

/** Identifies the timeline bar that shows the active control plane. */
const API_PERIOD_OWNER = 1

export const CONTROL_PLANE_EVENTS = defineEvents<Names>()({
  'api-lost': {
    fields: [
      ['up', 'int'],
      ['quorum', 'int'],
      ['entryPointDown', 'int'],
    ],
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      event.entryPointDown
        ? 'L’API ne répond plus : son adresse mène à un load balancer perdu.'
        : `L’API ne répond plus : ${plural(event.up, 'control plane debout', 'control planes debout')}, ${event.up < event.quorum ? `il en faut ${event.quorum}` : 'aucun leader qui joigne une majorité'}.`,
    landmark: () => ({ kind: 'leadership-ended', owner: API_PERIOD_OWNER }),
  },
  'api-restored': {
    fields: [
      ['up', 'int'],
      ['quorum', 'int'],
    ],
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `L’API répond de nouveau : ${plural(event.up, 'control plane debout', 'control planes debout')}, il en faut ${event.quorum}.`,
  },
  'controller-elected': {
    fields: VM,
    group: 'machines',
    importance: 2,
    narrate: event => `${event.vm} prend le bail des contrôleurs.`,
    landmark: event => ({
      kind: 'leadership-started',
      owner: API_PERIOD_OWNER,
      no: event.ids.vm + 1,
      text: event.vm,
      labels: [`API : ${event.vm}`, event.vm],
    }),
  },
  'request-sent': {
    fields: [
      ['client', 'client'],
      ['request', 'int'],
    ],
    group: 'service',
    screenTime: () => COMMAND_ANIMATION,
    importance: 2,
    narrate: (event, names) => `${event.client} : ${names.request(event.request)}.`,
    landmark: (event, names) => requestLandmark(event, names.request(event.request)),
  },
  'request-ended': {
    fields: [
      ['client', 'client'],
      ['request', 'int'],
      ['outcome', 'outcome'],
    ],
    group: 'service',
    screenTime: 250,
    importance: 2,
    narrate: (event, names) =>
      event.outcome === RequestOutcome.Ok
        ? `${event.client} a sa réponse.`
        : `${event.client} reçoit une erreur : « ${names.requestError(event.request)} ».`,
    landmark: event => ({
      kind: 'ended',
      request: event.request,
      outcome: event.outcome === RequestOutcome.Ok ? 'ok' : 'failed',
    }),
  },
  // etcd members restored from old disks elected a leader, so the API lost its latest `writes`.
  'went-back': {
    fields: [['writes', 'int']],
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `Une majorité de vieux disques a élu son leader : ${plural(event.writes, 'écriture', 'écritures')} de moins, l’API a oublié le reste.`,
  },
  'scheduler-elected': {
    fields: VM,
    group: 'machines',
    importance: 1,
    narrate: event => `${event.vm} prend le bail du scheduler.`,
  },
  'leader-lost': {
    fields: [...VM, ['component', 'component']],
    group: 'machines',
    importance: 2,
    narrate: event =>
      `Sur ${event.vm}, le ${event.component === ElectedComponent.Scheduler ? 'scheduler' : 'controller-manager'} n’a pas pu renouveler son bail : il s’arrête.`,
  },
  'backend-dropped': {
    fields: VM,
    group: 'machines',
    importance: 2,
    narrate: event => `${event.vm} ne répond plus à ses sondes : le load balancer l’écarte.`,
  },
})
