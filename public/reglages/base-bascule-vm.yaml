# PostgreSQL sur deux sites, avec bascule des VM : le primaire redémarre en face, avec son disque.
# Sans stockage étiré, prenez base-deux-sites.yaml.
#
# Il faut : CloudNativePG 1.31, le label topology.kubernetes.io/zone sur chaque nœud, et un
#   stockage étiré dont le témoin est dans un troisième lieu. Sinon, perdre son site arrête tout.
# À adapter : failoverDelay, storageClass et size. Suivez les étapes 1 à 3, puis passez à boutique.yaml.
#
# Deux risques :
# - Perdre le site du primaire arrête les ventes trois minutes environ, sans perte. Mais si sa VM
#   tarde plus que failoverDelay, le réplica, asynchrone, est promu sans les derniers achats.
# - Coupé du réseau, mais pas de son stockage, le primaire écrit seul pendant une minute.
#   Une bascule perd ces achats.

# 1. Mettez les control planes, les workers et les volumes sur le stockage étiré : il garde chaque
# écriture sur les deux sites, et arrête un site coupé de tout. Son site préféré est A, celui qui a
# la majorité d’etcd. Les règles de placement des VM disent « should », jamais « must ».
# Une VM relancée en face doit y garder son adresse.

# 2. Mettez un opérateur sur A et un sur B, sinon la bascule peut attendre sept minutes.
# Avec Helm, il s’appelle cnpg-cloudnative-pg.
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

# 3. Appliquez ce fichier. « kubectl get pods -o wide » doit montrer une instance par site.
# Si votre base existe déjà, reportez plutôt ces champs dans son Cluster, sauf storage.
# Le primaire redémarre alors : choisissez une heure creuse.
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
      # Sinon, le WAL gardé pour un réplica absent remplit le disque : 4,5 Gio par jour au moins.
      max_slot_wal_keep_size: 10GB
  # Un primaire qui s’arrête ferme aussitôt ses sessions, même si la base date d’avant la 1.31.
  smartShutdownTimeout: 0
  # Une simple préférence : une instance peut repartir en face, puisque son volume est étiré.
  affinity:
    topologyKey: topology.kubernetes.io/zone
  storage:
    storageClass: etiree
    size: 20Gi

# Limites :
# - Préférez un primaire sur A : sur B, un simple lien coupé le fait redémarrer. Pour le ramener,
#   suivez l’étape 3 de base-deux-sites.yaml.
# - Toute bascule attend failoverDelay, puis 65 s si le primaire a disparu sans rendre sa Lease.
# - Gardez 10 Gio libres pour le WAL. Passé ce plafond (deux jours au mieux), recréez le réplica,
#   même s’il paraît Ready.
# - Un arrêt prévu n’attend pas la fin des sessions.
# - Aucune sauvegarde ici. Le plugin Barman Cloud n’a qu’un pod : s’il tombe avec le primaire,
#   la bascule attend sept minutes ou plus. Un second pod prend le relais, mais reste NotReady
#   jusque-là, et peut faire échouer Helm (plugin-barman-cloud, ticket 620).
#
# Essayé sur trois zones, sans hyperviseur, vrais kubelets ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
