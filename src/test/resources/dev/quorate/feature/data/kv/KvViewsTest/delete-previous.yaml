header:
  cluster_id: 18446744073709551614
  member_id: 3319814642761637952
  revision: 9
  raft_term: 2
deleted: 2
prev_kvs:
- key: foo
  create_revision: 2
  mod_revision: 3
  version: 2
  value: bar
- key: empty
  create_revision: 5
  mod_revision: 5
  version: 1
