#!/usr/bin/env bash
# Reprise d’un cluster Kubernetes dont etcd a perdu son quorum avec le site A.
#
# C’est un exemple, à relire puis à répéter chez vous avant la panne. Il ne traite que
# kubeadm, avec un membre d’etcd sur chaque control plane (etcd empilé), en IPv4, et
# refuse le reste.
#
# Essayé avec Kubernetes 1.34.3, etcd 3.6.5 (3.7.5 pour un cas) et HAProxy 2.6.12, une fois par cas :
# - trois cas où un ou deux control planes, émulés, ont un vrai kubelet, systemd,
#   containerd 1.7.24 et crictl 1.34.0 ou ctr : un survivant redémarré, la sauvegarde,
#   et deux survivants avec un StatefulSet ;
# - dix-huit cas avec un kubelet simulé, dont trois avec une VIP (keepalived 2.2.7).
# Avec un vrai kubelet, « rejoindre » n’a tourné que sur un second survivant, et ni la VIP,
# ni « relancer », « oublier », « ceder » ou --sans-journal n’ont été essayés.
# Un autre cas, aux kubelets simulés, a des workers et une base sur des volumes locaux.
# La confirmation de « rouvrir », ajoutée depuis, n’a vu que des commandes simulées.
# Jamais essayés : volumes CSI, CRI-O, kube-vip, NFS, images officielles.
#
# Plan : l’aide, les étapes dans l’ordre (step_…), les remèdes, puis ce qu’ils appellent.
# Les fonctions require_… ne modifient rien : elles passent, ou arrêtent tout.
# Ce qui modifie la machine ou le cluster passe par run ou run_into, qui l’affichent.

if [ -z "${BASH_VERSION:-}" ]; then
  echo "STOP : lancez ce script avec bash." >&2
  exit 1
fi
set -o errexit -o errtrace -o nounset -o pipefail
shopt -s inherit_errexit nullglob

VERSION=1.2.4

readonly KUBERNETES=/etc/kubernetes
readonly MANIFESTS=$KUBERNETES/manifests
readonly PKI=$KUBERNETES/pki
readonly LOG=/var/log/reprise.log
# Aucune donnée d’etcd n’est effacée : ce que le script écarte va dans ce dossier.
readonly STATE=/var/lib/reprise
readonly PARKED_MANIFESTS=$STATE/arret
# Deux marques : kubeadm n’a pas fini ici ; cette machine est du nouveau cluster.
readonly UNFINISHED_MARK=$STATE/installation-en-cours
readonly RECOVERED_MARK=$STATE/nouveau-cluster
readonly CORE_PODS=(etcd kube-apiserver kube-controller-manager kube-scheduler)
readonly CLIENT_TLS=(--cacert "$PKI/etcd/ca.crt" --cert "$PKI/etcd/peer.crt" --key "$PKI/etcd/peer.key")
readonly WAIT_SECONDS=360
# Le temps laissé à un conteneur entre SIGTERM et SIGKILL.
readonly GRACE_SECONDS=30
readonly POD_UID=io.kubernetes.pod.uid
readonly CONTROL_PLANE_ROLE=node-role.kubernetes.io/control-plane
readonly AFTER_UNFINISHED_KUBEADM="À l’étape 4b : « reprise.sh ranger ». À l’étape 6 : « reprise.sh oublier NOM » \
sur la première machine. Puis recommencez."
readonly BEFORE_REOPEN="si B peut monter le volume de l’ancien primaire d’une base, copiez-le d’abord.
L’étape 5 peut y effacer les écritures que B n’a pas reçues."
# Le code de sortie, interne, d’un arrêt déjà expliqué.
readonly EXPLAINED=99

# ======================================================================================
# L’aide et les réglages
# ======================================================================================

print_help() {
  cat << FIN
reprise.sh $VERSION : reprise d’un cluster dont etcd a perdu son quorum.
Un exemple à répéter chez vous : l’en-tête du script dit ce qui a été essayé.
Pour kubeadm seulement, avec etcd sur les control planes, en IPv4.

Usage, en root : reprise.sh [--simuler] [--reglages FICHIER] COMMANDE

Avant la panne
      modele        affiche un fichier de réglages, à adapter
      sauvegarder   sur un control plane, chaque heure
Le jour de la panne
  1   regarder      sur chaque machine de SURVIVANTS et de NEUFS ; n’arrête rien
  2   aiguiller     sur chaque HAProxy, une fois A éteint pour de bon
  3   copier        sur chaque survivant
  4a  repartir      sur le premier survivant ; sans retour
  4b  restaurer     sans survivant, sur la première machine neuve ; sans retour
  5   rouvrir       sur la machine de l’étape 4
  6   rejoindre     sur chaque autre machine, l’une après l’autre
      verifier      sur chaque machine
      terminer      sur la machine de l’étape 4
  7   neutraliser   sur chaque control plane de A, avant de lui rendre le réseau
Remèdes
      relancer      annule l’étape 3
      ranger        remet à neuf une machine qui n’est ni survivante ni en service
      oublier NOM   retire d’etcd une machine dont l’étape 6 a échoué
      ceder FICHIER retire six minutes le pod statique de la VIP

  --simuler           fait les contrôles et affiche les commandes, sans rien modifier
  --reglages FICHIER  au lieu de /etc/reprise.conf
  --sans-journal      avec copier : renonce aux écritures qui ne sont que dans le journal
  --help, --version

Une étape a réussi si sa dernière ligne est OK. Tout est noté dans $LOG.
FIN
}

print_settings_template() {
  cat << 'FIN'
# Réglages de reprise.sh, les mêmes sur chaque machine. Ce fichier est lu, pas exécuté.

# Un dossier partagé, hors de A et réservé à root : il donne tous les droits sur le cluster.
DEPOT="/mnt/sauvegarde"
# Un de vos Secrets (namespace/nom), que la reprise devra retrouver.
TEMOIN="default/boutique"

# Le reste ne sert que le jour de la panne.
# Les adresses de tous les control planes perdus, tant qu’ils ne sont pas réinstallés.
PERDUS="192.0.2.1 192.0.2.2"
# Tous les autres (nom du nœud=adresse), ou rien. La reprise part du premier.
SURVIVANTS="m3=192.0.2.3"
# Les machines qui remplacent les perdus. Si elles arrivent plus tard, ajoutez-les
# alors, et refaites les étapes 2 et 5.
NEUFS="m4=192.0.2.4 m5=192.0.2.5"
# La sauvegarde à utiliser : un dossier de DEPOT.
SAUVEGARDE="derniere"
# Au besoin, les options --cri-socket, --patches et --ignore-preflight-errors de kubeadm.
KUBEADM=""
FIN
}

# ======================================================================================
# Les étapes
# ======================================================================================

# Avant la panne. Un instantané d’etcd ne suffit pas : sans les autorités, la clé de
# chiffrement et les autres fichiers que montent ses pods, l’API ne redémarre pas.
step_backup() {
  local generation unknown_files
  generation=$depot/$(date +%F-%H%M%S)
  require_programs kubectl etcdctl tar
  require_depot
  require_supported_control_plane
  my_address=$(manifest_flag kube-apiserver advertise-address)
  require_witness

  run mkdir "$generation"
  save_cluster_files "$generation"
  run cp "$MANIFESTS/etcd.yaml" "$generation/"
  run_into "$generation/membres.txt" local_etcdctl member list
  run local_etcdctl snapshot save "$generation/etcd.db"
  run ln --symbolic --force --no-target-directory "${generation##*/}" "$depot/derniere"

  unknown_files=$(list_files_unknown_to_kubeadm)
  if [[ -n $unknown_files ]]; then
    stop "la sauvegarde est écrite, mais une API recréée par kubeadm ignorerait :" "$unknown_files" \
      "Déclarez-les dans la ConfigMap kubeadm-config (extraArgs et extraVolumes)."
  fi
  succeed "recommencez chaque heure, et purgez vous-même les anciennes sauvegardes de $depot."
}

