#!/usr/bin/env bash
# Prints the version and the Raft log of m3, one of three etcd members with default settings, on loopback.
# m1, the leader, and m2 are killed. Thirty seconds later, m2 starts again. Needs etcd and etcdctl in PATH.
set -o errexit -o nounset -o pipefail

folder=$(mktemp -d)
trap 'jobs -pr | xargs -r kill -KILL; wait; rm -r "$folder"' EXIT

client_url() { echo "http://127.0.0.1:2379$1"; }
peer_url() { echo "http://127.0.0.1:2380$1"; }

start() {
  etcd --name "m$1" --data-dir "$folder/m$1" \
    --listen-client-urls "$(client_url "$1")" --advertise-client-urls "$(client_url "$1")" \
    --listen-peer-urls "$(peer_url "$1")" --initial-advertise-peer-urls "$(peer_url "$1")" \
    --initial-cluster "m1=$(peer_url 1),m2=$(peer_url 2),m3=$(peer_url 3)" 2>> "$folder/m$1.log" &
  pids[$1]=$!
}

write_through() {
  etcdctl --endpoints "$(client_url "$1")" --dial-timeout 20s --command-timeout 20s put x 1 >&2
}

# Adds a line of ours to the log.
note() {
  echo "{\"ts\":\"$(date -u +%FT%T.%6NZ)\",\"logger\":\"record.sh\",\"msg\":\"$1\"}" >> "$folder/m3.log"
}

for member in 1 2 3; do start "$member"; done
for member in 1 2 3; do write_through "$member"; done
m1_id=$(etcdctl --endpoints "$(client_url 1)" member list | awk -F ', ' '$3 == "m1" { print $1 }')
etcdctl --endpoints "$(client_url 1),$(client_url 2),$(client_url 3)" move-leader "$m1_id" >&2
sleep 2

note 'killing m1 and m2'
kill -KILL "${pids[1]}" "${pids[2]}"
sleep 30
note 'starting m2'
start 2
write_through 3
note 'm3 accepted a write'

grep -E '"logger":"(raft|record.sh)"|"msg":"starting an etcd server"' "$folder/m3.log"
