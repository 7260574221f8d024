/** The audit's explanations for a workload's state after a site loss, each with its remedy and its slide's alias. */

export interface CauseText {
  readonly title: string
  readonly remedy?: string
  readonly slide?: string
}

const CAUSE_TEXTS = {
  'api': {
    title: 'Sans API, rien n’est remplacé',
    remedy: 'Répartissez etcd et les control planes sur trois zones, ou faites basculer leurs VM.',
    slide: 'trois-zones',
  },
  'volume-zone': {
    title: 'Le volume reste sur le site perdu',
    remedy: 'Répliquez les données sur l’autre site, par l’application ou par le stockage.',
    slide: 'trois-classes',
  },
  'fencing': {
    title: 'Kubernetes attend la preuve que l’ancien pod est arrêté',
    remedy: 'Vérifiez que les nœuds sont éteints, puis posez-leur le taint out-of-service.',
    slide: 'trois-classes',
  },
  'spread': {
    title: 'La contrainte de répartition bloque les remplaçants',
    remedy: 'Passez nodeTaintsPolicy à Honor, sans minDomains, ou choisissez ScheduleAnyway.',
    slide: 'topologie-remede',
  },
  'resources': {
    title: 'La place manque sur les nœuds restants',
    remedy: 'Ajoutez de la capacité, ou réduisez les ressources demandées.',
    slide: 'actif-actif',
  },
  'affinity': {
    title: 'Une règle d’affinité entre pods bloque les remplaçants',
    remedy: 'Faites de cette règle une préférence, ou ajoutez des nœuds qui la respectent.',
    slide: 'topologie',
  },
  'no-node': {
    title: 'Aucun nœud restant ne convient',
    remedy: 'Prévoyez sur chaque site des nœuds dont les labels et les taints conviennent.',
    slide: 'trois-classes',
  },
  'evictions-stopped': {
    title: 'Kubernetes suspend les évictions',
    remedy: 'Donnez à chaque nœud le label de zone de son site.',
    slide: 'topologie',
  },
  'toleration': {
    title: 'Les pods tolèrent un nœud injoignable',
    remedy: 'Limitez cette tolérance avec tolerationSeconds.',
    slide: 'trois-classes',
  },
  'bare-pod': {
    title: 'Aucun contrôleur ne recrée ce pod',
    remedy: 'Confiez-le à un Deployment ou à un StatefulSet.',
    slide: 'trois-classes',
  },
  'unready': {
    title: 'Des pods manquent déjà avant la panne',
    remedy: 'Remettez-les en service, puis refaites l’export.',
  },
  'primary': {
    title: 'Personne ne promeut le réplica de la base',
    remedy: 'Confiez la bascule à un opérateur, et assurez-lui une API.',
    slide: 'trois-zero',
  },
  'kafka-quorum': {
    title: 'Les contrôleurs Kafka perdent leur majorité',
    remedy: 'Répartissez les contrôleurs sur trois sites.',
    slide: 'kafka-trois-sites',
  },
  'kafka-replicas': {
    title: 'Il reste trop peu de copies Kafka pour écrire',
    remedy: 'Gardez hors de chaque site au moins autant de copies que le minimum exigé.',
    slide: 'kafka-minimum',
  },
  'elastic-quorum': {
    title: 'Elasticsearch ne peut plus élire de master',
    remedy: 'Répartissez les nœuds éligibles sur trois sites.',
    slide: 'elasticsearch',
  },
  'elastic-shards': {
    title: 'Des shards perdent toutes leurs copies',
    remedy: 'Gardez au moins un réplica, et répartissez les copies par zone.',
    slide: 'elasticsearch-deux-zones',
  },
  'one-site': {
    title: 'Tous les pods sont sur le même site',
    remedy: 'Répartissez au moins deux pods entre les sites.',
    slide: 'topologie',
  },
  'election': { title: 'Un autre membre prend le relais' },
  'not-modelled': { title: 'Le simulateur ne peut pas conclure' },
  'none': { title: 'Aucun blocage dans la simulation' },
} satisfies Record<string, CauseText>

export type Cause = keyof typeof CAUSE_TEXTS
export const CAUSES: Readonly<Record<Cause, CauseText>> = CAUSE_TEXTS
