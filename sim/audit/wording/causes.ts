/** The audit's explanations for a workload's state after a site loss, each with its advice and its slide's alias. */
import type { Cause } from '../model/codes.ts'

export interface CauseText {
  readonly title: string
  readonly advice?: string
  readonly slide?: string
  /** The alias of the slide whose section of the article has the whole plan. */
  readonly plan?: string
}

export const CAUSES: Readonly<Record<Cause, CauseText>> = {
  'api': {
    title: 'Sans API, rien n’est remplacé',
    advice: 'Répartissez etcd et les control planes sur trois zones.',
    slide: 'trois-zones',
  },
  'load-balancer': {
    title: 'Le load balancer de l’API tombe avec le site',
    advice: 'Doublez le load balancer de l’API sur un autre site, avec une adresse qui bascule.',
    slide: 'point-d-entree',
  },
  'controllers': {
    title: 'Il ne reste aucun controller-manager ou aucun scheduler prêt',
    advice: 'Gardez un kube-controller-manager et un kube-scheduler prêts sur chaque site du control plane.',
    slide: 'multi-control-plane',
  },
  'single-site': {
    title: 'Tous les nœuds sont sur ce site',
    advice: 'Préparez un second cluster sur un autre site, avec une copie des données.',
    plan: 'vers-deux-clusters',
  },
  'witness': {
    title: 'Le témoin du stockage tombe avec le site',
    advice: 'Déplacez le témoin du stockage dans un troisième lieu. Sinon, passez à un cluster par site.',
    plan: 'deja-etire',
  },
  'quorum': {
    title: 'La majorité des voix disparaît avec le site',
    advice: 'Répartissez les voix sur trois sites, sans majorité sur aucun.',
    slide: 'trois-sites',
  },
  'copies': {
    title: 'Toutes les copies des données sont sur le même site',
    advice: 'Placez une copie des données sur un autre site.',
    slide: 'trois-classes',
  },
  'storage-down': {
    title: 'Le stockage de ses volumes s’arrête',
    advice: 'Gardez hors de chaque site le quorum du stockage, ses serveurs et assez de copies de chaque volume.',
    slide: 'trois-classes',
  },
  'webhook': {
    title: 'Un webhook d’admission en panne refuse les nouveaux pods',
    advice: 'Répartissez les pods du webhook entre les sites, et excluez son namespace de ses règles.',
    slide: 'topologie',
  },
  'start': { title: 'Ses nouveaux pods attendent un service arrêté' },
  'cannot-create': {
    title: 'Son contrôleur ne parvient déjà pas à créer de pods',
    advice:
      'Cherchez ce qui refuse ses pods (quota, admission…) avec kubectl get events -A --field-selector reason=FailedCreate',
  },
  'host-port': {
    title: 'Ses ports de l’hôte sont pris sur les nœuds restants',
    advice: 'Gardez sur chaque site un nœud dont les ports de l’hôte sont libres.',
  },
  'volume-zone': {
    title: 'Le volume reste sur le site perdu',
    advice: 'Répliquez les données sur un autre site, par l’application ou par le stockage.',
    slide: 'trois-classes',
  },
  'fencing': {
    title: 'Kubernetes attend la preuve que l’ancien pod est arrêté',
    advice: 'Prévoyez qui, le jour venu, vérifie que les nœuds sont éteints et leur pose le taint out-of-service.',
    slide: 'trois-classes',
  },
  'stateless-set': {
    title: 'Un StatefulSet ne remplace pas seul ses pods perdus',
    advice: 'Ces pods n’ont pas de volume : s’ils se passent d’un nom fixe, confiez-les à un Deployment.',
    slide: 'trois-classes',
  },
  'spread': {
    title: 'La contrainte de répartition bloque les remplaçants',
    advice: 'Assouplissez la répartition : nodeTaintsPolicy à Honor, sans minDomains, ou ScheduleAnyway.',
    slide: 'topologie-remede',
  },
  'resources': {
    title: 'La place manque sur les nœuds restants',
    advice: 'Ajoutez de la capacité, ou réduisez les ressources demandées.',
    slide: 'actif-actif',
  },
  'affinity': {
    title: 'Une règle d’affinité entre pods bloque les remplaçants',
    advice: 'Faites de l’affinité entre pods une préférence, ou ajoutez des nœuds qui la respectent.',
    slide: 'topologie',
  },
  'no-node': {
    title: 'Aucun nœud restant ne convient',
    advice: 'Prévoyez sur chaque site des nœuds dont les labels et les taints conviennent.',
    slide: 'trois-classes',
  },
  'evictions-stopped': {
    title: 'Kubernetes suspend les évictions',
    advice: 'Donnez à chaque nœud le label de zone de son site.',
    slide: 'topologie',
  },
  'toleration': {
    title: 'Les pods tolèrent un nœud injoignable',
    advice: 'Limitez la tolérance aux nœuds injoignables avec tolerationSeconds.',
  },
  'bare-pod': {
    title: 'Aucun contrôleur ne recrée ce pod',
    advice: 'Confiez les pods sans contrôleur à un Deployment ou à un StatefulSet.',
  },
  'unready': { title: 'Des pods manquent déjà avant la panne' },
  'member-down': {
    title: 'Un membre déjà hors service manque au quorum',
    advice: 'Remettez en service les membres qui manquent déjà : avec eux, la majorité survivrait à ce site.',
  },
  'zone-partly-up': {
    title: 'Kubernetes suspend les évictions dans une zone qui garde des nœuds',
    advice:
      'Faites basculer toutes les VM du site ou aucune, ou prévoyez qui pose le taint out-of-service sur les nœuds perdus.',
    slide: 'topologie',
  },
  'primary': {
    title: 'L’opérateur de la base tombe avec son primaire',
    advice: 'Faites tourner l’opérateur de la base en deux pods, sur deux sites.',
    slide: 'trois-zero',
  },
  'no-replica': {
    title: 'Le Service des réplicas n’a plus de pod',
    advice: 'Faites lire ces applications par un Service qui inclut le primaire, ou ajoutez des réplicas.',
  },
  'plugin': {
    title: 'La bascule de la base attend un plugin de son opérateur',
    advice: 'Faites tourner les plugins de la base hors du site de son primaire.',
  },
  'kafka-quorum': {
    title: 'Les contrôleurs Kafka perdent leur majorité',
    advice: 'Répartissez les contrôleurs sur trois sites.',
    slide: 'kafka-trois-sites',
  },
  'kafka-replicas': { title: 'Il reste trop peu de copies Kafka pour écrire' },
  'elastic-quorum': {
    title: 'Elasticsearch ne peut plus élire de master',
    advice: 'Répartissez les nœuds éligibles sur trois sites.',
    slide: 'elasticsearch',
  },
  'elastic-shards': { title: 'Des shards perdent toutes leurs copies' },
  'one-site': {
    title: 'Tous les pods sont sur le même site',
    advice: 'Répartissez au moins deux pods entre les sites.',
    slide: 'topologie',
  },
  'lone-database': {
    title: 'L’application garde des données, et ne tourne que sur un nœud',
    advice:
      'Pour abréger la coupure, il faut une instance sur un autre site : avec sa propre copie des données, sauf si l’application sait partager un volume.',
    slide: 'trois-classes',
  },
  'lost-data': {
    title: 'Les données disparaissent avec le pod',
    advice:
      'Si les données du pod comptent, ajoutez un volume persistant. Sauvegardez-les d’abord : recréer le pod les efface.',
    slide: 'trois-classes',
  },
  'announcement': {
    title: 'L’adresse n’est annoncée que depuis le site perdu',
    advice:
      'Laissez des nœuds d’un autre site annoncer cette adresse : avec MetalLB, voyez les nodeSelectors de l’annonce et le label exclude-from-external-load-balancers des nœuds ; avec k3s, leurs labels enablelb et lbpool.',
  },
  'dependency': { title: 'Une application dont elle dépend est touchée' },
  'tiebreaker': { title: 'Des membres qui ne font que voter sont perdus' },
  'election': { title: 'Un autre membre prend le relais' },
  'primary-restart': { title: 'Le primaire redémarre avec sa VM' },
  'not-modelled': { title: 'Le simulateur ne peut pas conclure' },
  'none': { title: 'Aucun arrêt trouvé' },
}

export const QUORUM_CAUSES: readonly Cause[] = ['quorum', 'kafka-quorum', 'elastic-quorum']
const THIRD_PLACE = {
  advice:
    'Cherchez un troisième lieu pour une voix, peut-être une VM dans le cloud. Sinon, passez à un cluster par site.',
  plan: 'deja-etire',
}

/** Advice never takes for granted a site that the cluster lacks. */
export function causeTextOf(cause: Cause, siteCount: number): CauseText {
  const { title, advice } = CAUSES[cause]
  if (siteCount === 1 && advice) return { ...CAUSES['single-site'], title }
  return siteCount === 2 && (cause === 'api' || QUORUM_CAUSES.includes(cause))
    ? { title, ...THIRD_PLACE }
    : CAUSES[cause]
}
