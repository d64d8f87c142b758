header:
  cluster_id: 5885719011582526788
  member_id: 18446744073709551614
  revision: 4
  raft_term: 2
roles:
- app
- b"c
