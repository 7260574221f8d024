/** The closing notes of the cluster audit's report, in French: what the user's input lacks and what is assumed. */
import { uniq } from 'es-toolkit/array'
import { plural } from '../../kernel/plural.ts'
import { ZONE_LABEL } from '../../worlds/platform/kubernetes/node-spec.ts'
import { groupBy } from '../model/group-by.ts'
import { failoverOf, isEtcdAssumed, isLoadBalancerAssumed, witnessSite } from '../model/infrastructure.ts'
import { countLostAddresses, isMet } from '../model/restriction.ts'
import { countUnplacedNodes, listSites, nodeNamesOn } from '../model/sites.ts'
import type { Setup, UnseenKind, Workload, ZoneReport } from '../model/types.ts'
import { qualifiedName } from '../model/workload-id.ts'
import { LONGHORN_DRIVER } from '../products/products.ts'
import { applicationIdOf, applicationKeyOf, isDataStore, productOf } from '../products/traits.ts'
import { CAVEATS } from './caveats.ts'
import { listText, shortListText } from './text.ts'

const MAX_FILE_NAMES = 3
const MAX_WORKLOAD_NAMES = 6
/** These are made for programs that are no known product, whose `kind` would only say StatefulSet. */
const UNNAMED_PRODUCT_ASSUMPTIONS = [CAVEATS.quorum.assumption, CAVEATS['default-parity'].assumption]

/** The limits that stand beside the headline. @param openClasses the storage classes whose survival is unknown */
export function listUnseen({ cluster }: Setup, openClasses: readonly string[]): string[] {
  const { workloads, hasPods, hasServices, missing, unseenKinds } = cluster
  if (!hasPods) return ['les applications']
  const hasUnroutedIngress = workloads.some(({ role }) => role === 'ingress') && !workloads.some(each => each.entries)
  const candidates = [
    missing?.namespaces.length && 'les namespaces absents de l’export',
    openClasses.length > 0 && `où le stockage garde ses données (${openClasses.join(', ')})`,
    hasServices ? 'les dépendances écrites dans des Secrets ou des images' : 'les dépendances entre applications',
    unseenWebhooksText(unseenKinds),
    unseenKinds.includes('routes')
      ? 'les Ingress et autres routes (aucun dans l’export)'
      : hasUnroutedIngress && 'ce que publie chaque ingress',
    unseenKinds.includes('advertisements') && 'les annonces de MetalLB (aucune dans l’export)',
    workloads.some(productOf) && 'les réglages de réplication absents de l’export',
    'les données d’un emptyDir (elles ne reviennent pas avec le pod)',
    'les services hors du cluster',
    'le réseau',
    'la charge',
  ]
  return candidates.filter(text => typeof text === 'string')
}

function unseenWebhooksText(kinds: readonly UnseenKind[]): string | undefined {
  const [lacksValidating, lacksMutating] = [kinds.includes('validating-webhooks'), kinds.includes('mutating-webhooks')]
  if (lacksValidating && lacksMutating) return 'les webhooks d’admission (aucun dans l’export)'
  if (lacksValidating) return 'les webhooks de validation (aucun dans l’export)'
  return lacksMutating ? 'les webhooks de mutation (aucun dans l’export)' : undefined
}

function listUncalledStores(workloads: readonly Workload[]): string[] {
  const links = workloads.flatMap(({ links = [], gates = [] }) => [...links, ...gates])
  const called = new Set(links.flatMap(link => link.backends).map(i => applicationKeyOf(workloads[i])))
  const stores = workloads.filter(each => isDataStore(each) && !each.votesFor && !called.has(applicationKeyOf(each)))
  return [...new Set(stores.map(each => qualifiedName(applicationIdOf(each))))]
}

/** The objects that lose the address of a node with some site, and keep another address. */
function listPartlyLostAddresses(setup: Setup): string[] {
  const restrictions = setup.cluster.workloads.flatMap(each => each.restrictions ?? [])
  const ofNodes = restrictions.filter(each => each.kind === 'node-address')
  return listSites(setup).flatMap(site => {
    const lostNodes = nodeNamesOn(setup, site)
    const partlyLost = ofNodes.filter(each => countLostAddresses(each, lostNodes) > 0 && !isMet(each, lostNodes))
    return partlyLost.flatMap(each => each.sources)
  })
}

