- Endpoint: 127.0.0.1:2379
  HashKV:
    header:
      cluster_id: 5885719011582526788
      member_id: 17628310501313495538
      revision: 4
      raft_term: 2
    hash: 4294967294
    compact_revision: -1
