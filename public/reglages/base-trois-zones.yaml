# La base sur trois zones, pour CloudNativePG 1.30 : une instance et un volume par zone.
# Sur deux sites, ne l’appliquez pas. Reprenez-en seulement la commande qui double l’opérateur,
# affinity.topologyKey, max_slot_wal_keep_size, livenessProbeTimeout et smartShutdownTimeout.
# Sans topologyKey, toutes les instances peuvent être sur le même site. Seule, cette clé n’est
# qu’une préférence : vérifiez qu’un réplica tourne bien sur l’autre. La copie reste asynchrone,
# sinon la base attendrait le site absent. Coupé de la majorité, un primaire perd alors tout ce
# qu’il confirme pendant les deux délais : gardez-le sur le site majoritaire.
#
# Il faut : l’opérateur, ainsi qu’un worker et un stockage dans chaque zone.
# Ensuite : boutique.yaml, qui règle aussi le DNS dont la base a besoin.
# À adapter : la classe de stockage, la taille et le nom c1. Installé par Helm, l’opérateur
#   s’appelle cnpg-cloudnative-pg, et non cnpg-controller-manager.
# Essayé : ce fichier et ses commandes, avec boutique.yaml, haproxy.cfg et keepalived.conf, sur
#   CloudNativePG 1.30.0, PostgreSQL 18.6 et Kubernetes 1.34.3 : A éteint, B éteint, lien coupé,
#   A coupé de tout, COMMIT annulé, retour du primaire. Des scripts tenaient lieu de kubelets.
#   Le plafond de WAL n’a été atteint que sur PostgreSQL 15, sans l’opérateur.
# Attention : en 1.31, livenessProbeTimeout ne protège plus le primaire. Nous avons fait deux
#   essais de la 1.31.0, l’un en coupant le lien, l’autre en éteignant B. Chaque fois, le primaire
#   s’est arrêté : près d’une minute sans vente, mais aucune perte. Lien coupé, C l’a remplacé.
#   En copie asynchrone, une telle bascule perdrait des achats.
# Seulement lu : ce qui concerne le plugin de sauvegarde.
#
# C ne porte plus seulement une voix : il lui faut un worker, un disque, et toutes vos données.
# Réservez ce worker à la base. Sans son label, il pourrait recevoir les trois instances.
#   kubectl label node c1 topology.kubernetes.io/zone=C
#   kubectl taint node c1 postgres=:NoSchedule
#
# L’opérateur s’installe en un seul exemplaire : s’il tombe avec son site, la bascule attend
# son remplacement, environ sept minutes. Mettez-en un sur A et un sur B :
#   kubectl -n cnpg-system patch deployment cnpg-controller-manager -p '
#     spec:
#       replicas: 2
#       template:
#         spec:
#           topologySpreadConstraints:
#             - maxSkew: 1
#               topologyKey: topology.kubernetes.io/zone
#               whenUnsatisfiable: DoNotSchedule
#               nodeTaintsPolicy: Honor
#               labelSelector: { matchLabels: { app.kubernetes.io/name: cloudnative-pg } }
#               matchLabelKeys: [pod-template-hash]'
#
# Après une bascule, le primaire ne revient pas seul. Pour le ramener de C, il faut le plugin cnpg
# de kubectl (https://cloudnative-pg.io/docs/1.30/kubectl-plugin/). Une fois A réparé, repérez
# son instance dans la colonne Node, et attendez que sa réplication soit à l’état « streaming » :
#   kubectl cnpg status base
# Donnez ensuite son nom à la place de base-1. Les achats s’arrêtent une vingtaine de secondes :
#   kubectl cnpg promote base base-1
#
# Limites :
# - Chaque écriture attend un autre site. Lien A–B coupé, c’est C : mesurez sa latence.
# - Sans aucun réplica, les écritures attendent ; s’il en manque un, la bascule aussi.
# - Un COMMIT que le client annule pendant cette attente réussit sans copie, et une bascule le
#   perd. PostgreSQL se contente d’avertir : « canceling wait for synchronous replication ».
#   À l’expiration d’un délai, fermez donc la connexion au lieu d’annuler la requête, ou traitez
#   cet avertissement comme une absence de réponse. Vérifiez ce que fait votre pilote.
# - Une bascule prend environ deux minutes, et mène probablement sur C : à égalité, l’opérateur
#   promeut base-2, que le scheduler a placé sur ce worker vide. C doit pouvoir porter le primaire.
# - Ce fichier ne met en place aucune sauvegarde.
# - Le plugin de sauvegarde Barman Cloud s’installe lui aussi en un seul exemplaire. D’après son
#   code, l’opérateur ne promeut aucun réplica tant qu’un plugin de la base est injoignable :
#   si ce pod tombe avec le primaire, la bascule attend de nouveau sept minutes, ou plus.
#   Un second pod, sur l’autre site, peut prendre le relais. Mais il reste NotReady jusque-là,
#   ce qui peut faire échouer une mise à jour par Helm. Voyez si votre version corrige ce défaut
#   (plugin-barman-cloud, ticket 620), et refaites l’essai du site éteint avec le plugin.

apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: base
spec:
  # region synchrone
  instances: 3
  postgresql:
    synchronous:
      method: any
      number: 1
      failoverQuorum: true
    # endregion synchrone
    parameters:
      # Sans plafond, le primaire garde tout son WAL pour un réplica absent : au moins 4,5 Gio
      # par jour, puisque /sante écrit. Son disque serait plein en moins de cinq jours.
      # Limite : gardez cette place libre. Passé le plafond, soit deux jours au mieux,
      # le réplica est à recréer, même s’il paraît Ready.
      max_slot_wal_keep_size: 10GB
  # Le primaire s’arrête quand il ne joint plus ni l’API ni l’un de ses réplicas. Or il garde sa
  # connexion à un seul API server, qu’un lien coupé peut rendre muet pendant près de deux minutes.
  # Avec les 30 s par défaut, un primaire sain s’arrête, et peut être remplacé. En copie
  # asynchrone, notre essai a ainsi perdu trois minutes et demie d’achats. Attendre ne perd rien :
  # sans réplica, un primaire synchrone ne confirme aucun achat, hormis un COMMIT annulé.
  # Limite : coupé de tout, il répond encore aux lectures pendant ce délai, tant que les écritures
  # en attente n’ont pas pris toutes ses connexions.
  # En 1.31, ce délai dépend de primaryLease, que nous n’avons pas essayé de régler : l’allonger
  # retarde aussi les bascules. Pour essayer votre version et vos valeurs, suivez
  # tests/compare/cut-link/README.md, dans les sources de la conférence.
  livenessProbeTimeout: 150
  # Ensuite, un primaire 1.30 garde encore ses sessions ouvertes pendant 180 s.
  # Avec 0, il les ferme dès son arrêt. C’est la valeur par défaut à partir de la 1.31.
  # Limite : un arrêt prévu n’attend plus la fin des sessions non plus.
  smartShutdownTimeout: 0
  affinity:
    topologyKey: topology.kubernetes.io/zone
    podAntiAffinityType: required
    tolerations:
      - { key: postgres, operator: Exists, effect: NoSchedule }
  storage:
    # Des volumes propres à chaque zone, en volumeBindingMode: WaitForFirstConsumer.
    storageClass: locale
    size: 20Gi
