header:
  cluster_id: 5885719011582526788
  member_id: 18446744073709551614
  revision: 4
  raft_term: 2
perm:
- key: foo
- permType: 2
  key: foo/
  range_end: foo0
- permType: 1
  key: |
    a
  range_end: é
- permType: 1
  key: !!binary 'AA=='
  range_end: !!binary 'AA=='
