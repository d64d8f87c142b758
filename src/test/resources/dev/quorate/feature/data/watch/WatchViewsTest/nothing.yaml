Header:
  cluster_id: 324952591200643719
  member_id: 3319814642761637952
  revision: 9
  raft_term: 2
Events: []
CompactRevision: 0
Canceled: false
Created: false
