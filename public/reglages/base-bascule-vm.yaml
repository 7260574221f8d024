# La base en 2/1 avec bascule des VM, pour CloudNativePG 1.30.
#
# Il faut : un stockage étiré avec son témoin, et un exemplaire de l’opérateur par site
#   (la commande est dans base-trois-zones.yaml).
# À adapter : la classe de stockage, la taille et failoverDelay.
# Essayé : ce fichier, avec boutique.yaml, haproxy.cfg et keepalived.conf, sur CloudNativePG 1.30.0.
#   Le site du primaire était éteint, puis rallumé sur place après 120 s : ni bascule ni perte,
#   avec 147 et 169 s d’arrêt en deux essais. Le cluster avait trois zones, et des scripts
#   à la place des kubelets.
#   Le plafond de WAL n’a été atteint que sur PostgreSQL 15, sans l’opérateur.
# Seulement lu : la documentation de VMware. Ni l’hyperviseur ni le plugin de sauvegarde n’ont tourné.
#
# Les workers et les volumes sont sur le stockage étiré : c’est lui qui garde chaque écriture
# sur les deux sites, et qui arrête le site coupé de tout. Les règles de placement des VM
# sont des « should », et le site préféré du stockage est celui qui a deux voix.
#
# Limites :
# - Le témoin doit être dans un troisième lieu. S’il est sur A ou sur B, perdre ce site arrête tout.
# - Ce fichier ne met en place aucune sauvegarde.
# - Le plugin de sauvegarde Barman Cloud s’installe en un seul exemplaire. D’après son code,
#   l’opérateur ne promeut aucun réplica tant qu’un plugin de la base est injoignable.
#   Avant de le doubler, lisez les limites de base-trois-zones.yaml.

apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: base
spec:
  instances: 2
  # Laisse à la VM du primaire le temps de redémarrer en face. Sinon, l’opérateur promeut
  # le réplica asynchrone, et perd son retard. Comptez tout le redémarrage : si le primaire est
  # sur B, l’API survit, et l’opérateur voit la panne sans attendre. 180 s suffisent dans nos
  # simulations, où une VM démarre en deux minutes : chronométrez les vôtres.
  # Limite : toute autre bascule attend aussi ce délai.
  # region delai
  failoverDelay: 180
  # endregion delai
  # Le primaire s’arrête quand il ne joint plus ni l’API ni son réplica. Or il garde sa connexion
  # à un seul API server, et met 45 s à en changer si celui-ci disparaît avec le réplica.
  # Avec les 30 s par défaut, un primaire sain redémarrerait.
  # Limite : un primaire coupé du réseau, mais pas de son stockage, écrit seul pendant ce délai.
  # En 1.31, ce réglage ne protège plus le primaire : avant de mettre à jour, lisez
  # l’avertissement de base-trois-zones.yaml.
  livenessProbeTimeout: 150
  # Ensuite, un primaire 1.30 garde encore ses sessions ouvertes pendant 180 s.
  # Avec 0, il les ferme dès son arrêt. C’est la valeur par défaut à partir de la 1.31.
  smartShutdownTimeout: 0
  postgresql:
    parameters:
      # Sans plafond, le primaire garde tout son WAL pour un réplica absent : au moins 4,5 Gio
      # par jour, puisque /sante écrit. Son disque serait plein en moins de cinq jours.
      # Limite : gardez cette place libre. Passé le plafond, soit deux jours au mieux,
      # le réplica est à recréer, même s’il paraît Ready.
      max_slot_wal_keep_size: 10GB
  affinity:
    topologyKey: topology.kubernetes.io/zone
  storage:
    storageClass: etiree
    size: 20Gi
