Header:
  cluster_id: 324952591200643719
  member_id: 3319814642761637952
  revision: 9
  raft_term: 2
Events:
- kv:
    key: foo
    create_revision: 2
    mod_revision: 4
    version: 3
    value: <baz>
  prev_kv:
    key: foo
    create_revision: 2
    mod_revision: 3
    version: 2
    value: bar
- type: 1
  kv:
    key: foo
    mod_revision: 5
CompactRevision: 0
Canceled: false
Created: false
