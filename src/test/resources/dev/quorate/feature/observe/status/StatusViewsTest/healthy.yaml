cluster: prod
cluster_id: c1
quorum:
  present: true
  voters: 3
  healthy: 3
  needed: 2
  may_fail: 1
  missing: 0
verdict: 'quorum: 3 of 3 voting members are healthy (2 needed). The cluster can tolerate 1 failure.'
next: space recover
diagnosis:
  condition: healthy
  severity: warning
  next: space recover
  id: healthy
  not_checked:
  - subject: data-hashes
    reason: only the endpoints were queried; run recover for a full check
  - subject: free-space
    reason: only the endpoints were queried; run recover for a full check
  - subject: clock
    reason: only the endpoints were queried; run recover for a full check
  - subject: host-files
    reason: only the endpoints were queried; run recover for a full check
  - subject: peer-connections
    reason: only the endpoints were queried; run recover for a full check
  - subject: quota
    member: etcd3
    reason: no metrics were available
  - subject: disk-speed
    reason: only the endpoints were queried; run recover for a full check
  - subject: deletions
    reason: only the endpoints were queried; run recover for a full check
revision: 9
advisory: 'etcd 3.5.16, critical: the members'' data can diverge if one transaction both writes and reads at a compacted revision, fixed in 3.7.0; to list all known bugs (23 more), run version --cluster'
leader: etcd2
members:
- name: etcd1
  id: "1"
  endpoint: https://10.0.0.1:2379
  role: follower
  healthy: true
  version: 3.5.16
  db_size: 20480
  db_size_in_use: 16384
  raft_term: 3
  raft_index: 98
  raft_lag: 2
  latency_ms: 1.235
  alarms: []
  db_quota: 2147483648
  certificate_days: 89
- name: etcd2
  id: "2"
  endpoint: https://10.0.0.2:2379
  role: leader
  healthy: true
  version: 3.5.16
  db_size: 20480
  db_size_in_use: 16384
  raft_term: 3
  raft_index: 100
  raft_lag: 0
  latency_ms: 1.235
  alarms: []
  db_quota: 25000
  certificate_days: -1
- name: etcd3
  id: "3"
  endpoint: https://10.0.0.3:2379
  role: follower
  healthy: true
  version: 3.5.16
  db_size: 20480
  db_size_in_use: 16384
  raft_term: 3
  raft_index: 100
  raft_lag: 0
  latency_ms: 1.235
  alarms: []