/** @param setups one per meaning of "site" that was played */
export function listNotes(setups: readonly Setup[], zones: readonly ZoneReport[]): string[] {
  const [setup] = setups
  const { cluster, answers } = setup
  const unplacedNodeCount = Math.max(...setups.map(countUnplacedNodes))
  const { skippedFiles = [] } = cluster
  const assuming = zones.flatMap(zone => zone.applications.filter(line => line.assumption))
  const assumptions = [...groupBy(assuming, line => line.assumption)].map(([assumption, lines]) => {
    const subjects = lines.map(line =>
      UNNAMED_PRODUCT_ASSUMPTIONS.includes(assumption) ? qualifiedName(line) : line.kind,
    )
    return `Hypothèse pour ${listText([...new Set(subjects)])} : ${assumption}.`
  })
  const answeredClasses = Object.entries(answers.storageClasses ?? {}).map(
    ([name, site]) => `${name} ${site === 'redundant' ? 'survit à la perte de chaque site' : `n’est qu’à ${site}`}`,
  )
  const hasLonghornVolumes = cluster.workloads.some(({ pods }) =>
    pods.some(pod => pod.volumes.some(volume => volume.csiDriver === LONGHORN_DRIVER && !volume.replicaNodes)),
  )
  const uncalledStores = cluster.hasServices ? listUncalledStores(cluster.workloads) : []
  const partlyLostAddresses = uniq(setups.flatMap(listPartlyLostAddresses))
  const unreadyNodeCount = cluster.nodes.filter(node => !node.ready).length
  const emptySites = listSites(setup).filter(site => nodeNamesOn(setup, site).size === 0)
  const witness = witnessSite(setup)
  const notes = [
    unplacedNodeCount &&
      `${plural(unplacedNodeCount, 'nœud', 'nœuds')} sans label de site : précisez le site de chacun, ou choisissez un autre label.`,
    setups.length > 1 && 'Régions et zones diffèrent : les deux sont jouées.',
    setups.length === 1 && answers.siteLabel !== ZONE_LABEL && `Le label ${answers.siteLabel} donne le site des nœuds.`,
    unplacedNodeCount === 0 &&
      listSites(setup).length === 1 &&
      `Tous les nœuds sont sur le même site. Si ce n’est pas le cas, précisez le site de chacun, ou choisissez un autre label.`,
    unreadyNodeCount && `${plural(unreadyNodeCount, 'nœud', 'nœuds')} déjà hors service avant la panne.`,
    emptySites.length && `Aucun nœud sur ${emptySites.join(', ')} : vérifiez qu’il s’agit bien d’un site distinct.`,
    !cluster.hasPods &&
      'L’export ne contient aucun pod : seul le control plane est évalué. Exportez aussi les pods de tous les namespaces.',
    uncalledStores.length &&
      `Aucun client trouvé pour ${shortListText(uncalledStores, MAX_WORKLOAD_NAMES)} : une application qui a cette adresse dans son image peut être verte à tort.`,
    cluster.hasPods && !cluster.missing && 'Hypothèse : l’export couvre tous les namespaces.',
    isLoadBalancerAssumed(setup) && 'Hypothèse : le load balancer de l’API survit à la perte de chaque site.',
    partlyLostAddresses.length &&
      `Hypothèse pour ${shortListText(partlyLostAddresses, MAX_WORKLOAD_NAMES)} : quand une adresse tombe avec son nœud, les clients savent en utiliser une autre, grâce à un load balancer extérieur ou au DNS.`,
    hasLonghornVolumes &&
      'L’export ne situe pas les copies des volumes de Longhorn : exportez aussi replicas.longhorn.io.',
    skippedFiles.length &&
      `${plural(skippedFiles.length, 'fichier ignoré', 'fichiers ignorés')}, sans rapport avec un export : ${skippedFiles.slice(0, MAX_FILE_NAMES).join(', ')}${skippedFiles.length > MAX_FILE_NAMES ? '…' : '.'}`,
    zones.some(zone => zone.applications.some(({ cause }) => cause === 'election')) &&
      'Si la réplication est asynchrone, une bascule perd les dernières écritures.',
    ...assumptions,
    answeredClasses.length && `Selon vos réponses, le stockage ${listText(answeredClasses)}.`,
    isEtcdAssumed(setup) && 'Hypothèse : etcd tourne sur les nœuds du control plane.',
    answers.storageSurvives && 'Selon votre réponse, le stockage partagé survit à la perte de chaque site.',
    failoverOf(setup) !== 'none' &&
      `La bascule des VM suppose un stockage étiré, son témoin ${witness ? `à ${witness}` : 'sur un troisième site'}, assez de place et un démarrage en 2 min.`,
    listSites(setup).length > 1 &&
      'Un lien coupé n’est évalué que pour l’API. Même sur trois zones, il peut arrêter une application.',
    cluster.hasPods && 'Les durées supposent les réglages par défaut de Kubernetes et des pods prêts en 10 s.',
    'Non évalués : les quotas, un registre d’images hors du cluster et tout ce que l’export ne montre pas. Seul un exercice réel les vérifie.',
  ]
  return notes.filter(text => typeof text === 'string')
}
