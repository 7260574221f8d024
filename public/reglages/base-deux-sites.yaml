# PostgreSQL sur deux sites, sans bascule des VM. Les ventes survivent à la perte de B ou du lien.
#
# Il faut : CloudNativePG 1.31 et son plugin cnpg pour kubectl,
#   le label topology.kubernetes.io/zone sur chaque nœud,
#   un worker et un stockage par site.
#
# Une règle : le primaire vit du côté qui a la majorité d’etcd. C’est A, ou B si vous y avez
# reconstruit etcd avec reprise.sh.
#
# Ce que vous risquez :
# - La copie est asynchrone : promouvoir un réplica après une panne perd tout ce qu’il n’a pas reçu.
#   S’il était arrêté, ce sont tous les achats confirmés depuis son arrêt, sans limite de durée.
# - Si le primaire est du mauvais côté, un lien coupé suffit à faire promouvoir le réplica,
#   et à perdre au moins une minute d’achats confirmés.
# - Un drain sur A envoie le primaire sur B, et peut laisser son réplica arrêté. Si le lien est alors
#   coupé, B continue de vendre, sans copie : lisez l’étape 4 avant tout uncordon.
# - Si A est perdu, la base attend que vous ayez reconstruit etcd.
#
# Limites :
# - Tant qu’un pod de la base est Pending, l’opérateur ne recrée pas celui du primaire.
#   Si ce dernier manque, lisez l’étape 4b avant de supprimer un pod.
# - Ce fichier ne règle aucune sauvegarde. Le plugin de sauvegarde Barman Cloud n’a qu’un pod :
#   s’il tombe avec le primaire, la bascule attend sept minutes ou plus.
# - Un réplica qui a manqué plus de 10 Go de WAL est à remplacer, même s’il paraît Ready.
#   Cela efface son volume. Appliquez cette procédure à ce réplica seul, jamais au primaire :
#   https://cloudnative-pg.io/docs/1.31/failure_modes/#rebuilding-a-diverged-replica
#
# Essayé sur deux sites, sans vrais kubelets, outil GitOps ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
#
# Suivez les étapes 1 à 5, puis passez à boutique.yaml. Dans les commandes sur la base, remplacez
# « base » par le nom de votre objet Cluster, et ajoutez -n suivi de son namespace.

# ÉTAPE 1. Mettre un pod de l’opérateur sur A, et un sur B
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

# ÉTAPE 2. Pour une base neuve seulement : la créer
#
# Si votre base existe déjà, N’APPLIQUEZ PAS ce fichier : passez à l’étape 3.
# - Adaptez storageClass et size.
# - Appliquez ce fichier, avec kubectl apply -f.
# - Passez à l’étape 4.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: base
spec:
  instances: 2
  # Perdre l’autre site peut priver d’API un primaire sain pendant 45 s. À 10 s, il s’arrêterait.
  primaryLease: { renewDeadlineSeconds: 60, leaseDurationSeconds: 65 }
  postgresql:
    parameters:
      # Plafonne le WAL gardé pour un réplica absent : laissez-lui cette place sur le disque.
      # Au-delà (deux jours au mieux), ce réplica est à remplacer, même s’il paraît Ready.
      max_slot_wal_keep_size: 10GB
  # Un primaire qui s’arrête ferme aussitôt ses sessions, même pour un arrêt prévu.
  smartShutdownTimeout: 0
  # Sinon, les deux instances peuvent être sur le même site.
  affinity:
    topologyKey: topology.kubernetes.io/zone
    podAntiAffinityType: required
  storage:
    # Des volumes propres à chaque zone, en volumeBindingMode: WaitForFirstConsumer.
    storageClass: locale
    size: 20Gi

