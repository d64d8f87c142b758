header:
  cluster_id: 5885719011582526788
  member_id: 17628310501313495538
  revision: 4
  raft_term: 2
version: 3.5.0