# Étape 1. La reprise abandonne ce que seul A détient : il faut d’abord être sûr que la
# panne est bien celle-là, et que chaque machine a les programmes et les données qu’il faut.
step_look() {
  identify_this_machine
  require_ready_for_recovery
  require_able_to_run_pods
  # Seul le premier survivant se passe de kubeadm.
  if [[ $my_name != "${survivors[0]:-}" ]]; then
    run_preflight "$backup"
  fi
  echo "À vérifier vous-même : kubeadm et le kubelet à la version du cluster,"
  echo "et un point d’entrée de l’API qui puisse servir sans A."
  echo "Faites confirmer que A est perdu : vu d’ici, un lien coupé donne le même résultat."
  echo "Si A peut revenir à temps, attendez-le : etcd ne perdra rien."
  echo "Une base asynchrone, elle, peut perdre des écritures, même si vous attendez."
  local next="« reprise.sh copier » sur chaque survivant"
  if ((${#survivors[@]} == 0)); then
    next="« reprise.sh restaurer » sur $first_name"
  fi
  succeed "cette étape sur ${final_names[*]}. Puis éteignez A pour de bon." \
    "Avec HAProxy, « reprise.sh aiguiller ». Ensuite, $next."
}

# Étape 2. Si A redémarre, il sert l’ancien cluster : le load balancer ne doit plus y
# mener. Le script vérifie le fichier que vous avez modifié, il ne l’écrit pas.
step_balancer() {
  local file=/etc/haproxy/haproxy.cfg expected found
  if [[ ! -f $file ]]; then
    stop "$file n’existe pas. Un autre load balancer se règle à la main ; une VIP seule, pas du tout."
  fi
  require_site_a_off
  expected=$(printf '%s\n' "${address_of[@]}" | sort --unique)
  found=$(matches '^\s*server\s+\S+\s+\K\S+(?=:6443)' "$file" | sort --unique)
  if [[ $found != "$expected" ]]; then
    comm -13 <(echo "$expected") <(echo "$found") | sed 's/^./À retirer : &/'
    comm -23 <(echo "$expected") <(echo "$found") | sed 's/^./À ajouter : &/'
    stop "corrigez les serveurs de $file, en gardant leurs options et une copie du fichier."
  fi
  if grep --quiet --no-messages --recursive 'image: .*haproxy' "$MANIFESTS" "$PARKED_MANIFESTS"; then
    echo "HAProxy est un pod statique : il relira son fichier à l’étape 4."
  else
    run haproxy -c -f "$file"
    run systemctl reload haproxy
  fi
  if ((${#survivors[@]} == 0)); then
    succeed "« reprise.sh restaurer » sur $first_name."
  else
    succeed "« reprise.sh copier » sur ${survivors[*]}."
  fi
}

# Étape 3. Les dernières écritures d’un membre peuvent n’être que dans son journal, pas
# dans sa base. On le fait donc rejouer par etcd, sur une copie : l’original ne change pas.
step_copy() {
  identify_this_machine
  require_survivor
  require_ready_for_recovery
  require_visible_containers
  local copy=$exchange/$my_name.db
  if $skips_log; then
    confirm "Les écritures qui ne sont que dans le journal de $my_name seront absentes de la copie."
  fi

  echo "Le kubelet et les pods statiques de $my_name vont s’arrêter ; les autres pods continuent."
  echo "Retour en arrière : « reprise.sh relancer »."
  run rm --force "$copy" "$RECOVERED_MARK"
  if [[ $my_name == "$first_name" ]]; then
    run rm --force "$restored_mark"
  fi
  stop_control_plane
  database=$data_folder/member/snap/db
  if ! $skips_log; then
    replay_log
  fi
  run mkdir --parents "$exchange"
  run install --mode 600 "$database" "$copy.partiel"
  run etcdutl snapshot status --write-out table "$copy.partiel"
  run mv "$copy.partiel" "$copy"
  succeed "cette étape sur ${survivors[*]}, puis « reprise.sh repartir » sur $first_name."
}

# Étape 4a. La copie la plus avancée devient un cluster d’un seul membre, qui a donc son
# quorum. On ne perd que le retard de cette copie sur A.
step_restart_from_survivor() {
  identify_this_machine
  require_survivor
  require_first_machine
  if [[ ! -f $PARKED_MANIFESTS/etcd.yaml || -f $MANIFESTS/etcd.yaml ]]; then
    stop "le control plane de $my_name n’est pas arrêté : l’étape 3 reste à faire, ou l’étape 4 est déjà faite."
  fi
  require_supported_control_plane
  find_data_folder
  require_no_quorum
  require_site_a_off
  require_able_to_run_pods
  choose_most_advanced_copy

  confirm "Un nouveau cluster va naître de $database. A ne devra plus jamais redémarrer tel quel." \
    "Jusqu’ici, « reprise.sh relancer » annule tout. Ensuite, les anciennes données resteront dans $work."
  # La base d’un membre n’a pas la somme de contrôle d’un instantané.
  restore_database "$database" --skip-hash-check
  run touch "$RECOVERED_MARK" "$restored_mark"
  start_control_plane
  succeed "$BEFORE_REOPEN" "Alors seulement, « reprise.sh rouvrir », ici."
}

# Étape 4b. Sans survivant, il ne reste que la sauvegarde. kubeadm recrée un control plane
# autour d’elle, avec les mêmes autorités : workers et kubeconfigs restent valables.
step_restore_backup() {
  identify_this_machine
  if ((${#survivors[@]} > 0)); then
    stop "il reste un survivant, plus récent que la sauvegarde : « reprise.sh copier »."
  fi
  require_first_machine
  require_ready_for_recovery
  require_able_to_run_pods
  run_preflight "$backup"

  confirm "Tout ce qui a suivi $(realpath "$backup") sera perdu. A ne devra plus jamais redémarrer tel quel." \
    "Si kubeadm échoue : « reprise.sh ranger », puis recommencez."
  unpack_cluster_files "$backup"
  run touch "$UNFINISHED_MARK"
  restore_database "$backup/etcd.db"
  install_cluster_files
  run_into "$work/init.yaml" print_init_configuration
  # CoreDNS et kube-proxy sont déjà dans la base.
  run_kubeadm "Il lui faut un point d’entrée qui mène ici : revoyez l’étape 2. Puis « reprise.sh ranger », et recommencez." \
    init --config "$work/init.yaml" --skip-phases addon --skip-token-print
  succeed "$BEFORE_REOPEN" "Alors seulement, « reprise.sh rouvrir », ici. Ignorez les consignes de kubeadm."
}

# Étape 5. On prouve que les données sont là, on retire les Nodes des control planes
# perdus, puis on dépose pour les suivants de quoi rejoindre le cluster.
step_reopen() {
  local unknown_files
  identify_this_machine
  require_first_machine
  require_recovered
  require_valid_certificates
  require_depot
  require_site_a_off
  wait_for "etcd" local_etcdctl member list
  require_no_alarm
  wait_for "l’API de $my_name" local_kubectl get --raw /readyz
  require_witness

  delete_lost_nodes
  echo "L’API répond. Si le point d’entrée ne suit pas, revoyez l’étape 2."
  wait_for "le point d’entrée" entry_point_kubectl get --raw /readyz
  require_site_a_off
  write_invitation

  unknown_files=$(list_files_unknown_to_kubeadm)
  if [[ -n $unknown_files ]]; then
    warn "les prochaines API ignoreront ces fichiers, absents de la ConfigMap kubeadm-config :" "$unknown_files" \
      "Déclarez-les (extraArgs et extraVolumes) avant l’étape 6."
  fi
  echo "Si B peut monter le volume de l’ancien primaire d’une base, copiez-le d’abord."
  echo "Avec le taint, ce primaire peut redémarrer en réplica, ce qui efface ses dernières écritures."
  echo "Posez ensuite ce taint sur chaque worker de A, sinon vos bases peuvent attendre A :"
  echo "kubectl taint node NOM node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
  succeed "« reprise.sh rejoindre » sur chaque autre machine, l’une après l’autre."
}

# Étape 6. Un membre seul ne tolère aucune panne. Les autres arrivent vides et reçoivent
# tout du premier : un second survivant, resté de l’ancien cluster, est donc remis à neuf.
# Il retrouve ensuite son Node, avec ses labels, ses annotations et ses taints.
step_join() {
  local token authority_hash labels options=()
  identify_this_machine
  if [[ $my_name == "$first_name" ]]; then
    stop "$my_name est déjà membre : cette étape est pour les autres machines."
  fi
  require_depot
  if [[ ! -f $invitation/jeton.txt ]]; then
    stop "$invitation est vide." "Attention : $BEFORE_REOPEN" \
      "Alors seulement, lancez « reprise.sh rouvrir » sur $first_name."
  fi
  # Seules ces deux valeurs sont tirées du fichier, et la commande est écrite ici.
  token=$(read_invitation_token)
  authority_hash=$(matches ' \Ksha256:[0-9a-f]{64}\b' "$invitation/jeton.txt")
  if [[ -z $token || -z $authority_hash ]]; then
    stop "$invitation/jeton.txt est illisible : relancez « reprise.sh rouvrir » sur $first_name."
  fi
  find_data_folder "$invitation"
  read_etcd_state
  if [[ $etcd_state == quorum ]]; then
    stop "$my_name est déjà membre. Si kubeadm n’a pas fini : « reprise.sh oublier $my_name » sur $first_name."
  fi
  require_site_a_off
  require_able_to_run_pods

  # Avant de remettre une machine à neuf, on s’assure qu’elle pourra rejoindre le cluster.
  unpack_cluster_files "$invitation"
  if ! labels=$(read_own_node "$token" '{.metadata.labels}'); then
    stop "l’API de $first_name ne répond pas, ou le jeton a expiré : relancez-y « reprise.sh rouvrir »."
  fi
  if ! is_new_machine; then
    run_preflight "$invitation"
    reset_machine
  fi
  if [[ -n $labels ]]; then
    wait_for "que le Node $my_name passe NotReady, comme l’exige kubeadm" is_own_node_down "$token"
  fi
  # Cette phase remettrait le taint et le label que vous avez pu retirer.
  if [[ $labels == *"\"$CONTROL_PLANE_ROLE\""* ]]; then
    options+=(--skip-phases control-plane-join/mark-control-plane)
  fi
  require_site_a_off
  run touch "$UNFINISHED_MARK"
  install_cluster_files
  echo "Les avertissements « MemberPromote » sont normaux : le nouveau membre rattrape son retard."
  run_kubeadm "Lancez « reprise.sh oublier $my_name » sur $first_name, puis recommencez ici." \
    join "${address_of[$first_name]}:6443" --token "$token" --discovery-token-ca-cert-hash "$authority_hash" \
    --control-plane --apiserver-advertise-address "$my_address" "${options[@]}" \
    ${cri_socket:+"--cri-socket=$cri_socket"} ${patches:+"--patches=$patches"}
  succeed "la machine suivante ; après la dernière, « reprise.sh verifier » sur chacune."
}

# Étape 6, suite. Un control plane ne sert à rien s’il ne déchiffre pas les Secrets, ou
# si le point d’entrée n’y mène jamais : on ne le verrait qu’à la prochaine panne.
step_verify() {
  local start_time
  identify_this_machine
  require_recovered
  require_site_a_off
  wait_for "l’API de $my_name" local_kubectl get --raw /readyz
  require_witness
  require_all_voters
  # Son heure de démarrage distingue cette API des autres.
  start_time=$(local_kubectl get --raw /metrics | matches '^process_start_time_seconds .*')
  echo "Avec une VIP, lancez « reprise.sh ceder FICHIER » sur les autres machines pendant l’attente."
  wait_for "que le point d’entrée mène à $my_name" entry_point_reports "$start_time"
  succeed "cette étape sur ${final_names[*]}, puis « reprise.sh terminer » sur $first_name."
}

# Étape 6, fin. Le jeton, les clés et les copies de la base ouvrent tout le cluster : ils
# ne restent pas dans le dossier partagé. Les sauvegardes, elles, y restent.
step_finish() {
  identify_this_machine
  require_first_machine
  require_recovered
  require_depot
  require_site_a_off
  require_all_voters
  revoke_invitation
  run rm --recursive --force "$exchange"
  echo "Sur chaque machine, $STATE garde d’anciennes données et des clés : purgez-le plus tard."
  succeed "« reprise.sh sauvegarder », ici. Quand A reviendra, « reprise.sh neutraliser » sur sa console."
}

# Étape 7. Entre eux, les anciens membres ont encore un quorum : rallumés, ils servent
# l’ancien cluster. Cette étape se passe de réglages, de dossier partagé et de réseau.
step_neutralize() {
  my_name=$(hostname --short)
  if [[ -e $RECOVERED_MARK || -e $UNFINISHED_MARK ]]; then
    stop "$my_name fait partie du nouveau cluster : cette étape est pour les machines de A." \
      "Si elle est bien de A, et que $STATE date d’une reprise antérieure, renommez ce dossier."
  fi
  if [[ ! -d $MANIFESTS ]]; then
    stop "$my_name n’est pas un control plane de kubeadm."
  fi
  confirm "Le control plane de $my_name va s’arrêter, et ne redémarrera plus." \
    "Retour en arrière : mv $PARKED_MANIFESTS/* $MANIFESTS/ && systemctl start kubelet"
  stop_control_plane
  require_no_vip
  succeed "cette étape sur chaque control plane de A, réseau débranché, un seul allumé à la fois." \
    "Puis, dans le load balancer de A, remplacez ces control planes par les machines neuves." \
    "Avec HAProxy, lancez-y ensuite « reprise.sh aiguiller »." \
    "Rallumez les workers de A, en gardant leur taint." \
    "Copiez le volume de l’ancien primaire de chaque base : ses dernières écritures ne sont peut-être que là." \
    "Alors seulement, car la suite les efface, réinstallez cette machine, sans la rajouter au cluster." \
    "Retirez le taint quand le lien fonctionne, et que les primaires de B sont Ready et pas Terminating." \
    "Laissez les primaires sur B, qui a maintenant la majorité d’etcd." \
    "Un réplica de A qui reste « Fenced » est à recréer, ce qui efface son volume : voyez l’étape 7 du guide."
}

# ======================================================================================
# Les remèdes
# ======================================================================================

# Annule l’étape 3, par exemple parce que A est revenu.
remedy_resume() {
  identify_this_machine
  require_survivor
  if [[ ! -f $PARKED_MANIFESTS/etcd.yaml ]]; then
    stop "l’étape 3 n’a rien arrêté sur $my_name."
  fi
  require_depot
  if [[ -e $restored_mark && ! -e $RECOVERED_MARK ]]; then
    stop "l’étape 4 est faite sur $first_name : $my_name relancerait l’ancien cluster." \
      "Après l’étape 5, lancez ici « reprise.sh rejoindre »."
  fi
  find_data_folder
  if [[ ! -d $data_folder/member ]]; then
    stop "$data_folder/member manque, et etcd démarrerait vide : terminez « reprise.sh repartir »."
  fi
  # Ce membre va peut-être recevoir des écritures : sa copie serait périmée.
  run rm --force "$exchange/$my_name.db"
  start_control_plane
  succeed "si vous renoncez à la reprise, remettez l’ancienne configuration du load balancer."
}

# Remet à neuf une machine qui a déjà servi, ou sur laquelle kubeadm a échoué.
remedy_reset() {
  local members
  identify_this_machine
  if is_among "$my_name" "${survivors[@]}"; then
    stop "$my_name est un survivant : ses données sont peut-être les seules."
  fi
  find_data_folder "$backup"
  read_etcd_state
  if [[ $etcd_state == quorum ]]; then
    members=$(list_members | wc --lines)
    # Seule exception : le membre unique que laisse une étape 4b inachevée.
    if [[ ! -e $UNFINISHED_MARK || $members != 1 ]]; then
      stop "$my_name est un membre en service, avec son quorum."
    fi
  fi
  reset_machine
  succeed "reprenez l’étape qui a échoué."
}

# Un ajout inachevé laisse un membre d’etcd, qui empêche de recommencer. Le Node reste :
# ses pods tournent peut-être encore.
remedy_forget() {
  local name=$1 member_id
  identify_this_machine
  require_first_machine
  require_recovered
  if [[ $name == "$my_name" ]] || ! is_among "$name" "${final_names[@]}"; then
    stop "« $name » n’est pas une autre machine de SURVIVANTS ou de NEUFS."
  fi
  require_site_a_off
  read_etcd_state
  if [[ $etcd_state != quorum ]]; then
    stop "sans quorum, etcd ne peut retirer personne. Relancez l’etcd de $name, ou bien éteignez $name," \
      "passez-le dans PERDUS, mettez $my_name dans SURVIVANTS, et reprenez à l’étape 1."
  fi
  member_id=$(list_members | matches "^\w+(?=,.*//\Q${address_of[$name]}\E:2380)")
  confirm "$name va quitter etcd. Retour en arrière : « reprise.sh rejoindre » sur $name."
  if [[ -n $member_id ]]; then
    run local_etcdctl member remove "$member_id"
  fi
  succeed "« reprise.sh rejoindre » sur $name. Si vous renoncez à cette machine, éteignez-la," \
    "passez-la dans PERDUS, et refaites les étapes 2 et 5, ce qui retire son Node."
}

# Laisse la VIP à une autre machine, le temps d’y lancer « verifier ».
remedy_yield() {
  local file=$1
  identify_this_machine
  require_recovered
  if [[ $file == */* || ! -f $MANIFESTS/$file ]] || is_among "${file%.yaml}" "${CORE_PODS[@]}"; then
    stop "donnez le nom du manifeste de la VIP, dans $MANIFESTS."
  fi
  yielded_manifest=$STATE/$file
  run mv "$MANIFESTS/$file" "$yielded_manifest"
  echo "$file est retiré pour six minutes ; Ctrl+C le remet aussitôt."
  run sleep "$WAIT_SECONDS"
  run mv "$yielded_manifest" "$MANIFESTS/"
  succeed "« reprise.sh verifier » sur la machine suivante."
}

# ======================================================================================
# Les contrôles
# ======================================================================================

# Les contrôles de l’étape 1, que les étapes 3 et 4b refont.
require_ready_for_recovery() {
  require_programs etcd etcdctl etcdutl kubeadm kubectl curl openssl pgrep tar
  require_depot
  if ((${#lost_addresses[@]} == 0)); then
    stop "PERDUS est vide dans $settings_file."
  fi
  if is_among "$my_name" "${survivors[@]}"; then
    require_usable_survivor
  else
    require_usable_new_machine
  fi
  require_free_space
}

require_usable_survivor() {
  local member_name peer_url
  require_supported_control_plane
  member_name=$(manifest_flag etcd name)
  peer_url=$(manifest_flag etcd initial-advertise-peer-urls)
  if [[ $member_name != "$my_name" || $peer_url != "https://$my_address:2380" ]]; then
    stop "SURVIVANTS dit $my_name=$my_address, mais ce membre d’etcd est $member_name, sur $peer_url."
  fi
  require_same_etcd_version "$(manifest_of etcd)"
  require_valid_certificates
  find_data_folder
  require_no_quorum
  require_site_a_off

  local revision members
  if [[ $etcd_state == stopped ]]; then
    warn "etcd est arrêté ici : vérifiez vous-même que PERDUS et SURVIVANTS citent tous ses membres."
    revision=$(revision_of "$data_folder/member/snap/db")
  else
    members=$(etcd_http "$peer_url/members")
    require_listed_members "$members"
    revision=$(matches '^etcd_debugging_mvcc_current_revision \K.*' <<< "$etcd_metrics")
    # Les grands nombres arrivent en notation scientifique.
    printf -v revision '%.0f' "$revision"
  fi
  echo "$my_name : révision $revision, données dans $data_folder"
  # Sinon, un autre survivant ou le journal peut en savoir plus : l’étape 4a tranchera.
  if [[ $etcd_state != stopped ]] && ((${#survivors[@]} == 1)); then
    require_newer_than_backup "$revision"
  fi
}

require_usable_new_machine() {
  find_data_folder "$backup"
  require_no_quorum
  if ! is_new_machine; then
    stop "$my_name n’est pas neuf. Si c’est un survivant, déclarez-le ; sinon, « reprise.sh ranger »."
  fi
  require_site_a_off
  if ((${#survivors[@]} > 0)); then
    return
  fi
  local file
  for file in etcd.db etcd.yaml cluster.yaml fichiers.tar membres.txt; do
    if [[ ! -s $backup/$file ]]; then
      stop "$backup/$file manque : choisissez une autre SAUVEGARDE."
    fi
  done
  require_same_etcd_version "$backup/etcd.yaml"
  require_listed_members "$(< "$backup/membres.txt")"
}

require_able_to_run_pods() {
  require_programs kubelet systemctl
  find_runtime
  if ! ask_runtime_for_containers '.+' > /dev/null; then
    stop "le runtime de conteneurs ne répond pas : démarrez-le, ou donnez --cri-socket dans KUBEADM."
  fi
  if [[ -n $patches && ! -d $patches ]]; then
    stop "le dossier $patches, que KUBEADM donne à --patches, manque sur cette machine."
  fi
}

require_visible_containers() {
  find_runtime
  if ! list_containers '.+' > /dev/null; then
    stop "des pods tournent, mais le runtime de conteneurs ne répond pas." \
      "Démarrez-le, ou redémarrez la machine, puis recommencez."
  fi
}

# Un pod tué n’a pas rendu sa VIP, et keepalived peut aussi être un service de la machine.
require_no_vip() {
  local host addresses address own_address
  if $is_dry_run || [[ ! -f $KUBERNETES/admin.conf || ! -f $(manifest_of kube-apiserver) ]]; then
    return
  fi
  host=$(matches 'server: https://\K[^:/\s]+' "$KUBERNETES/admin.conf")
  own_address=$(manifest_flag kube-apiserver advertise-address)
  if ! addresses=$(timeout 10 getent ahostsv4 "$host" | matches '^\S+(?=\s+STREAM)'); then
    warn "$host ne se résout pas : vérifiez vous-même que cette machine ne porte plus de VIP."
  fi
  for address in $addresses; do
    if [[ $address != "$own_address" && $(ip -4 -oneline address show scope global) == *" inet $address/"* ]]; then
      stop "les pods statiques sont arrêtés, mais $my_name porte encore $address, l’adresse du point d’entrée." \
        "Désactivez le service qui la pose, s’il y en a un, redémarrez la machine, puis recommencez."
    fi
  done
}

# Une machine de A qui refuse la connexion est allumée : son etcd peut démarrer à tout moment.
require_site_a_off() {
  local address answers probed=()
  for address in "${lost_addresses[@]}"; do
    if is_among "$address" "${address_of[@]}"; then
      warn "une machine neuve a repris $address : vérifiez vous-même que l’ancienne est éteinte."
    else
      probed+=("$address")
    fi
  done
  answers=$(
    for address in "${probed[@]}"; do
      probe "$address" 2380 &
      probe "$address" 6443 &
    done
    wait
  )
  if [[ -n $answers ]]; then
    stop "le site A n’est pas éteint." "$(sort <<< "$answers")" \
      "Avant l’étape 4 : s’il fonctionne, gardez-le, il a peut-être des écritures plus récentes ;" \
      "« reprise.sh relancer » annule l’étape 3. Après l’étape 4 : éteignez-le pour de bon."
  fi
  if ((${#probed[@]} > 0)); then
    echo "Aucune réponse de ${probed[*]}."
  fi
}

require_no_quorum() {
  local alarm
  read_etcd_state
  if [[ $etcd_state == stopped ]]; then
    return
  fi
  alarm=$(etcd_http "$metrics_url/health" | matches 'ALARM \K\w+')
  if [[ -n $alarm ]]; then
    warn "etcd a une alarme $alarm."
  fi
  if [[ $etcd_state == quorum && -e $UNFINISHED_MARK ]]; then
    stop "etcd a son quorum sur $my_name, mais kubeadm n’y a pas fini." "$AFTER_UNFINISHED_KUBEADM"
  elif [[ $etcd_state == quorum ]]; then
    stop "etcd a son quorum sur $my_name : il n’y a rien à reprendre. N’éteignez rien."
  fi
  # NOSPACE ne met pas les données en doute : l’étape 5 dira comment la lever.
  if [[ -n $alarm && $alarm != NOSPACE ]]; then
    stop "les données de $my_name sont douteuses. Éteignez-le, et passez-le dans PERDUS."
  fi
}

require_no_alarm() {
  local alarms
  alarms=$(local_etcdctl alarm list)
  if [[ -n $alarms ]]; then
    stop "etcd refuse d’écrire : $alarms" "Pour NOSPACE, libérez de la place, puis recommencez :" \
      "etcdctl ${CLIENT_TLS[*]} defrag" "etcdctl ${CLIENT_TLS[*]} alarm disarm"
  fi
}

# Un membre oublié ne serait ni surveillé, ni comparé aux autres survivants.
require_listed_members() {
  local addresses address name known=("${lost_addresses[@]}")
  for name in "${survivors[@]}"; do
    known+=("${address_of[$name]}")
  done
  addresses=$(matches '//\K[^/", ]+(?=:2380)' <<< "$1")
  if [[ -z $addresses ]]; then
    stop "la liste des membres d’etcd est illisible : $1"
  fi
  while read -r address; do
    if ! is_among "$address" "${known[@]}"; then
      stop "le membre $address n’est ni dans PERDUS ni dans SURVIVANTS."
    fi
  done <<< "$addresses"
}

require_newer_than_backup() {
  local revision=$1 backup_revision
  if ! backup_revision=$(revision_of "$backup/etcd.db" 2> /dev/null); then
    warn "aucune sauvegarde lisible dans $backup."
  elif ((revision < backup_revision)); then
    stop "base plus ancienne que la sauvegarde (révision $revision contre $backup_revision)." \
      "Éteignez les survivants, passez-les dans PERDUS, et reprenez à l’étape 1."
  fi
}

require_kubeadm_machine() {
  local sign
  for sign in RKE2=/etc/rancher/rke2 k3s=/etc/rancher/k3s "OpenShift=$KUBERNETES/static-pod-resources"; do
    if [[ -d ${sign#*=} ]]; then
      stop "${sign%%=*} n’est pas pris en charge (${sign#*=} existe) : suivez la procédure de l’éditeur."
    fi
  done
}

require_supported_control_plane() {
  local etcd_servers address port log_folder
  if [[ ! -f $(manifest_of kube-apiserver) ]]; then
    stop "cette machine n’est pas un control plane de kubeadm : $MANIFESTS/kube-apiserver.yaml manque."
  fi
  etcd_servers=$(manifest_flag kube-apiserver etcd-servers)
  if [[ ! -f $(manifest_of etcd) ]]; then
    stop "un etcd externe n’est pas pris en charge : l’API utilise $etcd_servers, et etcd.yaml manque."
  fi
  address=$(manifest_flag kube-apiserver advertise-address)
  require_ipv4 "$address"
  port=$(manifest_flag kube-apiserver secure-port)
  if [[ $port != 6443 ]]; then
    stop "une API sur le port $port n’est pas prise en charge : le script attend 6443."
  fi
  log_folder=$(manifest_flag etcd wal-dir)
  if [[ -n $log_folder ]]; then
    stop "un journal d’etcd séparé (--wal-dir) n’est pas pris en charge."
  fi
  if [[ ! -f $PKI/etcd/peer.crt ]]; then
    stop "des certificats hors de $PKI ne sont pas pris en charge."
  fi
}

require_ipv4() {
  local byte='(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])'
  if [[ $1 == *:*:* ]]; then
    stop "IPv6 n’est pas pris en charge : $1."
  fi
  if [[ ! $1 =~ ^($byte\.){3}$byte$ ]]; then
    stop "« $1 » n’est pas une adresse IPv4."
  fi
}

# Une autre version d’etcd pourrait convertir les données, ou les refuser.
require_same_etcd_version() {
  local manifest=$1 wanted found
  wanted=$(matches 'image: .*:v?\K3\.\d+' "$manifest")
  for found in "$(etcd --version)" "$(etcdutl version)"; do
    if [[ -z $wanted || $found != *"ersion: $wanted."* ]]; then
      stop "le cluster utilise etcd ${wanted:-de version inconnue}, mais cette machine a ${found%%$'\n'*}."
    fi
  done
}

# Un certificat expiré ne se verrait qu’après le point de non-retour, par une API muette.
require_valid_certificates() {
  local file certificate expired=()
  for file in "$PKI"/{apiserver*,front-proxy-client,etcd/server,etcd/peer}.crt \
    "$KUBERNETES"/{admin,controller-manager,scheduler}.conf; do
    if [[ $file == *.conf ]]; then
      certificate=$(matches 'client-certificate-data: \K\S+' "$file" | base64 --decode)
    else
      certificate=$(< "$file")
    fi
    if [[ -n $certificate ]] && ! openssl x509 -noout -checkend 3600 <<< "$certificate" > /dev/null; then
      expired+=("$file")
    fi
  done
  if ((${#expired[@]} > 0)); then
    stop "certificats expirés, ou qui expirent dans l’heure :" "${expired[@]}" \
      "Renouvelez-les, puis recommencez :" "kubeadm certs renew all"
  fi
}

# Il y aura jusqu’à trois exemplaires des données : l’original, sa copie et la base restaurée.
require_free_space() {
  local folder size free needed_megabytes=1
  for folder in "$data_folder/member" "$backup"; do
    if [[ -d $folder ]]; then
      size=$(du --summarize --dereference --block-size 1M "$folder" | cut --fields 1)
      needed_megabytes=$((needed_megabytes + 3 * size))
    fi
  done
  for folder in /var/lib "$depot"; do
    free=$(df --output=avail --block-size 1M "$folder" | tail --lines 1)
    if ((free < needed_megabytes)); then
      stop "il faut $needed_megabytes Mo libres dans $folder."
    fi
  done
}

require_depot() {
  local mode mount_point
  if [[ ! -d $depot ]]; then
    stop "le dossier partagé $depot n’existe pas : montez-le, ou corrigez DEPOT."
  fi
  mode=$(stat --dereference --format %a "$depot")
  if ((8#$mode & 8#022)); then
    stop "d’autres que root peuvent écrire dans $depot (droits $mode)."
  fi
  # Un point de montage vide accepterait les sauvegardes, qui seraient perdues avec la machine.
  mount_point=$(findmnt --noheadings --output TARGET --target "$depot" || (($? == 1)))
  if [[ ${mount_point:-/} == / ]]; then
    stop "$depot est sur le disque de cette machine : montez-y le dossier partagé."
  fi
}

# Lire un Secret prouve à la fois que les données sont là et que l’API les déchiffre.
require_witness() {
  show local_kubectl get secret "${witness#*/}" --namespace "${witness%/*}"
  if ! local_kubectl get secret "${witness#*/}" --namespace "${witness%/*}"; then
    stop "l’API de cette machine ne rend pas le Secret $witness : voyez l’erreur ci-dessus, et TEMOIN."
  fi
}

require_all_voters() {
  local members voters expected
  show local_etcdctl member list
  members=$(list_members)
  echo "$members"
  # La dernière colonne dit si le membre n’est encore qu’un learner, qui ne vote pas.
  voters=$(matches '//\K[\d.]+(?=:2380.*false$)' <<< "$members" | sort)
  expected=$(printf '%s\n' "${address_of[@]}" | sort)
  if [[ $voters != "$expected" ]]; then
    stop "les votants d’etcd ne sont pas ${final_names[*]} : terminez « reprise.sh rejoindre »."
  fi
}

require_programs() {
  local program
  for program in "$@"; do
    if ! command -v "$program" > /dev/null; then
      stop "le programme $program manque."
    fi
  done
}

require_survivor() {
  if ! is_among "$my_name" "${survivors[@]}"; then
    stop "cette commande est pour un survivant, pas pour $my_name."
  fi
}

require_first_machine() {
  if [[ $my_name != "$first_name" ]]; then
    stop "cette commande est pour $first_name, pas pour $my_name."
  fi
}

require_recovered() {
  if [[ ! -e $RECOVERED_MARK ]]; then
    stop "$my_name n’est pas encore dans le nouveau cluster : terminez l’étape 4, ou « reprise.sh rejoindre »."
  fi
}

# ======================================================================================
# etcd et le control plane
# ======================================================================================

# Donne à etcd_state l’une des valeurs stopped, quorum et no-quorum.
read_etcd_state() {
  local attempt
  for attempt in 1 2 3 4 5; do
    if ! is_etcd_running; then
      etcd_state=stopped
      return
    fi
    metrics_url=$(manifest_flag etcd listen-metrics-urls)
    metrics_url=${metrics_url:-https://127.0.0.1:2379}
    metrics_url=${metrics_url%%,*}
    if etcd_metrics=$(etcd_http "$metrics_url/metrics" 2>&1); then
      case $(matches '^etcd_server_has_leader \K.*' <<< "$etcd_metrics") in
        1) etcd_state=quorum ;;
        0) etcd_state=no-quorum ;;
        *) break ;;
      esac
      return
    fi
    sleep "$attempt"
  done
  stop "etcd tourne, mais $metrics_url ne dit pas s’il a son quorum." "Dernière ligne : ${etcd_metrics##*$'\n'}"
}

# Donne à data_folder le dossier que monte etcd ou, sur une machine neuve, celui que lui
# donnera la configuration de kubeadm gardée dans le dossier $1.
find_data_folder() {
  local configuration=${1:-}/cluster.yaml manifest mount_path volume
  manifest=$(manifest_of etcd)
  data_folder=/var/lib/etcd
  if [[ -f $manifest ]]; then
    mount_path=$(manifest_flag etcd data-dir)
    volume=$(manifest_field "$manifest" "{.spec.containers[0].volumeMounts[?(@.mountPath=='$mount_path')].name}")
    data_folder=$(manifest_field "$manifest" "{.spec.volumes[?(@.name=='$volume')].hostPath.path}")
  elif [[ -f $configuration ]]; then
    data_folder=$(matches '^\s*dataDir: \K\S+' "$configuration")
  fi
  if [[ $data_folder != /?* ]]; then
    stop "le dossier de données d’etcd est introuvable : --data-dir doit être un volume hostPath."
  fi
}

# Écarter un manifeste ne suffit pas : un kubelet qui n’a joint aucune API depuis son
# démarrage n’arrête aucun pod. On arrête donc le kubelet, puis les pods par le runtime.
stop_control_plane() {
  local manifests=("$MANIFESTS"/*) declared_uids
  run mkdir --parents "$MANIFESTS" "$PARKED_MANIFESTS" "$work"
  if ((${#manifests[@]} > 0)); then
    run mv "${manifests[@]}" "$PARKED_MANIFESTS/"
  fi
  # Une coupure de courant ne doit pas remettre les manifestes en place.
  run sync "$MANIFESTS" "$PARKED_MANIFESTS"
  run systemctl stop kubelet
  require_visible_containers
  # L’UID d’un pod statique est une empreinte sans tirets, sauf si son manifeste en donne un.
  declared_uids=$(find -L "$PARKED_MANIFESTS" -type f -exec cat {} + 2> /dev/null || true)
  declared_uids=$(matches '\buid"?: \W?\K[\w-]+' <<< "$declared_uids" | tr '\n' '|')
  stop_pods "des pods statiques" "${declared_uids}[0-9a-f]{32}"
}

# Dans cet ordre, « relancer » peut finir ce qu’un Ctrl+C a interrompu.
start_control_plane() {
  run systemctl start kubelet
  run mv "$PARKED_MANIFESTS"/* "$MANIFESTS/"
}

# Supprimer un Node fait recréer ses pods ailleurs. Sur une machine encore allumée, ceux
# d’un StatefulSet tourneraient alors deux fois.
delete_lost_nodes() {
  local nodes members name lost=()
  nodes=$(local_kubectl get nodes --selector "$CONTROL_PLANE_ROLE" --output 'jsonpath={.items[*].metadata.name}')
  members=$(list_members)
  for name in $nodes; do
    if [[ $members == *", $name, "* ]]; then
      continue
    elif is_among "$name" "${survivors[@]}" || has_running_kubelet "$name"; then
      echo "Les pods de $name tournent peut-être : gardez son Node, et n’y posez pas le taint out-of-service."
    else
      lost+=("$name")
    fi
  done
  if ((${#lost[@]} > 0)); then
    confirm "Attention : $BEFORE_REOPEN" "Ces Nodes vont être supprimés : ${lost[*]}. Ne confirmez qu’après cette copie."
    # A a pu revenir pendant la confirmation.
    require_site_a_off
    run local_kubectl delete node "${lost[@]}" --ignore-not-found
  fi
}

# --force-new-cluster fait d’un membre un cluster à lui seul, qui applique son journal.
# Cet etcd n’ouvre aucun port : il n’a que deux sockets, dans un dossier réservé à root,
# et y exige un certificat. S’il réussit, database désigne la base qu’il a complétée.
replay_log() {
  local folder=$work/copie log=$work/etcd.log quota failure
  quota=$(manifest_flag etcd quota-backend-bytes)
  local command=(etcd --data-dir "$folder" --force-new-cluster --quota-backend-bytes "${quota:-0}"
    --listen-client-urls unixs://client:0 --advertise-client-urls unixs://client:0
    --cert-file "$PKI/etcd/server.crt" --key-file "$PKI/etcd/server.key"
    --client-cert-auth --trusted-ca-file "$PKI/etcd/ca.crt" --enable-grpc-gateway=false
    --listen-peer-urls unixs://peer:0
    --peer-cert-file "$PKI/etcd/peer.crt" --peer-key-file "$PKI/etcd/peer.key"
    --peer-client-cert-auth --peer-trusted-ca-file "$PKI/etcd/ca.crt")
  # Sans journal, etcd ne s’arrête pas : il attend indéfiniment.
  if ! compgen -G "$data_folder/member/wal/*.wal" > /dev/null; then
    stop "$data_folder/member/wal ne contient aucun journal. S’il est perdu : « reprise.sh copier --sans-journal »."
  fi
  run mkdir "$folder"
  run cp --recursive --dereference "$data_folder/member" "$folder/"
  show "${command[@]}"
  if $is_dry_run; then
    return
  fi
  env --ignore-environment --chdir "$work" PATH="$PATH" "${command[@]}" &> "$log" &
  temporary_etcd=$!
  wait_for "la relecture du journal" has_replay_ended "$log"

  if grep --quiet 'ready to serve client requests' "$log"; then
    stop_temporary_etcd
    database=$folder/member/snap/db
    return
  fi
  stop_temporary_etcd
  # La seule erreur connue : le journal est plus court que la base, qui a donc tout.
  # Selon sa version, etcd le dit par une panique ou par une erreur.
  failure=$(matches '^panic: \w+ \Kstate.commit \d+ is out of range .*' "$log")
  if [[ -z $failure ]]; then
    failure=$(matches '"fatal".*\Kadjusted commit index \d+ exceeds the last WAL entry index \d+' "$log")
  fi
  if [[ -z $failure ]]; then
    stop "etcd n’a pas relu le journal, pour une raison inconnue. Les données de $my_name sont intactes." \
      "Dernière ligne de $log : $(last_message "$log")" \
      "Corrigez la cause, puis recommencez. Si le journal est détruit : « reprise.sh copier --sans-journal »."
  fi
  warn "journal plus court que la base ($failure) : la copie prend la base seule."
}

has_replay_ended() {
  if grep --quiet 'ready to serve client requests' "$1" || ! kill -0 "$temporary_etcd"; then
    return 0
  fi
  last_message "$1"
  return 1
}

# etcd finit d’écrire sa base en s’arrêtant. Son code de sortie est celui du signal.
stop_temporary_etcd() {
  if [[ -n $temporary_etcd ]]; then
    kill "$temporary_etcd" 2> /dev/null || true
    wait "$temporary_etcd" || true
    temporary_etcd=
  fi
}

# Désigne par database la copie qui a la plus grande révision.
choose_most_advanced_copy() {
  local name copy answer revision own_revision best_revision=-1
  for name in "${survivors[@]}"; do
    copy=$exchange/$name.db
    answer=$(probe "${address_of[$name]}" 2380)
    if [[ ! -f $copy || $answer == *répond* || -z $(find "$copy" -mtime -1) ]]; then
      stop "étape 3 à faire sur $name : il faut son etcd arrêté, et une copie de moins d’un jour."
    fi
    revision=$(revision_of "$copy")
    echo "$name : révision $revision"
    if ((revision > best_revision)); then
      best_revision=$revision
      database=$copy
    fi
  done
  if [[ -d $data_folder/member ]]; then
    own_revision=$(revision_of "$data_folder/member/snap/db")
    if ((own_revision > best_revision)); then
      stop "étape 3 à faire sur $my_name : ses données ont avancé depuis la copie."
    fi
  fi
  require_newer_than_backup "$best_revision"
}

# Kubelets et contrôleurs ont pu voir des révisions que cette base n’a pas. Avancer la
# révision d’un milliard, et déclarer le passé compacté, les oblige à tout relire.
restore_database() {
  local peer_url=https://$my_address:2380
  local incoming=$data_folder/nouveau-${work##*/} outgoing=$data_folder/ancien-${work##*/}
  run mkdir --parents "$work" "$data_folder"
  run etcdutl snapshot restore "$@" --data-dir "$work/nouveau" --name "$my_name" \
    --initial-cluster "$my_name=$peer_url" --initial-advertise-peer-urls "$peer_url" \
    --initial-cluster-token "reprise-${work##*/}" \
    --bump-revision 1000000000 --mark-compacted
  # A a pu revenir pendant la confirmation ou la restauration.
  require_site_a_off
  run mv "$work/nouveau/member" "$incoming"
  # Ces renommages restent sur un même disque : Ctrl+C ne laisse pas une moitié de base.
  if [[ -d $data_folder/member ]]; then
    run mv "$data_folder/member" "$outgoing"
    run mv "$incoming" "$data_folder/member"
    run mv "$outgoing" "$work/member"
  else
    run mv "$incoming" "$data_folder/member"
  fi
}

reset_machine() {
  local path kept=() moved=() way_back="tar -xPf $work/configuration.tar && systemctl restart kubelet"
  for path in "$KUBERNETES" "$PARKED_MANIFESTS" "$UNFINISHED_MARK" "$RECOVERED_MARK" \
    /var/lib/kubelet/{*.yaml,*.env,pki}; do
    if [[ -e $path ]]; then
      kept+=("$path")
    fi
  done
  if [[ -d $data_folder/member ]]; then
    way_back="mv $work/member $data_folder/ && $way_back"
  fi
  if [[ -e $RECOVERED_MARK ]]; then
    warn "$my_name est membre du nouveau cluster, et ses données sont peut-être les seules à jour." \
      "Si son etcd est seulement arrêté, ne confirmez pas : relancez-le."
  fi
  confirm "$my_name va être remis à neuf : ses pods s’arrêtent, ses données et sa configuration sont écartées." \
    "Retour en arrière : $way_back"

  run mkdir --parents "$work" "$KUBERNETES"
  run tar --create --absolute-names --file "$work/configuration.tar" "${kept[@]}"
  stop_control_plane
  # « kubeadm reset » réussit même s’il n’a pas pu les arrêter.
  stop_pods "des autres pods" '.+'
  if [[ -d $data_folder/member ]]; then
    run mv "$data_folder/member" "$work/member"
  fi
  for path in "$KUBERNETES"/*; do
    if [[ $patches/ != "$path"/* ]]; then
      moved+=("$path")
    fi
  done
  run mv "${moved[@]}" "$PARKED_MANIFESTS" "$work/"
  run rm --force "$UNFINISHED_MARK" "$RECOVERED_MARK"
  run mkdir --parents "$MANIFESTS"
  run kubeadm reset phase cleanup-node ${runtime_socket:+"--cri-socket=$runtime_socket"}
}

# Les contrôles préalables de kubeadm, avec la configuration gardée dans le dossier $1.
# Ils téléchargent les images qui manquent : leur registre était peut-être sur A.
run_preflight() {
  local ignored command
  if [[ ! -s $1/cluster.yaml ]]; then
    warn "$1/cluster.yaml manque : kubeadm ne contrôlera cette machine qu’à l’étape 6."
    return
  fi
  ignored=$(list_ignored_checks)
  if ! is_new_machine; then
    # La remise à neuf libérera ces ports et ces fichiers.
    ignored+=$(printf ',Port-%s' 2379 2380 6443 10250 10257 10259)
    ignored+=$(printf ',FileAvailable--etc-kubernetes-manifests-%s.yaml' "${CORE_PODS[@]}")
  fi
  command=(kubeadm init phase preflight --config /dev/fd/0 --ignore-preflight-errors "$ignored")
  show "${command[@]}"
  if ! $is_dry_run && ! print_init_configuration "$1" | "${command[@]}"; then
    stop "kubeadm refuse cette machine : corrigez ce qu’il signale ci-dessus, puis recommencez." \
      "Pour passer outre à un contrôle, donnez --ignore-preflight-errors dans KUBEADM."
  fi
}

# $1 dit que faire si kubeadm échoue.
run_kubeadm() {
  local command=(kubeadm "${@:2}" --node-name "$my_name" --ignore-preflight-errors "$(list_ignored_checks)")
  show "${command[@]}"
  if ! $is_dry_run && ! (umask 022 && "${command[@]}"); then
    stop "kubeadm a échoué : son erreur est juste au-dessus." "$1"
  fi
  run mv "$UNFINISHED_MARK" "$RECOVERED_MARK"
}

# Le dossier de données n’est pas vide après une restauration, ni sur un disque dédié.
list_ignored_checks() {
  echo "${ignored_checks}DirAvailable-${data_folder//\//-}"
}

# Avec --config, kubeadm refuse --cri-socket et --patches : ils vont dans le fichier.
print_init_configuration() {
  local file=${1:-$backup}/cluster.yaml
  cat "$file"
  grep --max-count 1 '^apiVersion: kubeadm' "$file"
  echo "kind: InitConfiguration"
  echo "localAPIEndpoint: {advertiseAddress: $my_address}"
  echo "nodeRegistration: {name: '$my_name', criSocket: '$cri_socket'}"
  echo "patches: {directory: '$patches'}"
}

# ======================================================================================
# Le runtime de conteneurs
# ======================================================================================

# Donne à runtime la commande qui parle au runtime du kubelet : crictl ou, à défaut, ctr.
find_runtime() {
  local file
  runtime_socket=$cri_socket
  for file in /var/lib/kubelet/{kubeadm-flags.env,instance-config.yaml,config.yaml}; do
    if [[ -z $runtime_socket && -f $file ]]; then
      runtime_socket=$(matches '(runtime-endpoint=|RuntimeEndpoint: )"?\K(unix://)?/[^"\s]+' "$file")
    fi
  done
  if command -v crictl > /dev/null; then
    runtime=(crictl --timeout 30s ${runtime_socket:+--config=/dev/null "--runtime-endpoint=$runtime_socket"})
  elif command -v ctr > /dev/null && [[ ${runtime_socket:-containerd} == *containerd* ]]; then
    runtime=(ctr --timeout 30s --namespace k8s.io ${runtime_socket:+"--address=${runtime_socket#unix://}"})
  else
    stop "le programme crictl manque. Avec containerd, ctr suffit."
  fi
}

# Les conteneurs en marche des pods dont l’UID correspond à l’expression $1.
ask_runtime_for_containers() {
  local containers tasks uid
  if [[ ${runtime[0]} == ctr ]]; then
    containers=$("${runtime[@]}" containers list --quiet \
      "labels.\"io.cri-containerd.kind\"==container,labels.\"$POD_UID\"~=\"^($1)\$\"") || return
    tasks=$("${runtime[@]}" tasks list) || return
    comm -12 <(sort <<< "$containers") <(matches '^\w+(?= +\d+ ++(?!STOPPED))' <<< "$tasks" | sort)
  elif [[ $1 == .+ ]]; then
    "${runtime[@]}" ps --quiet
  else
    containers=$("${runtime[@]}" ps --output json) || return
    for uid in $(matches "\"$POD_UID\":\s*\"\K($1)(?=\")" <<< "$containers" | sort --unique); do
      "${runtime[@]}" ps --quiet --label "$POD_UID=$uid" || return
    done
  fi
}

# Les conteneurs survivent à leur runtime. S’il est en panne, seuls les cgroups peuvent
# encore montrer qu’aucun pod ne tourne.
list_containers() {
  ask_runtime_for_containers "$1" || ! grep --quiet --no-messages kubepods /proc/[0-9]*/cgroup
}

# Arrête les pods dont l’UID correspond à l’expression $2, et attend de les voir arrêtés.
stop_pods() {
  local containers
  containers=$(list_containers "$2")
  signal_containers TERM "$GRACE_SECONDS" "$containers"
  wait_for "l’arrêt $1" have_pods_stopped "$2" $((SECONDS + GRACE_SECONDS))
}

# Passé l’instant $2, tue ce qui tourne encore.
have_pods_stopped() {
  local containers
  containers=$(list_containers "$1") || return
  if [[ -n $containers ]]; then
    if ((SECONDS >= $2)); then
      signal_containers KILL 0 "$containers"
    fi
    echo "conteneurs en marche : $(cut --characters 1-13 <<< "$containers" | paste --serial --delimiters ' ')"
    return 1
  fi
  if is_etcd_running || pgrep --exact kube-apiserver > /dev/null; then
    echo "etcd ou l’API tourne hors de ce runtime ; si cela dure, redémarrez la machine, puis recommencez"
    return 1
  fi
}

# ctr envoie le signal $1 ; crictl envoie TERM, puis KILL après $2 secondes. Un conteneur a
# pu finir entre-temps : c’est have_pods_stopped qui juge du résultat.
signal_containers() {
  local container command=("${runtime[@]}" stop --timeout "$2")
  if [[ ${runtime[0]} == ctr ]]; then
    command=("${runtime[@]}" tasks kill --signal "SIG$1")
  fi
  for container in $3; do
    show "${command[@]}" "$container"
  done
  if ! $is_dry_run; then
    xargs --no-run-if-empty --max-args 1 --max-procs 16 "${command[@]}" <<< "$3" > /dev/null || true
  fi
}

# ======================================================================================
# Les fichiers qui passent d’une machine à l’autre
# ======================================================================================

# Écrit dans le dossier $1 la configuration de kubeadm et les fichiers du control plane.
save_cluster_files() {
  local folder=$1 list files
  list=$(list_cluster_files | sort --unique)
  mapfile -t files <<< "$list"
  run tar --create --dereference --hard-dereference --directory / --file "$folder/fichiers.tar" "${files[@]#/}"
  run_into "$folder/cluster.yaml" local_kubectl get configmap kubeadm-config kubelet-config \
    --namespace kube-system --output 'jsonpath={range .items[*]}{.data.*}---{"\n"}{end}'
}

# Les autorités, les pods statiques ajoutés (une VIP, par exemple) et tout ce que montent
# les pods statiques. Un fichier monté qui manque arrête tout.
list_cluster_files() {
  local manifest pod mounts path files file
  local paths=("$PKI"/{ca,front-proxy-ca,etcd/ca}.{crt,key} "$PKI"/sa.{key,pub})
  find_data_folder
  for manifest in "$MANIFESTS"/*; do
    pod=$(manifest_field "$manifest" '{.metadata.name}')
    if is_among "$pod" "${CORE_PODS[@]}" && [[ $manifest != "$MANIFESTS/$pod.yaml" ]]; then
      stop "$manifest est un double de $pod.yaml, que le kubelet lit aussi : déplacez-le."
    fi
    mounts=$(manifest_field "$manifest" '{range .spec.volumes[*]}{.hostPath.path}{"\n"}{end}')
    paths+=("$manifest")
    mapfile -t -O "${#paths[@]}" paths <<< "$mounts"
  done
  mounts=$(print_kubeadm_configuration | matches 'hostPath: \K/.*')
  mapfile -t -O "${#paths[@]}" paths <<< "$mounts"

  for path in "${paths[@]}"; do
    if [[ -z $path ]] || belongs_to_machine "${path%/}"; then
      continue
    fi
    if [[ ! -e $path ]]; then
      stop "$path manque : sans lui, on ne peut pas recréer un control plane."
    fi
    files=$(find -L "$path" -type f)
    while read -r file; do
      if [[ -n $file ]] && ! belongs_to_machine "$file"; then
        echo "$file"
      fi
    done <<< "$files"
  done
}

# Ce que kubeadm recrée pour chaque machine, et ce qui appartient à son système.
belongs_to_machine() {
  case $1 in
    "$data_folder" | "$data_folder"/* | "$KUBERNETES"/tmp/*) ;;
    "$MANIFESTS"/etcd.yaml | "$MANIFESTS"/kube-apiserver.yaml) ;;
    "$MANIFESTS"/kube-controller-manager.yaml | "$MANIFESTS"/kube-scheduler.yaml) ;;
    "$KUBERNETES"/admin.conf | "$KUBERNETES"/super-admin.conf | "$KUBERNETES"/*kubelet.conf) ;;
    "$KUBERNETES"/controller-manager.conf | "$KUBERNETES"/scheduler.conf) ;;
    "$PKI"/apiserver.* | "$PKI"/apiserver-*-client.* | "$PKI"/front-proxy-client.*) ;;
    "$PKI"/etcd/server.* | "$PKI"/etcd/peer.* | "$PKI"/etcd/healthcheck-client.*) ;;
    /etc/ssl/certs | /etc/pki | /etc/pki/ca-trust | /etc/pki/tls/certs | /etc/ca-certificates) ;;
    /usr/share/ca-certificates | /usr/local/share/ca-certificates | /usr/libexec/kubernetes/*) ;;
    '' | /etc/hosts | /etc/localtime | /lib/modules | /var/lib/kubelet | /var/log | /var/log/*) ;;
    /dev | /dev/* | /proc | /proc/* | /sys | /sys/* | /run | /run/* | /var/run | /var/run/*) ;;
    *) return 1 ;;
  esac
}

# Les fichiers qu’une option ajoutée à la main donne à l’API : kubeadm ne la remettrait pas.
list_files_unknown_to_kubeadm() {
  local configuration paths path
  configuration=$(print_kubeadm_configuration)
  paths=$(matches '^\s*- .?--[\w-]+=\K/[\w./-]+' "$MANIFESTS/kube-apiserver.yaml")
  while read -r path; do
    case $path in
      "$PKI"/ca.crt | "$PKI"/etcd/ca.crt | "$PKI"/sa.* | "$PKI"/apiserver* | "$PKI"/front-proxy-*) continue ;;
    esac
    if [[ $configuration != *"$path"* ]]; then
      echo "$path"
    fi
  done <<< "$paths"
}

# Déballe à l’écart l’archive du dossier $1. Un pod statique, un exécutable ou un fichier
# hors de /etc/kubernetes pourrait finir par être lancé : rien de tel n’est installé sans
# que vous l’ayez relu.
unpack_cluster_files() {
  local archive=$1/fichiers.tar odd_entries sensitive_files
  odd_entries=$(tar --list --verbose --file "$archive" | matches '^[^-].*')
  if [[ -n $odd_entries ]]; then
    stop "$archive contient autre chose que des fichiers :" "$odd_entries"
  fi
  run mkdir --parents "$work/fichiers"
  run tar --extract --verbose --file "$archive" --directory "$work/fichiers"
  if $is_dry_run; then
    return
  fi
  sensitive_files=$(find "$work/fichiers" -type f \
    \( -perm /111 -o -path "$work/fichiers$MANIFESTS/*" -o ! -path "$work/fichiers$KUBERNETES/*" \))
  if [[ -n $sensitive_files ]]; then
    confirm "Ces fichiers viennent du dossier partagé et vont être installés. Relisez-les :" "$sensitive_files"
  fi
}

# Un fichier déjà présent est gardé : vous avez pu l’adapter à cette machine.
install_cluster_files() {
  local files file mode
  if $is_dry_run; then
    show install "$work/fichiers/…" /
    return
  fi
  files=$(find "$work/fichiers" -type f -printf '/%P\n')
  while read -r file; do
    if belongs_to_machine "$file"; then
      stop "l’archive contient $file, que ce script n’y met jamais : qui l’a modifiée ?"
    elif [[ ! -e $file ]]; then
      mode=$(stat --format %a "$work/fichiers$file")
      run install -D --mode "$mode" "$work/fichiers$file" "$file"
    elif cmp --silent "$work/fichiers$file" "$file"; then
      continue
    elif [[ $file == "$PKI"/* ]]; then
      stop "$file vient d’un autre cluster : « reprise.sh ranger », puis recommencez."
    elif grep --quiet EncryptionConfiguration "$work/fichiers$file"; then
      stop "$file diffère de celui du cluster : cette API ne lirait pas les Secrets. Écartez-le."
    else
      warn "$file est gardé, mais diffère de celui du cluster : $work/fichiers$file."
    fi
  done <<< "$files"
}

write_invitation() {
  revoke_invitation
  run mkdir --parents "$invitation" "$work"
  save_cluster_files "$invitation"
  # kubeadm n’a pas d’option --server : ce kubeconfig le mène à l’API locale.
  run_into "$work/local.conf" sed "s|server: .*|server: https://$my_address:6443|" "$KUBERNETES/admin.conf"
  run_into "$invitation/jeton.txt" kubeadm token create --print-join-command --kubeconfig "$work/local.conf"
  run rm "$work/local.conf"
}

revoke_invitation() {
  local token
  if [[ ! -f $invitation/jeton.txt ]]; then
    return
  fi
  token=$(read_invitation_token)
  if [[ -n $token ]]; then
    run local_kubectl delete secret "bootstrap-token-${token%.*}" --namespace kube-system --ignore-not-found
  fi
  run rm "$invitation/jeton.txt"
}

read_invitation_token() {
  matches ' --token \K[a-z0-9]{6}\.[a-z0-9]{16}\b' "$invitation/jeton.txt"
}

# ======================================================================================
# Les lectures
# ======================================================================================

# Toujours l’API de cette machine : le point d’entrée pourrait mener à l’ancien cluster.
local_kubectl() {
  NO_PROXY='*' kubectl --kubeconfig "$KUBERNETES/admin.conf" --server "https://$my_address:6443" \
    --request-timeout 30s "$@"
}

# Ne sert qu’à vérifier le point d’entrée, jamais à écrire.
entry_point_kubectl() {
  kubectl --kubeconfig "$KUBERNETES/admin.conf" --request-timeout 15s "$@"
}

entry_point_reports() {
  local metrics
  metrics=$(entry_point_kubectl get --raw /metrics) || return
  if ! grep --quiet --line-regexp --fixed-strings "$1" <<< "$metrics"; then
    echo "le point d’entrée mène à une autre machine"
    return 1
  fi
}

# Les 5 s qu’accorde etcdctl ne suffisent pas à une machine chargée. Un instantané n’a pas de délai.
local_etcdctl() {
  local delays=(--dial-timeout 30s --keepalive-timeout 30s)
  if [[ $1 != snapshot ]]; then
    delays+=(--command-timeout 30s)
  fi
  NO_PROXY='*' etcdctl "${CLIENT_TLS[@]}" "${delays[@]}" "$@"
}

# Une élection suffit à faire échouer cette lecture.
list_members() {
  local attempt
  for attempt in 1 2 3; do
    if local_etcdctl member list; then
      return
    fi
    sleep "$attempt"
  done
  stop "etcd ne donne pas la liste de ses membres : voyez l’erreur ci-dessus, puis recommencez."
}

# Le champ $2 du Node de cette machine, ou rien s’il n’existe pas. Le jeton $1 suffit à le lire.
read_own_node() {
  if ! $is_dry_run; then
    NO_PROXY='*' kubectl --kubeconfig /dev/null --server "https://${address_of[$first_name]}:6443" \
      --certificate-authority "$work/fichiers$PKI/ca.crt" --token "$1" --request-timeout 30s \
      get node "$my_name" --ignore-not-found --output "jsonpath=$2"
  fi
}

is_own_node_down() {
  local status
  status=$(read_own_node "$1" '{.status.conditions[?(@.type=="Ready")].status}') || return
  echo "le controller-manager n’a pas encore constaté l’arrêt de son kubelet"
  [[ $status != True ]]
}

# Une machine neuve peut porter le nom d’une machine perdue : son kubelet n’écoute pas encore.
has_running_kubelet() {
  is_among "$1" "${final_names[@]}" && [[ $(probe "${address_of[$1]}" 10250) == *répond* ]]
}

etcd_http() {
  curl --silent --show-error --max-time 10 --http1.1 --noproxy '*' "${CLIENT_TLS[@]}" "$1"
}

print_kubeadm_configuration() {
  local_kubectl get configmap kubeadm-config --namespace kube-system --output 'jsonpath={.data.*}'
}

# N’affiche rien si l’adresse $1 est muette sur le port $2.
probe() {
  local error status=0
  error=$(timeout 3 bash -c ": < /dev/tcp/$1/$2" 2>&1) || status=$?
  case $status:$error in
    0:*) echo "$1 répond sur le port $2." ;;
    124:* | *'No route to host'* | *'Network is unreachable'*) ;;
    *'Connection refused'*) echo "$1 refuse le port $2 : la machine est allumée, ou un pare-feu parle pour elle." ;;
    *) echo "$1, port $2 : ${error##*$'\n'}" ;;
  esac
}

# La révision est le compteur des écritures d’etcd.
revision_of() {
  local status="ce fichier manque"
  if [[ ! -f $1 ]] || ! status=$(etcdutl snapshot status --write-out json "$1" 2>&1); then
    stop "base illisible : $1" "Dernière ligne : $(last_message - <<< "$status")" \
      "Si son disque est bien monté, éteignez ce survivant et passez-le dans PERDUS."
  fi
  grep --only-matching --perl-regexp '"revision":\K\d+' <<< "$status"
}

# Le manifeste du pod $1, en service ou écarté par l’étape 3.
manifest_of() {
  if [[ -f $MANIFESTS/$1.yaml ]]; then
    echo "$MANIFESTS/$1.yaml"
  else
    echo "$PARKED_MANIFESTS/$1.yaml"
  fi
}

# La valeur de l’option $2 du pod $1, ou rien.
manifest_flag() {
  matches "^\s*- [\"']?--$2=\K[^\"'\s]*" "$(manifest_of "$1")" | tail --lines 1
}

# Avec --local, kubectl ne fait que lire le fichier $1, sans joindre d’API.
manifest_field() {
  kubectl patch --local --kubeconfig /dev/null --filename "$1" --type merge --patch '{}' --output "jsonpath=$2"
}

# Les passages qui correspondent à l’expression $1. N’en trouver aucun n’est pas une erreur.
matches() {
  grep --text --only-matching --perl-regexp -- "$@" || (($? == 1))
}

# La dernière ligne d’un journal, sans la pile d’appels qui suit une panique.
last_message() {
  sed --expression '/^goroutine /,$d' --expression '/^$/d' --expression 's/,"stacktrace":.*//' "$1" | tail --lines 1
}

# L’etcd de kubeadm, et non celui d’une application qui tournerait sur cette machine.
is_etcd_running() {
  pgrep --full "^[^ ]*etcd .*--peer-cert-file=$PKI/" > /dev/null
}

is_new_machine() {
  [[ ! -e $data_folder/member && ! -e $(manifest_of etcd) && ! -e $KUBERNETES/kubelet.conf ]]
}

is_among() {
  local wanted=$1 item
  shift
  for item in "$@"; do
    if [[ $item == "$wanted" ]]; then
      return 0
    fi
  done
  return 1
}

# ======================================================================================
# L’affichage, les confirmations et les arrêts
# ======================================================================================

# Affiche une commande telle qu’on pourrait la taper.
show() {
  local word line=+
  case $1 in
    local_etcdctl) set -- etcdctl "${CLIENT_TLS[@]}" "${@:2}" ;;
    local_kubectl) set -- kubectl --kubeconfig "$KUBERNETES/admin.conf" --server "https://$my_address:6443" "${@:2}" ;;
  esac
  for word in "$@"; do
    if [[ $word == *[\ \{\!\|]* ]]; then
      word=${word@Q}
    fi
    line+=" $word"
  done
  echo "$line"
}

run() {
  show "$@"
  if ! $is_dry_run; then
    "$@" || stop "la commande ${1#local_} a échoué (code $?) : son erreur est juste au-dessus."
  fi
}

# Comme run, mais la sortie va dans le fichier $1.
run_into() {
  local file=$1
  shift
  echo "$(show "$@") > $file"
  if ! $is_dry_run; then
    "$@" > "$file" || stop "la commande ${1#local_} a échoué (code $?) : son erreur est juste au-dessus."
  fi
}

# Répète une commande jusqu’à ce qu’elle réussisse, en montrant ce qui la fait échouer.
wait_for() {
  local subject=$1 output deadline=$((SECONDS + WAIT_SECONDS)) next_report=$((SECONDS + 10))
  shift
  echo "J’attends $subject (six minutes au plus ; Ctrl+C est sans risque)."
  if $is_dry_run; then
    return
  fi
  until output=$("$@" 2>&1); do
    if ((SECONDS >= deadline)); then
      stop "j’ai attendu $subject en vain. Voyez aussi /var/log/pods." "Dernière ligne : ${output##*$'\n'}"
    fi
    if ((SECONDS >= next_report)); then
      echo "  Pas encore : ${output##*$'\n'}"
      next_report=$((SECONDS + 30))
    fi
    sleep 2
  done
}

# Taper le nom de la machine protège aussi d’une erreur de terminal.
confirm() {
  local answer
  printf '%s\n' "$@"
  if $is_dry_run; then
    return
  fi
  echo "Pour confirmer, tapez le nom de cette machine ($my_name) :"
  if ! read -r answer || [[ $answer != "$my_name" ]]; then
    stop "vous n’avez pas confirmé."
  fi
}

succeed() {
  printf 'Suite : '
  printf '%s\n' "$@"
  if $is_dry_run; then
    echo "Simulation terminée : rien n’a été modifié."
  else
    echo OK
  fi
}

warn() {
  printf 'Attention : '
  printf '%s\n' "$@"
}

stop() {
  printf 'STOP : ' >&2
  printf '%s\n' "$@" >&2
  exit "$EXPLAINED"
}

# Une erreur que le script ne prévoit pas arrête tout : il ne devine pas.
on_error() {
  local status=$1 line=$2
  if ((status != EXPLAINED)); then
    stop "erreur imprévue (code $status) à la ligne $line du script : son message est juste au-dessus."
  fi
  exit "$EXPLAINED"
}

on_interrupt() {
  if [[ -e $UNFINISHED_MARK ]]; then
    stop "interrompu, et kubeadm n’a pas fini." "$AFTER_UNFINISHED_KUBEADM"
  fi
  stop "interrompu. Vous pouvez relancer la même commande."
}

# Même après Ctrl+C, ou si le terminal se ferme.
on_exit() {
  local status=$?
  stop_temporary_etcd
  if [[ -f $yielded_manifest ]]; then
    mv "$yielded_manifest" "$MANIFESTS/"
  fi
  # Si le signal arrive pendant qu’il lit un $(…), bash 5.2 quitte sans appeler on_interrupt.
  if ((status != 0 && status != EXPLAINED)); then
    on_interrupt
  fi
}

# ======================================================================================
# Le démarrage
# ======================================================================================

read_settings() {
  local line pattern='^([A-Z]+)=("([^"]*)"|([^"#]*))[[:space:]]*(#.*)?$'
  local -A settings=([DEPOT]='' [TEMOIN]='' [PERDUS]='' [SURVIVANTS]='' [NEUFS]='' [SAUVEGARDE]=derniere [KUBEADM]='')
  if [[ ! -f $settings_file ]]; then
    stop "$settings_file manque. Créez-le avec « reprise.sh modele », puis adaptez-le."
  fi
  while read -r line || [[ -n $line ]]; do
    line=${line%$'\r'}
    if [[ -z $line || $line == '#'* ]]; then
      continue
    fi
    if [[ ! $line =~ $pattern ]] || ! is_among "${BASH_REMATCH[1]}" "${!settings[@]}"; then
      stop "ligne incomprise dans $settings_file : $line"
    fi
    # read ôte les espaces qui entourent la valeur.
    read -r "settings[${BASH_REMATCH[1]}]" <<< "${BASH_REMATCH[3]}${BASH_REMATCH[4]}"
  done < "$settings_file"

  depot=${settings[DEPOT]%/}
  witness=${settings[TEMOIN]}
  if [[ $depot != /?* || ! $witness =~ ^[a-z0-9-]+/[a-z0-9.-]+$ ]]; then
    stop "dans $settings_file, DEPOT doit être un chemin absolu, et TEMOIN s’écrire namespace/nom."
  fi
  backup=$depot/${settings[SAUVEGARDE]#"$depot"/}
  exchange=$depot/reprise-en-cours
  invitation=$exchange/invitation
  # Dit aux autres survivants que l’étape 4a est faite.
  restored_mark=$exchange/nouveau-cluster
  read -r -a lost_addresses <<< "${settings[PERDUS]}"
  read_machines "${settings[SURVIVANTS]}"
  survivors=("${final_names[@]}")
  read_machines "${settings[NEUFS]}"
  first_name=${final_names[0]:-}
  require_distinct_lost_addresses
  read_kubeadm_options "${settings[KUBEADM]}"
}

# init, join et reset n’acceptent pas les mêmes options : chacune est donc lue à part.
read_kubeadm_options() {
  local rest=$1 value pattern='^(--[a-z-]+)[= ] *([[:alnum:]/][[:alnum:]/:.,_-]*)( +(.*))?$'
  while [[ $rest =~ $pattern ]]; do
    value=${BASH_REMATCH[2]}
    case ${BASH_REMATCH[1]}=${value,,} in
      --cri-socket=/* | --cri-socket=unix:///*) cri_socket=unix://${value#unix://} ;;
      --patches=/*) patches=$value ;;
      --ignore-preflight-errors=all) break ;;
      --ignore-preflight-errors=*) ignored_checks+=$value, ;;
      *) break ;;
    esac
    rest=${BASH_REMATCH[4]}
  done
  if [[ -n $rest ]]; then
    stop "dans $settings_file, KUBEADM ne peut pas contenir « $rest »." \
      "Il accepte --cri-socket et --patches, avec un chemin absolu, et --ignore-preflight-errors, sauf « all »."
  fi
}

# Ajoute au cluster final les machines de la liste $1.
read_machines() {
  local entries entry name address
  read -r -a entries <<< "$1"
  for entry in "${entries[@]}"; do
    name=${entry%%=*}
    address=${entry#*=}
    if [[ ! $entry =~ ^[a-z0-9][a-z0-9.-]*= ]]; then
      stop "dans $settings_file, « $entry » doit s’écrire nom=adresse, en minuscules."
    fi
    require_ipv4 "$address"
    if is_among "$name" "${final_names[@]}" || is_among "$address" "${address_of[@]}"; then
      stop "dans $settings_file, le nom ou l’adresse de « $entry » figure deux fois."
    fi
    final_names+=("$name")
    address_of[$name]=$address
  done
}

require_distinct_lost_addresses() {
  local address name
  for address in "${lost_addresses[@]}"; do
    require_ipv4 "$address"
    for name in "${survivors[@]}"; do
      if [[ $address == "${address_of[$name]}" ]]; then
        stop "$address est à la fois dans PERDUS et dans SURVIVANTS."
      fi
    done
  done
}

# Une machine se reconnaît à son adresse : son nom d’hôte peut différer de celui du nœud.
identify_this_machine() {
  local name addresses
  addresses=$(ip -4 -oneline address)
  for name in "${final_names[@]}"; do
    if [[ $addresses == *" inet ${address_of[$name]}/"* ]]; then
      my_name=$name
      my_address=${address_of[$name]}
      return
    fi
  done
  stop "aucune adresse de cette machine n’est dans SURVIVANTS ni dans NEUFS ($settings_file)."
}

run_command() {
  trap 'on_error "$?" "$LINENO"' ERR
  trap on_exit EXIT
  trap on_interrupt INT TERM HUP
  echo "reprise.sh $VERSION, $*, sur $(hostname), le $(date '+%F à %T')"
  require_kubeadm_machine
  if [[ $1 != neutraliser ]]; then
    read_settings
  fi
  "${COMMANDS[$1]}" "${@:2}"
}

read_arguments() {
  while (($# > 0)); do
    case $1 in
      --simuler) is_dry_run=true ;;
      --sans-journal) skips_log=true ;;
      --reglages)
        settings_file=${2:?--reglages attend un fichier}
        shift
        ;;
      --help | -h)
        print_help
        exit
        ;;
      --version)
        echo "$VERSION"
        exit
        ;;
      -*) usage_error "option inconnue : $1" ;;
      *) words+=("$1") ;;
    esac
    shift
  done
}

usage_error() {
  echo "STOP : $1. Voyez « reprise.sh --help »." >&2
  exit 2
}

main() {
  local expected_words=1 log=$LOG
  read_arguments "$@"
  case ${words[0]:-} in
    '') usage_error "il manque la commande" ;;
    modele)
      print_settings_template
      return
      ;;
    oublier | ceder) expected_words=2 ;;
  esac
  if ! is_among "${words[0]}" "${!COMMANDS[@]}" || ((${#words[@]} != expected_words)); then
    usage_error "commande inconnue ou incomplète : ${words[*]}"
  fi
  if ((EUID != 0)); then
    usage_error "il faut être root"
  fi
  if $is_dry_run; then
    log=/dev/null
  fi

  # Les messages lus doivent être en anglais, et les fichiers créés réservés à root.
  export LC_ALL=C
  umask 077
  # etcd et etcdctl refusent une option que leur environnement donne aussi.
  unset "${!ETCD_@}" "${!ETCDCTL_@}"
  trap 'exit 1' ERR
  run_command "${words[@]}" 2>&1 | tee --ignore-interrupts --append "$log"
}

declare -rA COMMANDS=(
  [sauvegarder]=step_backup
  [regarder]=step_look
  [aiguiller]=step_balancer
  [copier]=step_copy
  [repartir]=step_restart_from_survivor
  [restaurer]=step_restore_backup
  [rouvrir]=step_reopen
  [rejoindre]=step_join
  [verifier]=step_verify
  [terminer]=step_finish
  [neutraliser]=step_neutralize
  [relancer]=remedy_resume
  [ranger]=remedy_reset
  [oublier]=remedy_forget
  [ceder]=remedy_yield
)

# La ligne de commande.
words=()
settings_file=/etc/reprise.conf
is_dry_run=false
skips_log=false
# Le réglage KUBEADM.
cri_socket=
patches=
ignored_checks=
# Le cluster final : les survivants, puis les machines neuves.
final_names=()
declare -A address_of=()
# Le dossier de cette exécution, et ce que on_exit doit défaire.
work=$STATE/$(date +%F-%H%M%S)-$$
temporary_etcd=
yielded_manifest=

main "$@"
