/** Validates an action on the simulated VMs or Kubernetes cluster, read from a scenario file or a shared URL. */
import * as v from 'valibot'
import {
  createActionSchemas,
  fields,
  createActionValidator,
  text,
  integer,
  type ActionSchemas,
} from '../../kernel/schema.ts'
import { LIMITS } from './description.ts'
import { RESOURCES } from './state.ts'

const name = text(LIMITS.name)
const pod = text(LIMITS.podName)
const kubectl = (verb: string, entries: v.ObjectEntries) =>
  fields({ type: v.literal('kubectl'), client: name, verb: v.literal(verb), ...entries })

export const actionSchemas: ActionSchemas = {
  ...createActionSchemas({
    'lose-site': { site: name },
    'restore-site': { site: name },
    'lose-host': { host: name },
    'restore-host': { host: name },
    'cut': { from: name, to: name },
    'heal': { from: name, to: name },
    'fail-over': { vm: name },
    'restore-backup': { vm: name },
    'force-new-cluster': { vm: name },
    'isolate-host': { host: name },
    'rejoin-host': { host: name },
    'snapshot': { vm: name },
    'revert-snapshot': { vm: name },
    'migrate': { vm: name, host: name },
    'set-rate': { rate: integer(1, LIMITS.rate, { unit: 'requêtes par seconde' }) },
    'crash-pod': { pod },
    'force-delete': { pod },
    'out-of-service': { node: name },
    'in-service': { node: name },
    'delete-node': { node: name },
  }),
  kubectl: v.variant(
    'verb',
    [
      kubectl('get', { resource: v.optional(v.picklist(RESOURCES, 'est « pods », « nodes » ou « events »')) }),
      kubectl('create', {}),
      kubectl('deploy', { workload: name }),
      kubectl('scale', { workload: name, replicas: integer(0, LIMITS.replicas) }),
    ],
    'est « get », « create », « deploy » ou « scale »',
  ),
}
export const validateAction = createActionValidator(actionSchemas)
