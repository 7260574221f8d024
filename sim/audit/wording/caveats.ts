/** The words for each caveat: something that the audit cannot see or simulate, and that could change a verdict. */
import type { Caveat } from '../model/codes.ts'
import { CAUSES } from './causes.ts'

interface CaveatText {
  readonly text: string
  /** The fact that would settle it, as the table names it. */
  readonly short: string
  /** The usual setting with which the verdict would be safe. The dump does not show it. */
  readonly assumption?: string
  /** How to settle it, if there is a quicker way than a drill. */
  readonly check?: string
}

export const CAVEATS: Readonly<Record<Caveat, CaveatText>> = {
  'no-site': {
    check: 'Indiquez le site de chaque nœud.',
    short: 'site de certains nœuds inconnu',
    text: 'Le site de certains nœuds est inconnu.',
  },
  'no-pods': {
    check: 'Refaites l’export avec tous les pods et tous les nœuds.',
    short: 'pods absents de l’export',
    text: 'Ses pods ou leurs nœuds manquent dans l’export.',
  },
  'no-volume': {
    check: 'Ajoutez à l’export les volumes et leurs demandes (PV et PVC).',
    short: 'volumes absents de l’export',
    text: 'Ses PV ou ses PVC manquent dans l’export.',
  },
  'mismatch': {
    short: 'état de départ non reproduit',
    text: 'Le modèle ne reproduit pas son état avant la panne.',
  },
  'scheduler': {
    short: 'selon son propre placement',
    text: 'Un autre scheduler, ou un champ nodeName, place ses pods.',
  },
  'owner': {
    short: 'selon son opérateur',
    text: 'Le remplacement de ses pods dépend d’un opérateur non simulé.',
  },
  'unreadable': {
    short: 'réglage inconnu de l’audit',
    text: 'Un champ de ses pods a une valeur que l’audit ne connaît pas.',
  },
  'devices': {
    short: 'selon le matériel libre',
    text: 'Ses pods demandent du matériel par une ResourceClaim.',
  },
  'selector': {
    short: 'selon ses règles de placement',
    text: 'Son placement dépend de labels de namespace ou propres à un pod.',
  },
  'operator': {
    short: 'selon son opérateur',
    text: 'Un opérateur ou un contrôleur externe peut intervenir sur ses pods.',
  },
  'mixed': {
    short: 'selon le déploiement en cours',
    text: 'Ses pods diffèrent entre eux ou de leur modèle : un déploiement est-il en cours ?',
  },
  'quorum': {
    check:
      'Cherchez dans ses réglages combien de copies a chaque donnée, et s’il lui faut une majorité de ses membres.',
    short: 'selon son quorum',
    assumption: 'les données sont répliquées entre les sites, et une majorité des membres suffit',
    text: 'Son propre quorum, ou la bascule de son primaire, reste à vérifier.',
  },
  'failover': {
    check: 'Cherchez ce qui promeut un réplica quand le primaire tombe, et vérifiez que les clients le suivent.',
    short: 'primaire perdu : plus d’écritures sans bascule',
    text: 'Son primaire est sur ce site : les écritures s’arrêtent tant qu’aucun réplica n’est promu.',
  },
  'members': {
    check: 'Listez ses membres, et comptez les voix et les copies de chaque site.',
    short: 'selon ses autres membres',
    text: 'D’autres pods du même programme tombent, et aucun label ne dit s’ils sont du même cluster.',
  },
  'primaries': {
    check: 'Vérifiez que chaque primaire a un réplica sur un autre site.',
    short: 'si chaque primaire a un réplica ailleurs',
    text: 'Plusieurs de ses pods se disent primaires : chacun peut n’avoir qu’une part des données.',
  },
  'parity': {
    short: 'arrêt sauf si sa parité a été relevée',
    text: 'Il perd plus de disques que n’en couvre sa parité, déclarée ou par défaut.',
  },
  'default-parity': {
    check: 'Vérifiez que sa parité couvre les disques de chaque site.',
    short: 'si sa parité n’a pas été abaissée',
    assumption: 'sa parité n’a pas été abaissée',
    text: 'Sa parité par défaut couvre les disques perdus, mais l’export ne montre pas celle qui est réglée.',
  },
  'start': {
    check:
      'Vérifiez qu’un nouveau pod démarre sans ce site : registre d’images, secrets, webhooks et conteneurs d’initialisation.',
    short: 'si ses nouveaux pods démarrent',
    text: 'Ses nouveaux pods peuvent attendre un service qui ne revient pas.',
  },
  'start-call': {
    check:
      'Vérifiez que les adresses appelées au démarrage répondent sans ce site : conteneurs d’initialisation, sondes et postStart.',
    short: 'selon ce qu’elle appelle au démarrage',
    text: 'Au démarrage, ses pods appellent une adresse que l’export ne situe sur aucun site.',
  },
  'local-image': {
    check: 'Vérifiez que ses images sont déjà sur les nœuds des autres sites, ou publiez-les dans un registre.',
    short: 'si son image est sur les autres nœuds',
    text: 'Avec imagePullPolicy à Never, un pod ne démarre que sur un nœud qui a déjà son image.',
  },
  'missing-config': {
    check: 'Recréez les ConfigMaps et les Secrets que ses pods réclament.',
    short: 'ConfigMap ou Secret introuvable',
    text: 'Ses pods réclament une ConfigMap ou un Secret qui manque parmi ceux de son namespace : sans cet objet, aucun ne démarre.',
  },
  'local-disk': {
    check:
      'Regardez si le dossier que nomme le verdict contient des données. Si oui, vérifiez qu’elles ont une copie sur un autre site.',
    short: 'si elle se passe du disque du nœud',
    text: 'Ses pods utilisent un dossier du nœud, dont le contenu ne les suit pas.',
  },
  'ephemeral-data': {
    check: CAUSES['lost-data'].advice,
    short: 'si elle peut repartir sans ses données',
    text: 'Elle n’a aucun volume persistant : ce que son pod a écrit disparaît avec lui.',
  },
  'scratch-data': {
    check: CAUSES['lost-data'].advice,
    short: 'si elle peut repartir sans ses données',
    text: 'Son dossier de données est un emptyDir ou un volume éphémère : il disparaît avec le pod.',
  },
  'lost-endpoints': {
    check: 'Publiez l’application par un Service qui a un sélecteur, sans publishNotReadyAddresses.',
    short: 'des requêtes vont aux pods perdus',
    text: 'Avec publishNotReadyAddresses ou sans sélecteur, ses pods perdus restent derrière le Service qui la publie.',
  },
  'no-config': {
    check: 'Refaites l’export avec les configmaps, et vérifiez que celles de ses pods existent.',
    short: 'selon une ConfigMap absente de l’export',
    text: 'Ses pods lisent une ConfigMap que l’export n’a pas.',
  },
  'no-service': {
    check:
      'Refaites l’export avec les services et les endpoints. Si le doute reste, cherchez où mènent les adresses de l’application.',
    short: 'selon un Service absent de l’export',
    text: 'Une adresse nomme un Service que l’export n’a pas, et qui peut mener à des pods perdus.',
  },
  'no-namespace': {
    check:
      'Refaites l’export pour tous les namespaces. Si le doute reste, cherchez l’adresse périmée dans ses réglages.',
    short: 'selon un namespace absent de l’export',
    text: 'Elle appelle un Service d’un namespace dont l’export n’a aucun objet.',
  },
  'no-resource': {
    check: 'Ajoutez à l’export l’objet qui porte ses réglages : le verdict en nomme le type.',
    short: 'selon les réglages de son opérateur',
    text: 'L’objet qui porte ses réglages de réplication manque dans l’export.',
  },
  'node-data': {
    short: 'si les pods restants ont les mêmes fichiers',
    text: 'Les fichiers des pods perdus peuvent manquer à ceux qui restent.',
  },
  'capacity': {
    short: 'selon la place libre',
    text: 'La capacité des nœuds est inconnue.',
  },
  'contention': {
    short: 'selon la place libre',
    text: 'D’autres pods peuvent prendre la place de ses remplaçants.',
  },
  'moved-volume': {
    short: 'si son volume suit la VM',
    text: 'Son volume doit suivre la VM sur l’autre site.',
  },
  'no-controller': {
    short: 'selon le nombre de pods voulu',
    text: 'Son contrôleur manque dans l’export : le nombre de pods voulu est déduit.',
  },
  'storage': {
    check:
      'Demandez à l’équipe du stockage sur quels sites chaque classe garde ses données, puis donnez la réponse à l’audit.',
    short: 'selon le stockage',
    assumption: 'chaque donnée a trois copies, sur trois nœuds',
    text: 'Rien ne dit que son stockage survit à la perte de ce site.',
  },
  'one-replica': {
    short: 'volume à une seule copie',
    text: 'Son volume Longhorn n’a qu’une copie, peut-être sur ce site.',
  },
  'storage-return': {
    short: 'stockage interrompu',
    text: 'Son stockage s’interrompt, et son retour reste à vérifier.',
  },
  'primary-service': {
    short: 'selon ses clients',
    text: 'Sans son opérateur, le Service du primaire ne suit pas : seuls reviennent les clients qui interrogent les sentinelles.',
  },
  'leader-service': {
    short: 'sauf par le Service de son primaire',
    text: 'Rien ne peut déplacer ce label : seuls reviennent les clients qui passent par un autre Service.',
  },
  'relabel': {
    check: 'Cherchez ce qui pose le label du primaire, et vérifiez qu’il tourne aussi sur un autre site.',
    short: 'si un autre pod reçoit le label du primaire',
    text: 'L’export ne montre pas ce qui poserait ce label sur un autre pod.',
  },
  'preemption': {
    check: 'Ajoutez de la capacité, ou vérifiez que les pods les moins prioritaires peuvent être évincés.',
    short: 'selon les pods prioritaires',
    text: 'La préemption, non simulée, peut évincer des pods au profit de pods prioritaires.',
  },
  'order': {
    short: 'selon l’ordre des remplacements',
    text: 'Le résultat varie avec l’ordre des évictions et le choix des nœuds : voici le pire observé.',
  },
  'stacked-etcd': {
    check: 'Cherchez sur quelles machines tourne etcd, puis donnez la réponse à l’audit.',
    short: 'si etcd est sur les control planes',
    assumption: 'etcd tourne sur les control planes',
    text: 'L’export ne montre pas où tourne etcd.',
  },
  'arbiter': {
    check: 'Exportez aussi les pods d’etcd, ou donnez à l’audit le site de chacun de ses membres.',
    short: 'selon le rôle de l’arbitre',
    assumption: 'etcd a bien les membres comptés ici',
    text: 'L’export ne montre pas si le nœud arbitre vote dans etcd, ou s’il ne sert qu’au stockage.',
  },
  'load-balancer': {
    check: 'Cherchez sur quels sites tourne le load balancer de l’API, puis donnez la réponse à l’audit.',
    short: 'si son load balancer survit',
    assumption: 'son load balancer survit à la perte de ce site',
    text: 'L’export ne montre pas son load balancer.',
  },
  'witness': {
    check: 'Demandez à l’équipe du stockage où tourne son témoin, puis donnez la réponse à l’audit.',
    short: 'selon le témoin du stockage',
    text: 'Si le témoin du stockage tombe avec ce site, aucune VM ne redémarre, et le stockage étiré peut s’arrêter partout.',
  },
  'proxy': {
    check: 'Cherchez vers quoi pointe ce proxy, et sur quels sites tourne sa cible.',
    short: 'selon ce qui est derrière ce proxy',
    text: 'L’export ne montre pas ce qui est derrière ce proxy.',
  },
  'announcement': {
    check:
      'Vérifiez que des nœuds de chaque site peuvent annoncer l’adresse : avec MetalLB, voyez les sélecteurs des annonces et le label exclude-from-external-load-balancers des nœuds ; avec k3s, leurs labels enablelb et lbpool.',
    short: 'si un autre site annonce son adresse',
    text: 'L’export ne montre aucun nœud d’un autre site qui annonce son adresse à coup sûr.',
  },
  'local-policy': {
    check:
      'Avec externalTrafficPolicy à Local, gardez sur chaque site un pod sur un nœud qui reçoit le trafic du Service. Sinon, passez ce réglage à Cluster.',
    short: 'si un pod tourne sur un nœud qui reçoit son trafic',
    text: 'Avec externalTrafficPolicy à Local, un nœud ne sert que ses propres pods. Après la perte, ceux du Service peuvent tous être sur des nœuds que le trafic n’atteint pas.',
  },
  'memberlist': {
    check: 'Activez memberlist sur les speakers de MetalLB, pour qu’un autre nœud reprenne l’adresse.',
    short: 'sans memberlist, son adresse peut rester sur un nœud perdu',
    text: 'Sans memberlist, les speakers de MetalLB ne voient pas qu’un nœud est perdu : en couche 2, son adresse peut y rester.',
  },
  'interfaces': {
    check: 'Vérifiez que les nœuds des autres sites ont l’interface que nomme l’annonce de MetalLB.',
    short: 'selon les interfaces des nœuds',
    text: 'MetalLB n’annonce son adresse que sur certaines interfaces, et l’export ne dit pas quels nœuds les ont.',
  },
  'peers': {
    check:
      'Vérifiez que les nœuds des autres sites ont une session BGP avec l’un des routeurs que nomme l’annonce de MetalLB, et que ce routeur survit à la perte du site.',
    short: 'selon les routeurs BGP',
    text: 'MetalLB n’annonce son adresse qu’à certains routeurs, et l’export ne dit pas quels nœuds les joignent.',
  },
  'unknown-field': {
    check: 'Cherchez, dans le réglage que nomme le verdict, s’il appelle un service ou s’il restreint les nœuds.',
    short: 'selon un réglage que l’audit ne sait pas lire',
    text: 'Sur son chemin d’entrée, un champ est inconnu de l’audit, ou un Middleware est défini hors de Kubernetes.',
  },
  'absent-object': {
    check:
      'Cherchez dans le cluster l’objet que nomme le verdict. S’il existe, ajoutez-le à l’export. S’il a été supprimé, retirez ou corrigez ce qui le nomme encore.',
    short: 'selon un objet non exporté ou supprimé',
    text: 'Son chemin d’entrée nomme un objet absent de l’export : soit il n’a pas été exporté, soit il n’existe pas dans le cluster.',
  },
  'node-address': {
    check:
      'Remplacez l’adresse du nœud par une adresse qui bascule ou, pour un appel interne au cluster, par le nom d’un Service.',
    short: 'passe par un nœud perdu',
    text: 'Un de ses réglages, ou son chemin d’entrée, utilise l’adresse d’un nœud de ce site, qui ne suit aucun pod.',
  },
  'plugin': {
    check: 'Exportez aussi clusters.postgresql.cnpg.io, et vérifiez que chaque plugin de la base répond sans ce site.',
    short: 'si ses plugins répondent',
    text: 'L’opérateur ne promeut aucun réplica tant qu’un plugin de la base est injoignable, et l’export ne permet pas de l’exclure.',
  },
  'plugin-standby': {
    short: 'selon le pod de secours de son plugin',
    text: 'Un pod de son plugin n’est pas prêt : s’il est seulement en attente sur un autre site, il prend le relais.',
  },
  'api-unknown': { short: 'si l’API survit', text: 'Le calcul suppose que l’API survit.' },
  'api-down': { short: 'si elle se passe de l’API', text: 'Ses pods doivent pouvoir se passer de l’API.' },
  'search': {
    short: 'selon l’ordre des remplacements',
    text: 'La recherche est écourtée sur ce grand cluster : un autre ordre des évictions peut donner pire.',
  },
  'partial': {
    short: 'export partiel',
    text: 'Des pods absents de l’export peuvent empêcher son retour.',
  },
  'unready': {
    short: 'si ses nouveaux pods démarrent',
    text: 'Il lui manque déjà des pods : ses remplaçants peuvent échouer aussi.',
  },
  'dns': { short: 'si elle se passe du DNS', text: 'Le DNS du cluster est interrompu.' },
  'ingress': {
    check: 'Cherchez ce que publie cet ingress. S’il a des Ingress ou des routes, ajoutez-les à l’export.',
    short: 'si l’ingress perdu ne la publie pas',
    text: 'Un ingress perd ses pods ou risque de perdre son adresse, et l’export ne montre pas tout ce qu’il publie.',
  },
  'webhook': {
    short: 'selon un webhook',
    text: 'Un webhook d’admission est en panne : il peut refuser les remplaçants, ou les laisser démarrer sans le conteneur qu’il injecte.',
  },
  'rejoin': {
    short: 'si ses membres se retrouvent',
    text: 'Les membres recréés doivent retrouver leur identité et leurs données.',
  },
  'replication-setting': {
    check: 'Vérifiez que les membres restants suffisent au réglage de réplication que nomme le verdict.',
    short: 'selon un réglage de réplication',
    text: 'Sa réplication peut exiger plus de membres qu’il n’en reste.',
  },
  'min-isr': {
    check: 'Vérifiez que chaque topic garde, hors de chaque site, le minimum de copies exigé pour écrire.',
    short: 'selon le minimum de copies exigé',
    assumption: 'chaque topic a trois copies, dont deux suffisent pour écrire',
    text: 'Les écritures dépendent de min.insync.replicas et de l’emplacement des partitions.',
  },
  'queues': {
    check: 'Vérifiez que les files sont des files quorum, avec un membre sur chaque nœud.',
    short: 'selon le type des files',
    assumption: 'les files sont des files quorum',
    text: 'Seules tiennent les files quorum dont la majorité des membres est hors de ce site.',
  },
  'synchronous': {
    check: 'Regardez si les écritures attendent un réplica, et sur quel site il se trouve.',
    short: 'si sa réplication est asynchrone',
    text: 'Si les écritures attendent un réplica synchrone ou la majorité des copies, elles se bloquent.',
  },
  'awareness': {
    check: 'Vérifiez que chaque index a un réplica, et que les copies sont réparties par site.',
    short: 'si ses copies sont réparties par site',
    assumption: 'chaque index a un réplica',
    text: 'Sans répartition par zone, toutes les copies d’un shard peuvent être sur ce site.',
  },
  'replication': {
    check: 'Vérifiez que chaque donnée a assez de copies hors de chaque site.',
    short: 'selon son facteur de réplication',
    assumption: 'chaque donnée a trois copies, dont deux suffisent',
    text: 'Il faut que chaque donnée garde assez de copies hors de ce site.',
  },
  'outside-voter': {
    check: 'Listez ses membres, et cherchez un arbitre sur un troisième site.',
    short: 'arrêt sauf arbitre extérieur',
    text: 'Seul un votant absent de l’export (arbitre, membre externe) lui garderait la majorité.',
  },
  'longhorn-policy': {
    short: 'selon un réglage de Longhorn',
    text: 'Le réglage node-down-pod-deletion-policy de Longhorn, absent de l’export, peut lui éviter cette attente.',
  },
  'dependency-data': {
    short: 'si elle se passe des données perdues',
    text: 'Un service dont elle dépend repart sans ses données.',
  },
  'dependency': {
    short: 'selon ce dont elle dépend',
    text: 'L’export ne dit pas si elle peut s’en passer.',
  },
}
