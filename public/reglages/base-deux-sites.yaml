# PostgreSQL sur deux sites, sans bascule des VM. Les ventes survivent à la perte de B ou du lien.
#
# Il faut : CloudNativePG 1.31, le label topology.kubernetes.io/zone sur chaque nœud,
#   un worker et un stockage par site.
# À adapter : storageClass et size. Suivez les étapes 1 à 3, puis passez à boutique.yaml.
#
# Une règle : le primaire vit du côté qui a la majorité d’etcd. C’est A, et B après reprise.sh.
# De l’autre côté, un lien coupé lui fait perdre une minute d’achats confirmés.
# Un risque : la copie est asynchrone, donc une bascule perd les achats pas encore copiés.
# Si A est perdu, elle attend que vous ayez reconstruit etcd, avec reprise.sh.

# 1. Mettez un opérateur sur A et un sur B, sinon la bascule peut attendre sept minutes.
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

# 2. Si votre base est neuve, appliquez ce fichier. Sinon, surtout pas : réduire instances efface
# un réplica. Sauvegardez-la et faites l’étape 3. Puis, à une heure creuse, car le primaire
# redémarre, et dans l’ordre :
# - passez en asynchrone : retirez synchronous, minSyncReplicas, maxSyncReplicas et primaryUpdateMethod,
#   sinon la base attend le site perdu, ou son primaire change de site ;
# - reportez seulement primaryLease, max_slot_wal_keep_size et smartShutdownTimeout.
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

# 3. Vérifiez la règle maintenant, puis après chaque bascule, drain, cordon ou reprise.
# Le plugin cnpg de kubectl montre où sont les instances : il en faut sur les deux sites.
# Si le primaire est du mauvais côté, promouvez une instance « streaming » de l’autre.
# Les achats s’arrêtent une dizaine de secondes.
#   kubectl cnpg status base
#   kubectl cnpg promote base INSTANCE
# Déplacer ou remplacer un réplica efface son volume. Suivez la procédure de l’opérateur :
# https://cloudnative-pg.io/docs/1.31/storage/#re-creating-storage
#
# Limites :
# - Tant qu’un pod de la base est Pending, l’opérateur ne recrée pas celui du primaire.
#   Supprimez alors le pod Pending, sans toucher à son volume.
# - Aucune sauvegarde ici. Le plugin Barman Cloud n’a qu’un pod : s’il tombe avec le primaire,
#   la bascule attend sept minutes ou plus.
#
# Essayé sur deux sites, sans vrais kubelets ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