# ÉTAPE 3. Pour une base existante seulement : l’amener à l’état ci-dessous
#
# - Sauvegardez d’abord la base.
# - Choisissez une heure creuse : le primaire peut redémarrer plusieurs fois, ce qui arrête les ventes.
# - Ne recopiez ni storage ni instances : réduire instances efface un réplica et son volume.
#
# Faites chaque changement là où la base est définie : manifeste, valeurs Helm ou Git.
# Les champs sont sous « spec », ou sous « cluster » dans les valeurs du chart officiel.
# Un point marque un niveau de YAML, et « (absent) » un champ à retirer.
# Avec Helm, n’utilisez pas --reuse-values, qui garderait les champs retirés.
#
# Traitez les groupes dans l’ordre, chacun en une seule modification. Après chacun, attendez que
# la commande de l’étape 5 montre ses valeurs, et « Cluster in healthy state ».
#
# a. Le primaire est du bon côté, celui de la majorité d’etcd, avant que la copie devienne asynchrone.
#    Regardez sur quel nœud est chaque instance :
#
#   kubectl cnpg status base
#
#    Si le primaire est du bon côté, passez au groupe b.
#    Faites de même si ce côté n’a aucune instance : le groupe e en ajoutera une.
#    Sinon, promouvez un réplica « streaming » de ce côté, en remplaçant INSTANCE par son nom :
#
#   kubectl cnpg promote base INSTANCE
#
# b. La copie est asynchrone, et une mise à jour ne promeut pas un réplica. Sans cela, les écritures
#    attendraient le site perdu, ou le primaire changerait de site.
#    L’opérateur redémarre le primaire sans votre accord : en « supervised », la suite vous attendrait.
#    Il le fera aussi aux prochaines mises à jour.
#    Prévoyez aussi 10 Go libres par volume, pour le WAL gardé quand un réplica est absent.
#      postgresql.synchronous: (absent)
#      minSyncReplicas: (absent)
#      maxSyncReplicas: (absent)
#      primaryUpdateMethod: restart
#      primaryUpdateStrategy: unsupervised
#      postgresql.parameters.max_slot_wal_keep_size: 10GB
#
# c. Le primaire survit à la perte de l’autre site.
#    Posez ces champs ensemble : avec primaryLease seul, son redémarrage peut durer 3 minutes.
#      smartShutdownTimeout: 0
#      primaryLease.renewDeadlineSeconds: 60
#      primaryLease.leaseDurationSeconds: 65
#
#    Avec le chart officiel (cluster), faites les deux : mettez ces champs dans ses valeurs, sous
#    « cluster », puis lancez la commande ci-dessous, ou ajoutez un patch Kustomize dans Git.
#    - Jusqu’à la version 0.9.0, le chart ignore ces champs sans le dire : seul le patch les pose.
#    - Sa branche main, en décembre 2026, lit smartShutdownTimeout, mais pas primaryLease.
#      Sans votre valeur, elle écrit smartShutdownTimeout: 180.
#    helm upgrade, Argo CD ou Flux peuvent défaire le patch : refaites l’étape 5 après chaque mise à jour.
#
#   kubectl patch cluster.postgresql.cnpg.io base --type merge -p '
#     spec:
#       smartShutdownTimeout: 0
#       primaryLease: { renewDeadlineSeconds: 60, leaseDurationSeconds: 65 }'
#
# d. Les instances se répartissent entre les sites.
#    Si un site en a plusieurs et qu’affinity.podAntiAffinityType vaut required, mettez-le
#    à preferred dans la même modification. Sinon, un pod restera Pending.
#      affinity.topologyKey: topology.kubernetes.io/zone
#
# e. Chaque site a au moins une instance. Cette commande donne le nœud de chacune :
#
#   kubectl cnpg status base
#
#    Si un site n’en a aucune, augmentez instances de 1, puis vérifiez que la nouvelle y est.
#    Il lui faut, sur ce site, un worker qui l’accepte et de la place pour son volume.

