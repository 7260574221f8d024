# PostgreSQL sur deux sites, avec bascule des VM : le primaire redémarre en face, avec son disque.
#
# Il faut : CloudNativePG 1.31, le label topology.kubernetes.io/zone sur chaque nœud, et un
#   stockage étiré dont le témoin est dans un troisième lieu. Sinon, perdre son site arrête tout.
# À adapter : failoverDelay, storageClass et size. Suivez les étapes 1 à 4, puis passez à boutique.yaml.
#
# Deux risques :
# - Perdre le site du primaire arrête les ventes trois minutes environ, sans perte. Mais si sa VM
#   tarde plus que failoverDelay, le réplica, asynchrone, est promu sans les derniers achats.
# - Coupé du réseau, mais pas de son stockage, le primaire écrit seul pendant une minute.
#   Promouvoir le réplica perd ces achats.

# 1. Mettez les control planes, les workers et les volumes sur le stockage étiré : il garde chaque
# écriture sur les deux sites, et arrête un site coupé de tout. Son site préféré est A, celui qui a
# la majorité d’etcd. Les règles de placement des VM disent « should », jamais « must ».
# Une VM relancée en face doit garder son adresse.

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
# un réplica. Sauvegardez-la et faites l’étape 4. Puis, à une heure creuse, car le primaire
# redémarre, et dans l’ordre :
# - passez en asynchrone : retirez synchronous, minSyncReplicas, maxSyncReplicas et primaryUpdateMethod,
#   sinon la base attend le site perdu, ou son primaire change de site ;
# - reportez seulement failoverDelay, primaryLease, max_slot_wal_keep_size et smartShutdownTimeout.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: base
spec:
  instances: 2
  # Laisse au primaire tout le temps de redémarrer, pour une VM qui met 2 min : chronométrez la vôtre.
  # region delai
  failoverDelay: 180
  # endregion delai
  # Perdre l’autre site peut priver d’API un primaire sain pendant 45 s. À 10 s, il s’arrêterait.
  primaryLease: { renewDeadlineSeconds: 60, leaseDurationSeconds: 65 }
  postgresql:
    parameters:
      # Plafonne le WAL gardé pour un réplica absent : laissez-lui cette place sur le disque.
      # Au-delà (deux jours au mieux), ce réplica est à remplacer, même s’il paraît Ready.
      max_slot_wal_keep_size: 10GB
  # Un primaire qui s’arrête ferme aussitôt ses sessions, même pour un arrêt prévu.
  smartShutdownTimeout: 0
  # Une simple préférence : une instance peut repartir en face, puisque son volume est étiré.
  affinity:
    topologyKey: topology.kubernetes.io/zone
  storage:
    storageClass: etiree
    size: 20Gi

# 4. Le primaire vit du côté qui a la majorité d’etcd : suivez l’étape 3 de base-deux-sites.yaml.
#
# Limites :
# - L’opérateur ne promeut le réplica qu’après failoverDelay, puis 65 s si le primaire a disparu.
# - Aucune sauvegarde ici. Le plugin Barman Cloud n’a qu’un pod : s’il tombe avec le primaire,
#   la bascule attend sept minutes ou plus.
#
# Essayé sur trois zones, sans hyperviseur, vrais kubelets ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
