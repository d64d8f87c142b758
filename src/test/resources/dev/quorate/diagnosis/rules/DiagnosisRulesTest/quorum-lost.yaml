cluster: prod
condition: quorum-lost
reasons:
- 'etcd3: cannot connect'
- 'etcd4: cannot connect'
- 'etcd5: cannot connect'
advice:
- command: ""
  effect: 'start the hosts of etcd3, etcd4, etcd5, then run recover again; no data is lost; members needed for a quorum: 1 more'
  further: false
  action: start-hosts
  members:
  - etcd3
  - etcd4
  - etcd5
  loss:
    kind: none
    writes: false
  preconditions: []
- command: recover force-new-cluster prod --without etcd3 --without etcd4 --without etcd5
  effect: 'only if the hosts of etcd3, etcd4, etcd5 are permanently lost: creates a new cluster from the data of etcd2; writes that only the other members have are lost; at least 10 later writes are lost, because the cluster had reached revision 25 at 2026-12-18 03:00 UTC'
  further: false
  action: force-new-cluster
  members:
  - etcd2
  loss:
    kind: other-members
    writes: true
  preconditions:
  - kind: hosts-gone
    members:
    - etcd3
    - etcd4
    - etcd5
- command: recover restore 20261218T020000Z.db prod --without etcd3 --without etcd4 --without etcd5
  effect: 'only if the hosts of etcd3, etcd4, etcd5 are permanently lost: writes made after the snapshot are lost (at most the writes since 2026-12-18 03:00 UTC, after revision 12)'
  further: false
  action: restore
  members: []
  loss:
    kind: after-snapshot
    writes: true
    after_revision: 12
    since: "2026-12-18T03:00:00Z"
  preconditions:
  - kind: hosts-gone
    members:
    - etcd3
    - etcd4
    - etcd5
causes:
- kind: host-unreachable
  member: etcd3
  certainty: fact
  text: 'etcd3: cannot connect'
- kind: host-unreachable
  member: etcd4
  certainty: fact
  text: 'etcd4: cannot connect'
- kind: host-unreachable
  member: etcd5
  certainty: fact
  text: 'etcd5: cannot connect'
diagnosis:
  condition: quorum-lost
  severity: blocker
  next: 'start the hosts of etcd3, etcd4, etcd5, then run recover again; no data is lost; members needed for a quorum: 1 more'
  id: quorum-lost
  not_checked:
  - subject: data-hashes
    reason: there is no quorum
  - subject: free-space
    member: etcd3
    reason: the host is not responding
  - subject: clock
    member: etcd3
    reason: the host is not responding
  - subject: host-files
    member: etcd3
    reason: the host is not responding
  - subject: peer-connections
    member: etcd3
    reason: the host is not responding
  - subject: free-space
    member: etcd4
    reason: the host is not responding
  - subject: clock
    member: etcd4
    reason: the host is not responding
  - subject: host-files
    member: etcd4
    reason: the host is not responding
  - subject: peer-connections
    member: etcd4
    reason: the host is not responding
  - subject: free-space
    member: etcd5
    reason: the host is not responding
  - subject: clock
    member: etcd5
    reason: the host is not responding
  - subject: host-files
    member: etcd5
    reason: the host is not responding
  - subject: peer-connections
    member: etcd5
    reason: the host is not responding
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
  version: 3.5.30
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
  version: 3.5.30
- name: etcd3
  condition: host-silent
- name: etcd4
  condition: host-silent
- name: etcd5
  condition: host-silent
unfinished: []
recent_changes: []
settings: []
