header:
  cluster_id: 5885719011582526788
  member_id: 17628310501313495538
  raft_term: 2
members:
- ID: 6678329523359872433
  name: etcd1
  peerURLs:
  - https://10.0.0.1:2380
  clientURLs:
  - https://10.0.0.1:2379
  - http://127.0.0.1:2379
- ID: 17628310501313495538
  name: etcd2
  peerURLs:
  - https://10.0.0.2:2380
  clientURLs:
  - https://10.0.0.2:2379
  isLearner: true
- ID: 18
  peerURLs:
  - https://10.0.0.3:2380
