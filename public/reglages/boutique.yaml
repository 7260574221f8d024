# La boutique : des pods sur A et sur B, et chaque requête servie dans la zone où elle entre.
# Pour tout cluster étiré, avec ou sans troisième site (C).
#
# Il faut : le label topology.kubernetes.io/zone sur chaque nœud, un taint sur tous ceux de C
#   s’il y en a (les commandes de base-trois-zones.yaml), puis les deux commandes ci-dessous.
#   Dans l’ordre inverse, CoreDNS peut se placer sur C, et le taint ne l’en déloge pas.
# Mettez aussi Kubernetes à jour. Avant 1.35.11, 1.36.7 et 1.37.3, kube-proxy peut rater sa zone
#   au démarrage : il ignore alors PreferSameZone jusqu’à sa relance. Pendant les essais, en 1.34.3,
#   il était relancé au besoin.
# À adapter : l’image et les ports.
# Essayé : ce fichier et ses commandes, avec Kubernetes 1.34.3, son kube-proxy, CoreDNS 1.8.4
#   et CloudNativePG 1.31.0 : site éteint, lien coupé, A coupé de tout. Des scripts tenaient lieu
#   de boutique et de kubelets : ni readinessProbe ni preStop n’ont donc été exécutés.
# Seulement lu : ce qui concerne les ingress et « kubeadm upgrade ».
#
# La boutique trouve sa base par son nom : le DNS du cluster doit donc lui aussi rester dans la zone.
#   kubectl -n kube-system patch service kube-dns -p 'spec: { trafficDistribution: PreferSameZone }'
#
# Il lui faut un pod sur A et un sur B, sur des workers : lien coupé, un control plane peut passer
# NotReady, et ses pods sortent alors du Service.
#   kubectl -n kube-system patch deployment coredns -p '
#     spec:
#       template:
#         spec:
#           tolerations: []
#           topologySpreadConstraints:
#             - maxSkew: 1
#               topologyKey: topology.kubernetes.io/zone
#               whenUnsatisfiable: DoNotSchedule
#               nodeTaintsPolicy: Honor
#               labelSelector: { matchLabels: { k8s-app: kube-dns } }
#               matchLabelKeys: [pod-template-hash]'
#
# Vérifiez ensuite que CoreDNS a bien un pod sur chacun de ces deux sites.
# Refaites ces deux commandes après chaque « kubeadm upgrade », qui réinstalle CoreDNS.

apiVersion: v1
kind: Service
metadata:
  name: boutique
# Sans PreferSameZone, lien coupé, une connexion sur deux part vers un pod Ready, mais injoignable.
# Mettez-le sur chaque Service que traverse une requête, celui de l’ingress compris.
# Avant Kubernetes 1.34, écrivez PreferClose.
#
# Limites :
# - Une zone sans pod prêt envoie de nouveau ses requêtes en face.
# - Un ingress qui s’adresse directement aux pods peut ignorer ce champ. Celui de NGINX (F5)
#   demande l’option enable-topology-aware-routing. ingress-nginx aussi, mais il ne reconnaît
#   que PreferClose, et sa maintenance a pris fin en mars 2026. Vérifiez le vôtre, ainsi que
#   le plugin réseau s’il remplace kube-proxy.
# - La base n’a qu’un primaire : le côté qui ne le joint plus doit lâcher la VIP (keepalived.conf).
# region service
spec:
  trafficDistribution: PreferSameZone
  # endregion service
  type: NodePort
  selector: { app: boutique }
  ports:
    - { port: 80, targetPort: 8080, nodePort: 30080 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: boutique
spec:
  replicas: 4
  selector:
    matchLabels: { app: boutique }
  template:
    metadata:
      labels: { app: boutique }
    spec:
      # Honor écarte du calcul une zone perdue, et C s’il existe, car ses nœuds ont un taint.
      # Limite : après la réparation, aucun pod ne revient seul dans la zone vidée. Rééquilibrez
      # avec « kubectl rollout restart deployment boutique », puis vérifiez leur répartition.
      # Faites de même pour CoreDNS et pour l’opérateur de la base. Autre choix : sans Honor, et avec
      # une nodeAffinity sur A et B, les remplaçants restent Pending, puis reviennent avec leur zone.
      # region repartition
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: { app: boutique }
          # endregion repartition
          # Pendant un déploiement, seuls les pods de la nouvelle version comptent.
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: boutique
          image: registre.example/boutique:1.0
          # Pas /sante : une panne de la base retirerait tous les pods du Service.
          readinessProbe:
            httpGet: { path: /, port: 8080 }
          # Un pod qui s’arrête reçoit encore des requêtes, le temps que chaque kube-proxy l’apprenne.
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
