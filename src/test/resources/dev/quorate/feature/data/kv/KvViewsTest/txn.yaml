header:
  cluster_id: 18446744073709551614
  member_id: 3319814642761637952
  revision: 9
  raft_term: 2
succeeded: true
responses:
- Response:
    response_put:
      header:
        revision: 9
      prev_kv:
        key: foo
        create_revision: 2
        mod_revision: 3
        version: 2
        value: bar
- Response:
    response_range:
      header:
        revision: 9
      kvs:
      - key: foo
        create_revision: 2
        mod_revision: 3
        version: 2
        value: bar
      count: 1
- Response:
    response_delete_range:
      header:
        revision: 9
