/** The closing notes of the cluster audit's report, in French: what the user's input lacks and what is assumed. */
import { plural } from '../kernel/plural.ts'
import { ZONE_LABEL } from '../worlds/platform/kubernetes/node-spec.ts'
import type { Caveat } from './caveats.ts'
import { etcdMembers, failoverOf } from './infrastructure.ts'
import { countUnplacedNodes, listSiteLabels, listSites, nodeNamesOn } from './sites.ts'
import type { Setup } from './types.ts'

/** @param setups one per meaning of "site" that was played */
export function listNotes(setups: readonly Setup[]): string[] {
  const [setup] = setups
  const { cluster, answers } = setup
  const someWorkloadHas = (caveat: Caveat) => cluster.workloads.some(workload => workload.caveats.includes(caveat))
  const unplacedNodeCount = Math.max(...setups.map(countUnplacedNodes))
  const otherLabels = listSiteLabels(cluster).filter(label => label !== answers.siteLabel)
  const labelAdvice = `un autre label avec --site-label${otherLabels.length > 0 ? ` (${otherLabels.join(', ')})` : ''}`
  const hasLonghornVolumes = cluster.workloads.some(({ pods }) =>
    pods.some(pod => pod.volumes.some(volume => volume.csiDriver === 'driver.longhorn.io' && !volume.replicaNodes)),
  )
  const unreadyNodeCount = cluster.nodes.filter(node => !node.ready).length
  const emptySites = listSites(setup).filter(site => nodeNamesOn(setup, site).size === 0)
  const notes: [applies: unknown, text: string][] = [
    [
      unplacedNodeCount,
      `${plural(unplacedNodeCount, 'nœud', 'nœuds')} sans label de site : précisez le site de chacun avec --site, ou ${labelAdvice}.`,
    ],
    [setups.length > 1, 'Régions et zones diffèrent : les deux sont jouées. Choisissez avec --site-label.'],
    [setups.length === 1 && answers.siteLabel !== ZONE_LABEL, `Le label ${answers.siteLabel} donne le site des nœuds.`],
    [
      unplacedNodeCount === 0 && listSites(setup).length === 1,
      `Tous les nœuds sont sur le même site. Si ce n’est pas le cas, utilisez --site, ou ${labelAdvice}.`,
    ],
    [unreadyNodeCount, `${plural(unreadyNodeCount, 'nœud', 'nœuds')} déjà hors service avant la panne.`],
    [emptySites.length, `Aucun nœud sur ${emptySites.join(', ')} : vérifiez qu’il s’agit bien d’un site distinct.`],
    [
      !cluster.hasPods,
      'L’export ne contient aucun pod : seul le control plane est évalué. Exportez aussi les pods, avec -A.',
    ],
    [cluster.gap, 'L’export est partiel : il y manque des namespaces, donc des pods. Refaites-le avec -A.'],
    [cluster.hasPods && !cluster.form && !cluster.gap, 'Hypothèse : l’export couvre tous les namespaces.'],
    [
      !answers.loadBalancer && answers.etcd !== 'managed',
      'Hypothèse : le répartiteur de charge de l’API survit. S’il est sur un seul site, précisez-le (--load-balancer).',
    ],
    [hasLonghornVolumes, 'Pour situer les copies de Longhorn, ajoutez replicas.longhorn.io aux objets exportés.'],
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
      'Non évalués : les dépendances entre applications, la charge, les quotas, les webhooks absents de l’export, le registre d’images et l’accès réseau au cluster. Seul un exercice réel les vérifie.',
    ],
  ]
  return notes.filter(([applies]) => applies).map(([, text]) => text)
}
