- Endpoint: 127.0.0.1:2379
  Status:
    header:
      cluster_id: 5885719011582526788
      member_id: 17628310501313495538
      revision: 4
      raft_term: 2
    version: 3.5.30
    dbSize: 20480
    leader: 17628310501313495538
    raftIndex: 56
    raftTerm: 2
    raftAppliedIndex: 55
    dbSizeInUse: 16384
