Header:
  cluster_id: 324952591200643719
  member_id: 3319814642761637952
  raft_term: 2
Events: []
CompactRevision: 3
Canceled: true
Created: false