# ÉTAPE 4. Mettre le primaire du côté qui a la majorité d’etcd
#
# Faites-le maintenant, puis après chaque bascule, redémarrage, cordon, drain ou reprise.
#
# NE RELANCEZ UN RÉPLICA ARRÊTÉ (uncordon, nœud rallumé, taint retiré) QUE SI le lien fonctionne,
# et que le primaire est Ready et pas Terminating, quoi qu’il lui soit arrivé. Sinon, ce réplica
# peut être promu, et vous perdez tous les achats depuis son arrêt.
#
# a. Si le lien entre A et B est coupé, réparez-le d’abord : PAS D’UNCORDON PENDANT LA COUPURE.
# b. Attendez que cette commande montre un pod « primary » avec Ready=True, et rien après Terminating=.
#    Après une panne, un nœud perdu paraît encore Ready : laissez d’abord passer une minute,
#    comptée depuis le début de la panne, et non depuis la réparation.
#
#   kubectl get pods -l cnpg.io/cluster=base,cnpg.io/podRole=instance -o jsonpath='{range .items[*]}
#     {.metadata.name} {.status.phase} {.metadata.labels.cnpg\.io/instanceRole}
#       Ready={.status.conditions[?(@.type=="Ready")].status}
#       Terminating={.metadata.deletionTimestamp}{end}{"\n"}'
#
#    Un pod Pending n’affiche aucun rôle. La commande du point d nomme le primaire, à la ligne
#    « Primary instance » : un pod qui porte un autre nom est celui d’un réplica.
#
#    Après une longue coupure, le pod du primaire disparaît, ce qui arrête les ventes. S’il manque,
#    et SEULEMENT SI le nœud où il tournait est Ready, supprimez le pod Pending du réplica,
#    sans toucher à son volume, puis attendez de nouveau. Si ce nœud n’est pas Ready,
#    ne supprimez rien : le pod du réplica pourrait ne pas être recréé.
#
#    Si le primaire ne peut plus jamais revenir, la base peut rester sans primaire, même après
#    l’uncordon. Et toute promotion perd les achats confirmés depuis l’arrêt du réplica.
#    Ce fichier ne traite pas ce cas. Voyez la documentation de CloudNativePG :
#    https://cloudnative-pg.io/docs/1.31/failure_modes/#manual-intervention
#
# c. Après un cordon ou un drain, faites alors l’uncordon. Sinon, l’opérateur défait la promotion.
# d. Regardez sur quel nœud est le primaire. S’il est du bon côté, passez à l’étape 5.
#
#   kubectl cnpg status base
#
# e. Attendez que cette commande dise « streaming » pour un réplica du bon côté.
# f. Promouvez-le, en remplaçant INSTANCE par son nom. Les ventes s’arrêtent une dizaine de secondes.
#
#   kubectl cnpg promote base INSTANCE

# ÉTAPE 5. Vérifier les réglages
#
# Cette commande ne modifie rien. Elle lit la base en service, et révèle donc un champ qu’un chart
# ou un outil GitOps a ignoré. Relancez-la après chaque mise à jour.
# Elle ne dit pas où est le primaire : c’est le rôle de l’étape 4.
#
#   kubectl get cluster.postgresql.cnpg.io base -o jsonpath='
#     synchronous={.spec.postgresql.synchronous}
#     minSyncReplicas={.spec.minSyncReplicas}
#     maxSyncReplicas={.spec.maxSyncReplicas}
#     primaryUpdateMethod={.spec.primaryUpdateMethod}
#     primaryUpdateStrategy={.spec.primaryUpdateStrategy}
#     max_slot_wal_keep_size={.spec.postgresql.parameters.max_slot_wal_keep_size}
#     smartShutdownTimeout={.spec.smartShutdownTimeout}
#     renewDeadlineSeconds={.spec.primaryLease.renewDeadlineSeconds}
#     leaseDurationSeconds={.spec.primaryLease.leaseDurationSeconds}
#     topologyKey={.spec.affinity.topologyKey}
#     phase={.status.phase}{"\n"}'
#
# Si un champ diffère de ce qui suit, reprenez son groupe à l’étape 3.
# Rien ne suit le signe = quand un champ est absent, sauf minSyncReplicas et maxSyncReplicas,
# qui valent alors 0. Vous devez lire :
#
#     synchronous=
#     minSyncReplicas=0
#     maxSyncReplicas=0
#     primaryUpdateMethod=restart
#     primaryUpdateStrategy=unsupervised
#     max_slot_wal_keep_size=10GB
#     smartShutdownTimeout=0
#     renewDeadlineSeconds=60
#     leaseDurationSeconds=65
#     topologyKey=topology.kubernetes.io/zone
#     phase=Cluster in healthy state
