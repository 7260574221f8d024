/**
 * The texts that a slide drew in a release since 1.6.2, with what took their place: a text, several, or none.
 * A text has none if its successor also stands for something else, or if it was split in two.
 * `tests/editorial/text/released-labels.test.ts` prints the missing rows.
 *
 * A section is a slide's alias, a world, or `ANY_SLIDE`, and is searched in that order. A row is a world's only if
 * it is true of all its scenarios. `{n}` is a number or a duration; a successor takes them in the same order.
 */

export const ANY_SLIDE = 'any slide'

type Successors = string | readonly string[]

export const FORMER_TEXTS: Readonly<Record<string, Readonly<Record<string, Successors>>>> = {
  [ANY_SLIDE]: {
    'Trois control planes, tous sur A, et un opérateur sur B.':
      'Trois control planes sur A. Sur B, l’opérateur qui bascule la base.',
    'Les trois tombent. Sans licence de bascule, rien ne repart sur B.':
      'Les trois tombent. Sans licence de bascule des VM, rien ne repart sur B.',
    'm2 l’a aussi : à deux sur trois, elle est commitée, sans attendre B.':
      'm2 l’a aussi : commitée à deux sur trois, sans B. Le « OK » est en route.',
    'Ajouter m4 d’abord ? Refusé : à quatre, il faudrait trois voix.':
      'Ajouter m4 ? Refusé : il compterait dans le quorum avant de démarrer.',
    'On restaure la sauvegarde sur m4 : tout ce qui l’a suivie est perdu.':
      'Sur m4, la v2 est perdue. Les options obligent Kubernetes à tout relire.',
    'Trois voix, une VIP. Le Service répartit les clients entre A et B.':
      'Les clients entrent par la VIP. Le Service les répartit entre A et B.',
    'Rien n’est éteint, et un client sur deux n’a pas de réponse.':
      'Seul le lien A–B est coupé, et un client sur deux n’a pas de réponse.',
    'Les photos renaissent sur B. Les commandes attendent.':
      'Les photos renaissent sur B. Les commandes attendent une preuve.',
    'B s’éteint. Après 50 s, tout va aux deux pods de A, qui sont débordés.':
      'B s’éteint. Bientôt, tout va aux deux pods de A, qui sont débordés.',
    'Ses pods évincés, B compte pour 0 : les remplaçants restent Pending.':
      'B est vide, mais sa zone compte encore : les remplaçants restent Pending.',
    'La zone morte ne compte plus : les remplaçants démarrent sur A.':
      'Avec cette ligne, la zone morte ne compte plus : tout démarre sur A.',
    'acks=all attend les copies à jour, l’ISR : ici, les quatre.':
      'Ici, deux contrôleurs sur B. acks=all attend les copies à jour : l’ISR.',
    'On force l’élection sur B : ces trois commandes sont perdues.':
      'B repart sans ces trois commandes. L’autre choix était de les refuser.',
    'Un contrôleur et une copie par site. Il faut deux copies pour confirmer.':
      'Un contrôleur et une copie par site. Il doit rester deux copies dans l’ISR.',
    'b3 sort de l’ISR, et b1 continue avec b2.': 'La copie de C sort de l’ISR : A continue avec B.',
    'En bas, le primaire et sa copie. En haut, un seul des deux nœuds vote.':
      'À deux, Elasticsearch n’en fait voter qu’un. La copie va dans l’autre zone.',
    'On le relance. Avec un témoin sur C, il y a trois votants.':
      'On le relance, et on ajoute un témoin sur C : à trois, tous votent.',
    'A tombe. Avec la voix de C, es-b devient master.':
      'A tombe. Avec la voix de C, es-b devient master : on écrit sur B.',
    'Si le VPN de B passe par A, il tombe avec A : B reste seul, sans quorum.':
      'Si le VPN de B dépend de A, il tombe avec lui : B reste seul, sans quorum.',
    'On avance les révisions, on relance sans l’option, et kubectl répond.':
      'On avance les révisions, on relance sans forcer, et kubectl répond.',
  },
  'world etcd': {
    'à 4, il en faudrait 3': 'il en faudrait 3',
  },
  'world platform': {
    'primaire': 'base primaire',
    '{n} workers': 'worker',
    'API de C': 'API',
    'vSphere HA les relance': 'vSphere HA relance les VM',
    'DNS en cache : TTL de {n}': 'cache DNS : TTL de {n}',
    'vraiment mort ?': 'l’ancien pod est-il mort ?',
    'attend la preuve que le pod est mort': 'l’ancien pod est-il mort ?',
    'pod recréé sans intervention': 'recréé tout seul',
  },
  'world kafka': {
    'b{n}': 'copie {n}',
    'ISR : {n} à jour sur {n}': 'ISR : {n} copies',
    'ISR : {n} sur {n}': 'ISR : {n} copies',
    'ISR : {n} copies attendues': 'ISR : {n} copies',
    'dans l’ISR, {n} de retard': '{n} de retard',
    'hors ISR : {n} de retard': '{n} de retard',
    'saturé': 'lien saturé',
    'muet {n}': 'muet depuis {n}',
    'élection « unclean », hors de l’ISR': 'élection forcée (« unclean »)',
    'sur {n} confirmées': 'perdues, sur {n} confirmées',
    '0 perdue': 'confirmées, 0 perdue',
    'à jour (ISR)': [],
    'ISR : {n} en retard': [],
    '{n} voix': [],
    'personne à élire': [],
    'pas de leader': [],
    '{n} commandes confirmées': [],
    '{n} en attente': [],
    '{n} en attente, {n} perdue': [],
    '{n} perdues': [],
    '{n} sur A seul': [],
    '{n} sur B seul': [],
  },
  'world elasticsearch': {
    'seul votant': 'master, seul votant',
    'es-a master : {n} voix sur {n}': 'es-a : {n} voix sur {n}',
    'es-b master : {n} voix sur {n}': 'es-b : {n} voix sur {n}',
    '{n} primaire injoignable': '{n} copie à promouvoir',
    'chacun : {n} voix, il en faut {n}': '{n} voix chacun',
    'nouveau tirage': ['es-b recommence', 'es-c recommence'],
    'écrit avant la panne': [],
    'lu avant la panne': [],
  },
  'actif-actif': {
    '+50 %': ['un projet de plus', 'un projet'],
  },
  'snapshot-vm': {
    'Fail-stop : il faut revenir avec son disque': 'Fail-stop : avec un vieux disque, m3 plante',
  },
  'membres': {
    'etcdctl member remove b55822864e4c5298 …': 'etcdctl member remove <ID de m3> …',
    'Member b55822864e4c5298 removed from': [],
    'cluster 27998d9b75804ba9': [],
    'Member 1cb8752aba5af9cc added to cluster': [],
    '27998d9b75804ba9': [],
  },
  'a-vous': {
    '{n}': ['lien coupé depuis {n}', 'coupé depuis {n}'],
    'base': 'ancien primaire',
    // The databases now appear only as they fail over.
    'base primaire': [],
    'primaire': [],
    'réplica': [],
  },
  'conditions': {
    'réplica': [],
    'API': [],
    'Ready': [],
    '6 min': [],
    'ne relaie rien': [],
  },
  'deux-solutions': {
    'API : quelques minutes': 'API arrêtée quelques minutes',
    'Un control plane': 'Un control plane sur C',
    'API : environ 20 s': 'API perturbée environ 20 s',
    'Base : une copie par site': 'Base : sur A, B et C',
  },
  'trois-classes': {
    'photos : volume partagé': 'volume partagé',
    'commandes : StatefulSet': 'StatefulSet',
    'panne vue : attend {n}': 'attend {n}',
    'attend quelqu’un': 'l’ancien pod est-il mort ?',
    'n1 hors service': 'nœud n1 hors service',
    'hors service': 'nœud n1 hors service',
    'volume répliqué': [],
    'L’API répond': [],
    'n1': [],
    'n5': [],
    'n6': [],
  },
  'topologie': {
    'à l’arrêt': ['1 pod à l’arrêt', '2 pods à l’arrêt'],
    '{n} % de charge': '2 pods à {n} %',
    'refusé': ['refusé sur A', 'refusés sur A'],
    'ignoré': 'ne compte plus',
    'par la contrainte': [],
    'la zone compte encore': [],
  },
  'kraft': {
    'Avant : un second cluster, ZooKeeper, tient le quorum pour Kafka.':
      'Les brokers stockent les copies. Avant, le vote se faisait dans ZooKeeper.',
    'Les brokers gardent les commandes. Avant, ZooKeeper nommait leur leader.':
      'Les brokers stockent les copies. Avant, le vote se faisait dans ZooKeeper.',
    'brokers, et le leader': 'leader des copies',
  },
  'kafka': {
    'copie': 'réplication',
    'leader : b3': [],
    'dont 3 perdues': 'perdues, sur 5 confirmées',
  },
  'kafka-trois-sites': {
    'copie': [],
    'leader : b2': [],
    'le site B est perdu': 'La boutique était sur B',
  },
  'elasticsearch': {
    a1: 'a1 : données',
    b1: 'b1 : données',
  },
  'coupe-de-tout': {
    '{n}': 'coupé depuis {n}',
    'worker': [],
    'cp1': [],
    'cp2': [],
    'cp3': [],
  },
  'troisieme-site-cloud': {
    'côté B : 1 voix sur 3': '1 voix, il en faut 2',
  },
  'edge-deux-noeuds': {
    '12 achats perdus': '12 perdus en tout',
  },
  'force-new-cluster': {
    'on peut écrire': 'quorum retrouvé',
    'sauvegarde': [],
  },
  'vip-ou-dns': {
    DNS: ['IP de A', 'IP de B'],
    cp2: [],
  },
  'un-par-un': {
    'sauvegarde': [],
    'Member 6dbbc26212160bbb added as learner': [],
    'to cluster 786932018d832c4': [],
    'Member faedc8ef4eefb2df added as learner': [],
  },
  'elasticsearch-election': {
    'Site A · éteint': [],
    'pas de master': [],
  },
  'kafka-troisieme-controleur': {
    'copie': 'réplication',
    'leader : b3': [],
    'il faut 3 copies': 'ISR : 2, il en faut 3',
    'ISR : b4': [],
    'kafka-configs.sh --alter … \\': 'kafka-configs.sh --alter',
    '--add-config min.insync.replicas=2': '… min.insync.replicas=2',
  },
  'soixante-leaders': {
    'De la mort du leader à l’élection du suivant : points mesurés, barres simulées.':
      'De la mort du leader d’etcd à l’élection du suivant : points mesurés, barres simulées.',
    'campagne': 'élection refaite',
  },
}
