cluster: prod
condition: healthy
reasons: []
advice: []
causes: []
diagnosis:
  condition: healthy
  severity: none
  next: ""
  id: healthy
  not_checked:
  - subject: data-hashes
    reason: the members were not asked
  - subject: quota
    member: etcd1
    reason: no metrics were available
  - subject: quota
    member: etcd2
    reason: no metrics were available
  - subject: quota
    member: etcd3
    reason: no metrics were available
  - subject: disk-speed
    member: etcd1
    reason: no metrics were available
  - subject: disk-speed
    member: etcd2
    reason: no metrics were available
  - subject: disk-speed
    member: etcd3
    reason: no metrics were available
  - subject: deletions
    reason: not searched
members:
- name: etcd1
  condition: serves
  process: running
  free_disk: 50000000000
  version: 3.5.30
- name: etcd2
  condition: serves
  process: running
  free_disk: 50000000000
  version: 3.5.30
- name: etcd3
  condition: serves
  process: running
  free_disk: 50000000000
  version: 3.5.30
unfinished: []
recent_changes: []
settings: []
