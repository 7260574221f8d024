/** Finds the admission webhooks without which new pods are refused or incomplete, and the workloads on both ends. */
import type { Labels, LabelSelector } from '../../worlds/platform/kubernetes/api-types.ts'
import { matchesLabels, requirementsOf, toLabelMap } from '../../worlds/platform/kubernetes/selectors.ts'
import { INJECTOR_NAME } from '../guesses/names.ts'
import type { Dump } from '../input/dump.ts'
import type { ObjectOf } from '../input/objects.ts'
import type { Webhook, Workload } from '../model/types.ts'
import type { ImportedWorkload, Inventory } from './services.ts'

type Configuration = ObjectOf<'ValidatingWebhookConfiguration'>['webhooks'][number]

const NAME_LABEL = 'kubernetes.io/metadata.name'

const webhooksIn = (kind: Dump['MutatingWebhookConfiguration']) => [...kind.values()].flatMap(each => each.webhooks)
export const listWebhooks = (dump: Dump) =>
  [dump.ValidatingWebhookConfiguration, dump.MutatingWebhookConfiguration].flatMap(webhooksIn)

/** Whether admission added containers to those of its template. */
function hasInjectedContainers({ controller, pods }: ImportedWorkload): boolean {
  const [declared, running] = [controller?.spec.template?.spec, pods.at(0)?.spec].map(spec =>
    spec ? spec.containers.length + spec.initContainers.length : 0,
  )
  return declared > 0 && running > declared
}

export function findWebhooks({ dump, imported, workloads, where }: Inventory): Webhook[] {
  const isInjected = imported.map(hasInjectedContainers)
  const validating = webhooksIn(dump.ValidatingWebhookConfiguration)
  const mutating = webhooksIn(dump.MutatingWebhookConfiguration)
  // Without its configuration, a known admission controller may be fail-closed for any other namespace.
  const isAdmission = ({ role }: Workload) => role === 'admission'
  const guessed = where(each => isAdmission(each) || INJECTOR_NAME.test(each.name)).map(backend => ({
    backends: [backend],
    areBackendsKnown: true,
    targets: [],
    possibleTargets: where(({ namespace }, i) =>
      isAdmission(workloads[backend]) ? namespace !== workloads[backend].namespace : isInjected[i],
    ),
  }))
  const configured = [...validating, ...mutating].filter(admitsPods).flatMap(webhook => {
    const { service } = webhook.clientConfig
    // A webhook with a URL runs outside the cluster.
    if (service === undefined) return []
    const matchLabels = dump.Service.get(`${service.namespace}/${service.name}`)?.spec.selector
    const isClosed = webhook.failurePolicy !== 'Ignore'
    // One that fails open lets a pod start without the container that it may be the one to inject.
    const matters = (i: number) => isClosed || (isInjected[i] && mutating.includes(webhook))
    return {
      backends: where(({ namespace, traits }) => namespace === service.namespace && selects({ matchLabels }, traits)),
      areBackendsKnown: matchLabels !== undefined,
      targets: where(workload => isClosed && appliesTo(dump, webhook, workload) === true),
      possibleTargets: where((workload, i) => matters(i) && appliesTo(dump, webhook, workload) !== false),
    }
  })
  // A kind of which the dump has no object may not have been exported.
  const lacksKind = validating.length === 0 || mutating.length === 0
  const served = new Set([...validating, ...mutating].map(({ clientConfig }) => clientConfig.service?.namespace))
  const unseen = guessed.filter(({ backends: [i] }) => lacksKind && !served.has(workloads[i].namespace))
  return [...configured, ...unseen].filter(({ possibleTargets }) => possibleTargets.length > 0)
}

const selects = (selector: LabelSelector, labels: Labels) => matchesLabels(requirementsOf(selector), toLabelMap(labels))

const admitsPods = ({ rules }: Configuration) =>
  rules.some(
    ({ apiGroups, operations, resources }) =>
      apiGroups.some(group => group === '' || group === '*') &&
      operations.some(operation => operation === 'CREATE' || operation === '*') &&
      resources.some(resource => /^(?:pods|\*)(?:\/(?:\*|binding))?$/.test(resource)),
  )

/** Undefined if it depends on a CEL condition, or on labels of a Namespace that is not in the dump. */
function appliesTo(dump: Dump, webhook: Configuration, { namespace, traits }: Workload): boolean | undefined {
  const { namespaceSelector = {}, objectSelector = {}, matchConditions } = webhook
  const labels = dump.Namespace.get(namespace)?.metadata.labels
  const requirements = requirementsOf(namespaceSelector)
  const matchExpressions = requirements.filter(({ key }) => labels !== undefined || key === NAME_LABEL)
  if (!selects(objectSelector, traits) || !selects({ matchExpressions }, { ...labels, [NAME_LABEL]: namespace }))
    return false
  return matchConditions.length === 0 && matchExpressions.length === requirements.length ? true : undefined
}
