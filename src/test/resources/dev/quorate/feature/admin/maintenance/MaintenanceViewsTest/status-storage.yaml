- Endpoint: 127.0.0.1:2379
  Status:
    header:
      cluster_id: 5885719011582526788
      member_id: 17628310501313495538
      revision: 4
      raft_term: 2
    version: 3.7.3
    dbSize: 20480
    leader: 17628310501313495538
    raftIndex: 56
    raftTerm: 2
    raftAppliedIndex: 55
    dbSizeInUse: 15000
    storageVersion: 3.7.0
    dbSizeQuota: 2147483648
    downgradeInfo:
      enabled: true
      targetVersion: 3.6.0
