header:
  cluster_id: 18446744073709551614
  member_id: 3319814642761637952
  revision: 9
  raft_term: 2
kvs:
- key: foo
  create_revision: 2
  mod_revision: 3
  version: 2
  value: bar
- key: !!binary 'YTw+JhtbMko='
  create_revision: 4
  mod_revision: 4
  version: 1
  value: !!binary 'eAD/'
  lease: 30087
count: 2
