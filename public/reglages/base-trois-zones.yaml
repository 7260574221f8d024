# PostgreSQL sur trois zones : une instance par zone, et chaque écriture sur deux sites.
#
# Il faut : CloudNativePG 1.31 et son plugin cnpg pour kubectl,
#   le label topology.kubernetes.io/zone sur chaque nœud,
#   un worker et un stockage par zone. C porte toutes vos données, et parfois le primaire.
#
# Ce que vous risquez :
# - Perdre A arrête les ventes deux minutes environ. Perdre B ou le lien A–B peut les arrêter
#   une minute : un primaire qui se croit coupé de tout s’arrête. Aucun achat confirmé n’est perdu.
# - Un COMMIT annulé pendant qu’il attend sa copie réussit, et une bascule le perd. Fermez plutôt
#   la connexion, ou traitez « canceling wait for synchronous replication » comme une absence
#   de réponse. Vérifiez ce que fait votre pilote.
#
# Limites :
# - Chaque écriture attend un autre site. Lien A–B coupé, c’est C : mesurez sa latence.
# - Sans réplica, les écritures attendent. S’il en manque un, la bascule attend.
# - Tant qu’un pod de la base est Pending, l’opérateur ne recrée pas celui du primaire.
#   Si ce dernier manque, et seulement si le nœud où il tournait est Ready, supprimez le pod Pending
#   du réplica, sans toucher à son volume. Un pod Pending n’affiche aucun rôle : le primaire est celui
#   que nomme la commande de l’étape 5c, à la ligne « Primary instance ».
# - Ce fichier ne règle aucune sauvegarde. Le plugin de sauvegarde Barman Cloud n’a qu’un pod :
#   s’il tombe avec le primaire, la bascule attend sept minutes ou plus.
# - Un réplica qui a manqué plus de 10 Go de WAL est à remplacer, même s’il paraît Ready.
#   Cela efface son volume. Appliquez cette procédure à ce réplica seul, jamais au primaire :
#   https://cloudnative-pg.io/docs/1.31/failure_modes/#rebuilding-a-diverged-replica
#
# Essayé sur trois zones, sans vrais kubelets, outil GitOps ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
#
# Suivez les étapes 1 à 6, puis passez à boutique.yaml. Dans les commandes sur la base, remplacez
# « base » par le nom de votre objet Cluster, et ajoutez -n suivi de son namespace.

# ÉTAPE 1. Réserver le worker de C à la base
#
# Remplacez c1 par son nom. Sans label, il pourrait recevoir les trois instances.
#
#   kubectl label node c1 topology.kubernetes.io/zone=C
#   kubectl taint node c1 postgres=:NoSchedule

# ÉTAPE 2. Mettre un pod de l’opérateur sur A, et un sur B
#
# Avec un seul pod, la bascule peut attendre sept minutes.
# - Si l’opérateur vient de Helm, mettez dans ses valeurs replicaCount: 2 et le bloc
#   topologySpreadConstraints ci-dessous.
# - S’il est géré par Argo CD ou Flux, faites le changement dans Git, sinon ils l’annulent.
# - Sinon, lancez cette commande, et relancez-la après chaque mise à jour de l’opérateur.
#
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
# Vérifiez ensuite que chacun de ces deux sites a un pod de l’opérateur :
#
#   kubectl get pods -n cnpg-system -o wide

# ÉTAPE 3. Pour une base neuve seulement : la créer
#
# Si votre base existe déjà, N’APPLIQUEZ PAS ce fichier : passez à l’étape 4.
# - Adaptez storageClass et size.
# - Appliquez ce fichier, avec kubectl apply -f.
# - Passez à l’étape 5.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: base
spec:
  # Un réplica confirme chaque écriture. failoverQuorum ne promeut qu’un réplica qui les a toutes.
  # region synchrone
  instances: 3
  postgresql:
    synchronous:
      method: any
      number: 1
      failoverQuorum: true
    # endregion synchrone
    parameters:
      # Plafonne le WAL gardé pour un réplica absent : laissez-lui cette place sur le disque.
      # Au-delà (deux jours au mieux), ce réplica est à remplacer, même s’il paraît Ready.
      max_slot_wal_keep_size: 10GB
  # Un primaire qui s’arrête ferme aussitôt ses sessions, même pour un arrêt prévu.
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

