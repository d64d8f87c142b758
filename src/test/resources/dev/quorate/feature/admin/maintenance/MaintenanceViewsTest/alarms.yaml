header:
  cluster_id: 5885719011582526788
  member_id: 17628310501313495538
  revision: 4
  raft_term: 2
alarms:
- memberID: 17628310501313495538
  alarm: 1
