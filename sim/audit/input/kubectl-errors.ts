/** Recognises kubectl's errors in a dump, and says what to do. No word of the input is quoted. */
import { uniq } from 'es-toolkit/array'
import { InputError } from '../model/limits.ts'

export const KUBECTL_ERROR_PATTERN = /^(?:Error from server|error:|Unable to connect|The connection to the server).*/m
const REFUSED_RESOURCE_PATTERN = /^Error from server \(Forbidden\): ([a-z\d]+)[\w.-]* is forbidden/gm

/** What the audit does not see without each resource. The other resources of the command are those of operators. */
const BLIND_SPOTS: readonly (readonly [resources: RegExp, text: string])[] = [
  [/^(?:validating|mutating)webhookconfigurations$/, 'les webhooks qui refuseraient les nouveaux pods'],
  [
    /^(?:ingress(?:class)?es|gateways|(?:http|grpc|tls|tcp|udp|ingress)?routes|middlewares|traefikservices)$/,
    'par quel ingress et quelle authentification passent les requêtes',
  ],
  [/^(?:ipaddresspools|(?:l2|bgp)advertisements)$/, 'quels sites annoncent une adresse de MetalLB'],
  [/^(?:persistentvolume(?:claim)?s|csidrivers|replicas|settings)$/, 'si les volumes survivent à la perte d’un site'],
  [/^(?:services|endpoints|endpointslices|configmaps)$/, 'toutes les dépendances entre applications'],
  [/^(?:deployments|statefulsets|daemonsets)$/, 'combien de pods doivent revenir'],
  [/^pods$/, 'les applications'],
  [/^namespaces$/, 'si l’export couvre tous les namespaces'],
]
const OPERATOR_BLIND_SPOT = 'les réglages de réplication que porte l’objet d’un opérateur'

/** The documented command leaves kubectl's own message in the terminal, so the refused kind is unknown. */
const UNKNOWN_REFUSAL_ADVICE =
  'Lisez son message dans le terminal. S’il refuse un type, demandez le droit de le lister. Si vous retirez ce type de la commande, un verdict peut être vert à tort : sans les webhooks, l’audit ne voit pas ce qui refuserait les nouveaux pods ; sans les routes ou les annonces de MetalLB, ce qui couperait l’accès aux applications ; sans les volumes, où sont les données ; sans les Services ou les ConfigMaps, qui appelle qui.'

/** By what the error says. The first that matches wins. */
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^error: kubectl$/, UNKNOWN_REFUSAL_ADVICE],
  [/Unauthorized|logged in|credentials|token/i, 'Reconnectez-vous au cluster, puis refaites l’export.'],
  [/have a resource type/, 'Ce cluster ne connaît pas l’un des types demandés : retirez-le de la commande.'],
  [/connect|timeout/i, 'Le cluster ne répond pas : vérifiez le réseau et le contexte de kubectl.'],
  [/^/, 'Vérifiez vos droits avec kubectl auth can-i --list.'],
]

/** @throws InputError if a line of the text is an error of kubectl */
export function checkKubectlErrors(text: string): void {
  const error = KUBECTL_ERROR_PATTERN.exec(text)
  if (error === null) return
  const line = text.slice(0, error.index).split('\n').length
  const refused = uniq(Array.from(text.matchAll(REFUSED_RESOURCE_PATTERN), ([, resource]) => resource))
  const advice = refused.length > 0 ? adviseOnRefusal(refused) : ADVICE.find(([pattern]) => pattern.test(error[0]))![1]
  throw new InputError(`La ligne ${line} est une erreur de kubectl : l’export est incomplet. ${advice}`)
}

function adviseOnRefusal(resources: readonly string[]): string {
  const request = 'Demandez le droit de lister ce qu’il refuse ; kubectl auth can-i --list montre vos droits.'
  if (resources.includes('nodes')) return `${request} Sans les nœuds, l’audit ne peut rien évaluer.`
  const blindSpotOf = (name: string) => BLIND_SPOTS.find(([known]) => known.test(name))?.[1] ?? OPERATOR_BLIND_SPOT
  const blindSpots = uniq(resources.map(blindSpotOf)).join(', ni ')
  return `${request} Si vous le retirez de la commande, l’audit ne verra pas ${blindSpots} : un verdict peut alors être vert à tort.`
}
