header:
  cluster_id: 18446744073709551614
  member_id: 3319814642761637952
  revision: 9
  raft_term: 2
