# PostgreSQL sur deux sites, sans bascule des VM : le primaire sur A, et un réplica sur B.
# A est le site qui a la majorité d’etcd. Les ventes survivent à la perte de B et au lien coupé.
#
# Il faut : CloudNativePG 1.31, le label topology.kubernetes.io/zone sur chaque nœud,
#   un worker et un stockage par site.
# À adapter : storageClass et size. Suivez les étapes 1 à 3, puis passez à boutique.yaml.
#
# La copie est asynchrone, sinon la base attendrait le site absent. D’où deux risques :
# - Une bascule perd les achats que le réplica n’a pas reçus. Si A est perdu, elle attend
#   que vous ayez reconstruit etcd (reprise.sh).
# - Si le primaire est sur B quand le lien tombe, il confirme des achats pendant une minute,
#   puis A le remplace : ils sont perdus. Gardez-le donc sur A.

# 1. Mettez un opérateur sur A et un sur B, sinon la bascule peut attendre sept minutes.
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

# 2. Appliquez ce fichier. « kubectl get pods -o wide » doit montrer une instance par site.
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
  instances: 2
  # Perdre l’autre site peut priver d’API un primaire sain pendant 45 s. À 10 s, il s’arrêterait.
  primaryLease: { renewDeadlineSeconds: 60, leaseDurationSeconds: 65 }
  postgresql:
    parameters:
      # Sinon, le WAL gardé pour un réplica absent remplit le disque : 4,5 Gio par jour au moins.
      max_slot_wal_keep_size: 10GB
  # Un primaire qui s’arrête ferme aussitôt ses sessions, même si la base date d’avant la 1.31.
  smartShutdownTimeout: 0
  # Sinon, les deux instances peuvent être sur le même site.
  affinity:
    topologyKey: topology.kubernetes.io/zone
    podAntiAffinityType: required
  storage:
    # Des volumes propres à chaque zone, en volumeBindingMode: WaitForFirstConsumer.
    storageClass: locale
    size: 20Gi

# 3. Si le primaire est sur B, ramenez-le, maintenant et après chaque bascule. Avec le plugin cnpg
# de kubectl, attendez que l’instance de A (ici base-1) soit « streaming », puis promouvez-la.
# Les achats s’arrêtent une dizaine de secondes.
#   kubectl cnpg status base
#   kubectl cnpg promote base base-1
#
# Limites :
# - Si le primaire disparaît sans rendre sa Lease, son successeur attend 65 s.
# - Gardez 10 Gio libres pour le WAL. Passé ce plafond (deux jours au mieux), recréez le réplica,
#   même s’il paraît Ready.
# - Un arrêt prévu n’attend pas la fin des sessions.
# - Aucune sauvegarde ici. Le plugin Barman Cloud n’a qu’un pod : s’il tombe avec le primaire,
#   la bascule attend sept minutes ou plus. Un second pod prend le relais, mais reste NotReady
#   jusque-là, et peut faire échouer Helm (plugin-barman-cloud, ticket 620).
#
# Essayé seulement sur trois zones, sans vrais kubelets ni plugin de sauvegarde.
# Résultats et versions : tests/compare/cut-link/README.md, dans les sources de la conférence.