# ÉTAPE 4. Pour une base existante seulement : l’amener à l’état ci-dessous
#
# - Sauvegardez d’abord la base.
# - Choisissez une heure creuse : le primaire peut redémarrer plusieurs fois, ce qui arrête les ventes.
# - Ne touchez pas à storage, ni à instances avant le groupe c : le réduire efface un réplica.
#
# Faites chaque changement là où la base est définie : manifeste, valeurs Helm ou Git.
# Les champs sont sous « spec », ou sous « cluster » dans les valeurs du chart officiel.
# Un point marque un niveau de YAML, et « (absent) » un champ à retirer.
# Avec Helm, n’utilisez pas --reuse-values, qui garderait les champs retirés.
#
# Traitez les groupes dans l’ordre, chacun en une seule modification. Après chacun, attendez que
# la commande de l’étape 6 montre ses valeurs, et « Cluster in healthy state ».
#
# Avant le groupe a, laissez l’opérateur redémarrer le primaire sans votre accord :
# en « supervised », la suite vous attendrait. Il le fera aussi aux prochaines mises à jour.
#      primaryUpdateStrategy: unsupervised
#
# a. Le primaire s’arrête sans attendre ses sessions, et rien ne retarde une bascule.
#      smartShutdownTimeout: 0
#      failoverDelay: 0
#      primaryLease: (absent)
#
#    Avec le chart officiel (cluster), faites les deux : mettez ces champs dans ses valeurs, sous
#    « cluster », puis lancez la commande ci-dessous, ou ajoutez un patch Kustomize dans Git.
#    - Jusqu’à la version 0.9.0, le chart ignore ces champs sans le dire : seul le patch les pose.
#    - Sa branche main, en décembre 2026, lit smartShutdownTimeout et failoverDelay,
#      mais pas primaryLease. Sans votre valeur, elle écrit smartShutdownTimeout: 180.
#    helm upgrade, Argo CD ou Flux peuvent défaire le patch : refaites l’étape 6 après chaque mise à jour.
#
#   kubectl patch cluster.postgresql.cnpg.io base --type merge -p '
#     spec:
#       smartShutdownTimeout: 0
#       failoverDelay: 0
#       primaryLease: null'
#
# b. Les instances peuvent aller sur C, et préfèrent des zones différentes.
#    Si vous avez d’autres tolerations, gardez-les.
#    Prévoyez aussi 10 Go libres par volume, pour le WAL gardé quand un réplica est absent.
#      affinity.tolerations: [{ key: postgres, operator: Exists, effect: NoSchedule }]
#      affinity.topologyKey: topology.kubernetes.io/zone
#      affinity.podAntiAffinityType: preferred
#      postgresql.parameters.max_slot_wal_keep_size: 10GB
#
# c. La base a trois instances. Si vous en avez plus, ceci EFFACE des réplicas et leurs volumes :
#    ceux qui ont les plus grands numéros, quel que soit leur site. S’il ne devait rester aucune copie
#    hors du site du primaire, promouvez D’ABORD un réplica « streaming » d’un autre site, avec les
#    commandes de l’étape 5, et attendez « Cluster in healthy state » : le primaire n’est jamais effacé.
#      instances: 3
#
# d. Un réplica confirme chaque écriture.
#      minSyncReplicas: (absent)
#      maxSyncReplicas: (absent)
#      postgresql.synchronous.method: any
#      postgresql.synchronous.number: 1
#      postgresql.synchronous.dataDurability: required
#      postgresql.synchronous.failoverQuorum: true
#
# e. Chaque zone a exactement une instance. Cette commande donne le nœud de chacune :
#
#   kubectl cnpg status base
#
#    Si une zone en a plusieurs, détruisez un de ses réplicas, ce qui EFFACE son volume.
#    Appliquez cette procédure à un seul réplica à la fois, jamais au primaire :
#    https://cloudnative-pg.io/docs/1.31/failure_modes/#rebuilding-a-diverged-replica
#    Vérifiez qu’il revient dans une zone vide : il lui faut un worker qui l’accepte, et un volume.
#
# f. Alors seulement, cette répartition devient obligatoire. Plus tôt, un pod resterait Pending.
#      affinity.podAntiAffinityType: required

# ÉTAPE 5. Ramener le primaire sur A
#
# Faites-le maintenant, puis après chaque bascule : le primaire est alors souvent sur C, et y reste.
#
# a. Si un lien est coupé, réparez-le d’abord.
# b. Après un cordon ou un drain, faites ensuite l’uncordon. Sinon, l’opérateur défait la promotion.
# c. Regardez sur quel nœud est le primaire. S’il est sur A, passez à l’étape 6.
#
#   kubectl cnpg status base
#
# d. Attendez que cette commande dise « streaming » pour l’instance de A.
# e. Promouvez-la, en remplaçant base-1 par son nom. Les ventes s’arrêtent une dizaine de secondes.
#
#   kubectl cnpg promote base base-1

# ÉTAPE 6. Vérifier les réglages
#
# Cette commande ne modifie rien. Elle lit la base en service, et révèle donc un champ qu’un chart
# ou un outil GitOps a ignoré. Relancez-la après chaque mise à jour.
# Elle ne dit pas où est le primaire : c’est le rôle de l’étape 5.
#
#   kubectl get cluster.postgresql.cnpg.io base -o jsonpath='
#     primaryUpdateStrategy={.spec.primaryUpdateStrategy}
#     smartShutdownTimeout={.spec.smartShutdownTimeout}
#     failoverDelay={.spec.failoverDelay}
#     primaryLease={.spec.primaryLease}
#     tolerations={.spec.affinity.tolerations[?(@.key=="postgres")]}
#     topologyKey={.spec.affinity.topologyKey}
#     podAntiAffinityType={.spec.affinity.podAntiAffinityType}
#     max_slot_wal_keep_size={.spec.postgresql.parameters.max_slot_wal_keep_size}
#     instances={.spec.instances}
#     minSyncReplicas={.spec.minSyncReplicas}
#     maxSyncReplicas={.spec.maxSyncReplicas}
#     method={.spec.postgresql.synchronous.method}
#     number={.spec.postgresql.synchronous.number}
#     dataDurability={.spec.postgresql.synchronous.dataDurability}
#     failoverQuorum={.spec.postgresql.synchronous.failoverQuorum}
#     phase={.status.phase}{"\n"}'
#
# Si un champ diffère de ce qui suit, reprenez son groupe à l’étape 4.
# Rien ne suit le signe = quand un champ est absent, sauf minSyncReplicas et maxSyncReplicas,
# qui valent alors 0. Vous devez lire :
#
#     primaryUpdateStrategy=unsupervised
#     smartShutdownTimeout=0
#     failoverDelay=0
#     primaryLease=
#     tolerations={"effect":"NoSchedule","key":"postgres","operator":"Exists"}
#     topologyKey=topology.kubernetes.io/zone
#     podAntiAffinityType=required
#     max_slot_wal_keep_size=10GB
#     instances=3
#     minSyncReplicas=0
#     maxSyncReplicas=0
#     method=any
#     number=1
#     dataDurability=required
#     failoverQuorum=true
#     phase=Cluster in healthy state
