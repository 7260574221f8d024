# The cluster on the cover slide. It runs on its own, and viewers can inject faults.
title: Trois membres, un leader
extends: commun/etcd-deux-sites.yaml

story:
  - event: committed
    where: { member: m3, index: 1 }
    plus: 500ms
    cue: "m1 est leader. À vous."
