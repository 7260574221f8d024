# PostgreSQL sur trois zones : une instance par zone, et chaque écriture sur deux sites.
# Sur deux sites, prenez base-deux-sites.yaml, ou base-bascule-vm.yaml si vos VM basculent.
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

# 3. Appliquez ce fichier. « kubectl get pods -o wide » doit montrer une instance par zone.
# Si votre base existe déjà, reportez plutôt ces champs dans son Cluster, sauf storage.
# Le primaire redémarre alors : choisissez une heure creuse.
# Un réplica dont le volume est sur le site d’une autre instance reste Pending, et bloque la suite.
# Avec le plugin cnpg, effacez ce réplica (ici base-2) et son volume, pour qu’il soit recréé ailleurs :
# « kubectl cnpg destroy base base-2 ».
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
      # Sinon, le WAL gardé pour un réplica absent remplit le disque : 4,5 Gio par jour au moins.
      max_slot_wal_keep_size: 10GB
  # Un primaire qui s’arrête ferme aussitôt ses sessions, même si la base date d’avant la 1.31.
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
# - Gardez 10 Gio libres pour le WAL. Passé ce plafond (deux jours au mieux), recréez le réplica,
#   même s’il paraît Ready.
# - Un arrêt prévu n’attend pas la fin des sessions.
# - Aucune sauvegarde ici. Le plugin Barman Cloud n’a qu’un pod : s’il tombe avec le primaire,
#   la bascule attend sept minutes ou plus. Un second pod prend le relais, mais reste NotReady
#   jusque-là, et peut faire échouer Helm (plugin-barman-cloud, ticket 620).
#
# Essayé sur trois zones, sans vrais kubelets ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
