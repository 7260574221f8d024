# PostgreSQL sur trois zones : une instance par zone, et chaque écriture sur deux sites.
#
# Il faut : CloudNativePG 1.31, le label topology.kubernetes.io/zone sur chaque nœud,
#   un worker et un stockage par zone. C porte toutes vos données, et parfois le primaire.
# À adapter : c1, storageClass et size. Suivez les étapes 1 à 3, puis passez à boutique.yaml.
#
# Deux risques :
# - Perdre A arrête les ventes deux minutes environ. Perdre B ou le lien A–B peut les arrêter
#   une minute : un primaire qui se croit coupé de tout s’arrête. Aucun achat confirmé n’est perdu.
# - Un COMMIT annulé pendant qu’il attend sa copie réussit, et une bascule le perd. Fermez plutôt
#   la connexion, ou traitez « canceling wait for synchronous replication » comme une absence
#   de réponse. Vérifiez ce que fait votre pilote.

# 1. Réservez le worker de C à la base. Sans label, il pourrait recevoir les trois instances.
#   kubectl label node c1 topology.kubernetes.io/zone=C
#   kubectl taint node c1 postgres=:NoSchedule

# 2. Mettez un opérateur sur A et un sur B, sinon la bascule peut attendre sept minutes.
# Refaites-le après chaque mise à jour de l’opérateur. Avec Helm, il s’appelle cnpg-cloudnative-pg.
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

# 3. Si votre base est neuve, appliquez ce fichier. Sinon, surtout pas : réduire instances efface
# un réplica. Sauvegardez-la. Puis, à une heure creuse, car le primaire redémarre,
# reportez seulement tolerations, max_slot_wal_keep_size et smartShutdownTimeout.
# Quand « kubectl get pods -o wide » montre exactement une instance par zone
# (au besoin, augmentez instances), retirez dataDurability, minSyncReplicas et maxSyncReplicas,
# et reportez aussi synchronous, topologyKey et podAntiAffinityType.
# Déplacer ou remplacer un réplica efface son volume. Suivez la procédure de l’opérateur :
# https://cloudnative-pg.io/docs/1.31/storage/#re-creating-storage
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

# Après une bascule, le primaire est souvent sur C, et y reste. Avec le plugin cnpg de kubectl,
# attendez que l’instance de A (ici base-1) soit « streaming », puis promouvez-la.
# Les achats s’arrêtent une dizaine de secondes.
#   kubectl cnpg status base
#   kubectl cnpg promote base base-1
#
# Limites :
# - Chaque écriture attend un autre site. Lien A–B coupé, c’est C : mesurez sa latence.
# - Sans réplica, les écritures attendent ; s’il en manque un, la bascule aussi.
# - Un pod Pending empêche de recréer celui du primaire. Supprimez ce pod Pending, pas son volume.
# - Aucune sauvegarde ici. Le plugin Barman Cloud n’a qu’un pod : s’il tombe avec le primaire,
#   la bascule attend sept minutes ou plus.
#
# Essayé sur trois zones, sans vrais kubelets ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
