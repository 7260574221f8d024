/** The closing notes of the cluster audit's report, in French: what the user's input lacks and what is assumed. */
import { plural } from '../kernel/plural.ts'
import type { Caveat } from './caveats.ts'
import { etcdMembers, failoverOf, listSites, nodesWithoutSite, siteOfNode } from './infrastructure.ts'
import type { Setup } from './types.ts'

export function listNotes(setup: Setup): string[] {
  const { cluster, answers } = setup
  const someWorkloadHas = (caveat: Caveat) => cluster.workloads.some(workload => workload.caveats.includes(caveat))
  const unplacedNodeCount = nodesWithoutSite(setup).length
  const unreadyNodeCount = cluster.nodes.filter(node => !node.ready).length
  const emptySites = listSites(setup).filter(site => !cluster.nodes.some(node => siteOfNode(setup, node) === site))
  const notes: [applies: unknown, text: string][] = [
    [
      unplacedNodeCount,
      `${plural(unplacedNodeCount, 'nœud', 'nœuds')} sans label de zone : précisez le site de chacun.`,
    ],
    [unreadyNodeCount, `${plural(unreadyNodeCount, 'nœud', 'nœuds')} déjà hors service avant la panne.`],
    [emptySites.length, `Aucun nœud sur ${emptySites.join(', ')} : vérifiez qu’il s’agit bien d’un site distinct.`],
    [!cluster.hasPods, 'L’export ne contient aucun pod : seul le control plane est évalué.'],
    [cluster.hasPods && !cluster.form, 'Hypothèse : l’export couvre tous les namespaces.'],
    [
      someWorkloadHas('no-controller'),
      'Des contrôleurs manquent dans l’export : leurs applications sont déduites des pods.',
    ],
    [
      someWorkloadHas('no-volume'),
      'Des PV ou des PVC manquent dans l’export : leurs applications ne sont pas évaluées.',
    ],
    [!answers.etcd && etcdMembers(setup).length > 0, 'Hypothèse : etcd tourne sur les nœuds du control plane.'],
    [answers.storageSurvives, 'Selon votre réponse, le stockage partagé survit à la perte de chaque site.'],
    [
      failoverOf(setup) !== 'none',
      'La bascule des VM suppose un stockage étiré, un témoin ailleurs, assez de place et un démarrage en 2 min.',
    ],
    [
      cluster.form,
      'Les nœuds sont supposés assez grands. Le primaire de la base et son opérateur sont sur le site perdu. Kafka et Elasticsearch sont simulés à part, sans bascule de VM.',
    ],
    [cluster.hasPods, 'Les durées supposent les réglages par défaut de Kubernetes et des pods prêts en 10 s.'],
    [
      true,
      'Non évalués : les dépendances entre applications, la charge, les quotas, les webhooks, le registre d’images et l’accès réseau au cluster. Seul un exercice réel les vérifie.',
    ],
  ]
  return notes.filter(([applies]) => applies).map(([, text]) => text)
}
