cluster: prod
condition: quorum-lost
reasons:
  - "etcd3: cannot connect"
  - "etcd4: cannot connect"
  - "etcd5: cannot connect"
advice:
  - command: recover force-new-cluster prod --without etcd3 --without etcd4 --without etcd5
    effect: "only if the hosts that do not answer are gone for good: continues from etcd2, up to revision 0 or later (at most 15); at least 10 later writes are lost, as revision 25 was seen at 2026-12-18 03:00 UTC"
    further: false
  - command: ""
    effect: "start 1 of the hosts of etcd3, etcd4, etcd5, then cluster up prod; nothing is lost"
    further: false
  - command: recover restore 20261218T020000Z.db prod --without etcd3 --without etcd4 --without etcd5
    effect: loses all writes after revision 12, saved 2026-12-18 03:00 UTC
    further: false
diagnosis:
  condition: quorum-lost
  severity: blocker
  next: recover force-new-cluster prod --without etcd3 --without etcd4 --without etcd5
members:
  - name: etcd1
    condition: stopped
    process: dead
    free_disk: 50000000000
    member_id: "1"
    cluster_id: c1
    revision: 0
    highest_revision: 20
    log_term: 3
    log_index: 20
    consistent_index: 0
    snapshot_index: 0
    version: "3.5.30"
  - name: etcd2
    condition: no-leader
    process: running
    free_disk: 50000000000
    member_id: "1"
    cluster_id: c1
    revision: 0
    highest_revision: 15
    log_term: 4
    log_index: 15
    consistent_index: 0
    snapshot_index: 0
    version: "3.5.30"
  - name: etcd3
    condition: host-silent
  - name: etcd4
    condition: host-silent
  - name: etcd5
    condition: host-silent
